#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What a whole cluster costs. pools.yaml.gz is the dump of a real control plane: 70
# workloads, each on its own few of 259 nodes.
# shellcheck disable=SC2154 # rows.sh sets the variables
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck disable=SC1091 # it is checked by itself
. tests/bench/rows.sh

# cluster NAME VARIABLE=VALUE...: writes a dump, and prints its path.
cluster() {
    local pair variables=()
    for pair in "${@:2}"; do variables+=(-v "$pair"); done
    awk "${variables[@]}" -f tests/bench/cluster.awk >"$work/$1.yaml"
    echo "$work/$1.yaml"
}

heading "Clusters"
awk -v RS='---\n' '/kind: Node|name: zk,/ {printf "---\n%s", $0}' \
    "$(cluster five workloads=5 nodes=12)" >"$work/alone.yaml"
row "run: a quorum alone" run "$work/alone.yaml" --service zk
beside "among 30 workloads" 2 run "$(cluster small workloads=30 nodes=12)" --service zk
middle=$(cluster middle workloads=300 nodes=60 weak=1)
row "audit: 300 workloads on 60 nodes" audit "$middle"
beside "into a store" "$noise" audit "$middle" --store "$work/audit.db"
beside "again, from the store" 1 audit "$middle" --store "$work/audit.db"
beside "3,000 workloads on 600 nodes" 12 audit "$(cluster large workloads=3000 nodes=600 weak=1)"

gzip -dc tests/bench/pools.yaml.gz >"$work/pools.yaml"
awk -v n=25 -f tests/bench/chains.awk >"$work/chains.yaml"
row "audit: 25 workloads in long chains" audit "$work/chains.yaml"
row "audit: 300 workloads, each with other requests" audit \
    "$(cluster mixed workloads=300 nodes=60 weak=1 sizes=60)"
row "audit: 70 workloads on 259 nodes in pools" audit "$work/pools.yaml"
for n in 400 1600; do
    awk '/^  replicas:/ && n++ % 2 { $0 = "  replicas: ${N}" } 1' \
        "$(cluster "plain-$n" workloads=$n nodes=60)" >"$work/unread-$n.yaml"
done
row "audit: 400 workloads, half unreadable" audit "$work/unread-400.yaml" --years 1 --top 0
beside "1,600" 8 audit "$work/unread-1600.yaml" --years 1 --top 0
for spread in 0 1; do
    for changed in 0 1; do
        awk -v spread=$spread -v changed=$changed -f tests/bench/spread.awk >"$work/shop-$spread$changed.yaml"
    done
done
SEEDS=4 row "audit OLD NEW: 16 services, one is changed" audit "$work"/shop-0[01].yaml -o markdown
row "audit OLD NEW: all share a soft spread constraint" audit "$work"/shop-1[01].yaml -o markdown
