#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What a year's plan costs: twelve months of growth for virtual clusters, for a stated load,
# and for the load of a dump with 20 pods a node, which its nodes do not hold.
# shellcheck disable=SC2154 # rows.sh sets the variables
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck disable=SC1091 # it is checked by itself
. tests/bench/rows.sh

heading "A year of growth"
SEEDS=${SEEDS:-3} row "a host file of 999 nodes" fleet configs/reviews/fleet-host.yaml --growth 3%/month \
    --set 'host.nodePools[0].count=333' --set host.usage=50%
stated=(fleet --node-type m6i.2xlarge --usage 60% --growth 3%/month)
SEEDS=${SEEDS:-3} row "a stated load on 300 nodes" "${stated[@]}" --nodes 300
for nodes in 300 3000 300 300 3000 300 300 3000 300 300 3000 300; do # in turns, as in `tenfold`
    measure "stated-$nodes" "${NINES:-build/nines}" "${stated[@]}" --nodes $nodes
done
judge "  on 3,000 nodes" 12 stated-3000 stated-300
for nodes in 100 1000; do
    awk -v nodes=$nodes -v pods=$((20 * nodes)) -v owners=1 -v form=json -f tests/bench/dump.awk >"$work/dump.json"
    SEEDS=${SEEDS:-3} row "a dump of $nodes nodes" fleet "$work/dump.json" --growth 8%/month
done
# A few large pods raise each month's count, so the year is also sized with a higher priority.
PYTHONPATH=tests/oracle python3 -B -c 'from real_orders import dump
print(dump(apps=[[11]] * 6 + [[.25, .5, .25, 1] * 4] * 84))' >"$work/dump.json"
row "a dump of 90 nodes with six large pods" fleet "$work/dump.json" --growth 4%/month
row "to 1,000 virtual clusters, for three instance types" \
    fleet configs/designs/guide-corrected.yaml --tenants 397 --growth 8%/month \
    --set host.usage=20% --set 'host.nodePools[0].count=70' \
    --set 'host.nodePools[0].capacity.cpu=8' --set 'host.nodePools[0].capacity.memory=32Gi' \
    --node-sizes c6i.4xlarge,m6i.4xlarge,r6i.2xlarge

# on_nodes N ARG...: NODES in an argument is their number.
on_nodes() {
    local flags=("${@:2}")
    measure "on-$1" "${NINES:-build/nines}" fleet "$work/$1.json" "${flags[@]//NODES/$1}"
}

# tenfold TITLE ARG...: ten times the nodes may take 12 times as long. A machine's speed drifts
# within seconds, so the sizes take turns. The longest run is stopped while the others run, and
# then goes on for as long as they took.
tenfold() {
    local longest nodes start_us
    rm -f "$work"/on-*
    set -m # The run gets a process group of its own.
    on_nodes 3000 "${@:2}" &
    longest=$!
    set +m
    while kill -STOP -$longest 2>/dev/null; do
        start_us=${EPOCHREALTIME//[.,]/}
        for nodes in 30 30 300 30 30; do
            (on_nodes $nodes "${@:2}") || failed=1
        done
        kill -CONT -$longest 2>/dev/null || break
        sleep $((${EPOCHREALTIME//[.,]/} - start_us))e-6
    done
    wait $longest
    judge "$1, 300 nodes" 12 on-300 on-30
    judge "$1, 3000 nodes" 12 on-3000 on-300
}

for nodes in 30 300 3000; do
    PYTHONPATH=tests/oracle python3 -B -c "from real_orders import dump
print(dump(apps=[[.25] * 20] * $nodes))" >"$work/$nodes.json"
done
heading "Ten times the nodes of a dump"
pods=(--pods 'web:replicas=NODES,cpu=2,memory=4Gi')
tenfold "no flag"
tenfold "--growth" --growth 8%/month
tenfold "--pods" "${pods[@]}"
# At 8%, the largest cluster would outgrow nines' limit, and so be spared the study of a priority.
tenfold "--growth and --pods" --growth 4%/month "${pods[@]}"
