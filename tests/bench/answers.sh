#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What the commands that people type cost, against the last release.
# shellcheck disable=SC2154 # rows.sh sets the variables
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck disable=SC1091 # it is checked by itself
. tests/bench/rows.sh

SEEDS=${SEEDS:-3}
guide=configs/designs/guide.yaml
patroni=configs/applications/patroni.yaml
shop=(configs/reviews/shop.yaml -f configs/reviews/eks.yaml --slo 99.95)

heading "Answers"
row "run of the guide" run $guide
for count in 333 1666; do
    row "run on $((3 * count)) nodes" run configs/designs/guide-complete.yaml \
        -f configs/hosts/three-zones.yaml --set "host.nodePools[0].count=$count"
done
row "run of a single replica" run configs/designs/single-replica.yaml
row "run on a host at 65%" run configs/designs/guide-corrected.yaml -f tests/data/etcd-budget.yaml \
    --set host.usage=65%
row "run of the shop" run "${shop[@]}"
row "run in two regions" run $patroni --set regions.pattern=standby
row "lint of the guide" lint $guide
row "compare 3, 5 and 7 replicas, 99.99%" compare $guide --replicas 3,5,7 --slo 99.99
row "compare 3, 5 and 7 members that crash-loop" compare tests/bench/crash-loops.yaml --replicas 3,5,7
row "compare four patterns of regions" compare $patroni --regions one,cold,standby,active
row "plan of the guide, 99.95%" plan $guide --slo 99.95
row "plan of the guide, 99.99%" plan $guide --slo 99.99
row "plan on GKE" plan configs/reviews/vcluster.yaml -f configs/reviews/gke.yaml --slo 99.95
row "plan of the shop" plan "${shop[@]}"
