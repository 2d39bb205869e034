#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What an answer for an application costs, against the last release.
# shellcheck disable=SC2154 # rows.sh sets the variables
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck disable=SC1091 # it is checked by itself
. tests/bench/rows.sh

# many N: N workloads of 5 pods, made from the samples. Every third is a quorum.
many() {
    local i
    for ((i = 1; i <= $1; i++)); do
        echo ---
        if ((i % 3 == 0)); then
            sed "s/\bzk\b/zk$i/g" configs/applications/zookeeper.yaml
        else
            sed "s/\bweb\b/web$i/g" configs/applications/web.yaml
        fi
    done | sed 's/replicas: 3/replicas: 5/' >"$work/$1.yaml"
    echo "$work/$1.yaml"
}

heading "Runs of applications"
for sample in configs/applications/*.yaml; do
    SEEDS=8 row "$(basename "$sample")" run "$sample"
done
row "zookeeper.yaml, 3 of 5, --method exact" run configs/applications/zookeeper.yaml \
    -f configs/hosts/only-node-crashes.yaml --replicas 5 --method exact
for replicas in 1 2; do
    awk -v n=12 -v replicas=$replicas -f tests/bench/chains.awk >"$work/chains.yaml"
    SEEDS=2 row "12 services in chains, replicas: $replicas" run "$work/chains.yaml"
done
thirty=(run "$(many 30)" --set 'host.nodePools[0].count=10' -o json)
row "30 workloads, 150 pods: a Deployment judged" "${thirty[@]}" --service web1
row "30 workloads, 150 pods: a quorum judged" "${thirty[@]}" --service zk3
SEEDS=8 row "100 workloads: a Deployment judged" run "$(many 100)" --service web1
