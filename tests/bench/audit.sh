#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What a whole cluster costs, on one thread.
#
#   gate    one service among 30 workloads costs at most twice that service alone
#   target  300 workloads on 60 nodes take 30 CPU seconds and 500 MB
#   gate    ten times the workloads cost at most twelve times
#   gate    four times the unreadable workloads cost at most eight times
#   target  against 0.3.0: pools.yaml.gz takes 0.1 of its time, and 300 shapes take 0.2
#   target  25 workloads in long chains take 20 runs of the guide and 200 MB
#   target  the check of a change takes twice as long if 16 services share a soft spread
#
# With RELEASE=PATH, the program of 0.3.0 runs in turn. That takes ten minutes more.
# pools.yaml.gz is the dump of a real control plane: 70 workloads, each on its own few
# of 259 nodes.
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# cluster NAME VARIABLE=VALUE...: writes a dump, and prints its path.
cluster() {
    local pair variables=()
    for pair in "${@:2}"; do variables+=(-v "$pair"); done
    awk "${variables[@]}" -f tests/bench/cluster.awk >"$work/$1.yaml"
    echo "$work/$1.yaml"
}

# row TITLE MOST_RATIO ARG...: the ratio is to the last row whose MOST_RATIO is "-".
failed=0
row() {
    /usr/bin/time -o "$work/cost" -f '%U %S %M' "${NINES:-build/nines}" "${@:3}" -j 1 \
        >/dev/null 2>&1
    if [ "$2" = - ]; then base=$(awk '{print $1 + $2}' "$work/cost"); fi
    awk -v title="$1" -v most="$2" -v base="$base" '{
        ratio = ($1 + $2) / base
        is_over = most + 0 > 0 && ratio > most
        printf "%-50s %8.2f %6d %6.2f%s\n", title, $1 + $2, $3 / 1024, ratio, is_over ? "  TOO DEAR" : ""
        exit is_over
    }' "$work/cost" || failed=1
}

printf '%-50s %8s %6s %6s\n' "a cluster, one thread" "CPU s" MB ratio
awk -v RS='---\n' '/kind: Node|name: zk,/ {printf "---\n%s", $0}' \
    "$(cluster five workloads=5 nodes=12)" >"$work/alone.yaml"
row "run: a quorum alone" - run "$work/alone.yaml" --service zk
row "  among 30 workloads" 2 run "$(cluster small workloads=30 nodes=12)" --service zk
middle=$(cluster middle workloads=300 nodes=60 weak=1)
row "audit: 300 workloads on 60 nodes" - audit "$middle" --store "$work/audit.db"
row "  again, from the store" 0 audit "$middle" --store "$work/audit.db"
row "  3,000 workloads on 600 nodes" 12 audit "$(cluster large workloads=3000 nodes=600 weak=1)"

# against TITLE ARG...: the ratio is to RELEASE, or else to the last row with "-".
against() {
    if [ -n "${RELEASE:-}" ]; then NINES=$RELEASE row "0.3.0" - "${@:2}"; fi
    row "$1" 0 "${@:2}"
}

gzip -dc tests/bench/pools.yaml.gz >"$work/pools.yaml"
awk -v n=25 -f tests/bench/chains.awk >"$work/chains.yaml"
row "run: the guide" - run configs/designs/guide.yaml
row "  audit: 25 workloads in long chains" 0 audit "$work/chains.yaml"
against "  audit: 300 workloads, each with other requests" audit \
    "$(cluster mixed workloads=300 nodes=60 weak=1 sizes=60)"
against "  audit: 70 workloads on 259 nodes in pools" audit "$work/pools.yaml"
for n in 400 1600; do
    awk '/^  replicas:/ && n++ % 2 { $0 = "  replicas: ${N}" } 1' \
        "$(cluster "plain-$n" workloads=$n nodes=60)" >"$work/unread-$n.yaml"
done
row "audit: 400 workloads, half unreadable" - audit "$work/unread-400.yaml" --years 1 --top 0
row "  1,600" 8 audit "$work/unread-1600.yaml" --years 1 --top 0
for spread in 0 1; do
    for changed in 0 1; do
        awk -v spread=$spread -v changed=$changed -f tests/bench/spread.awk >"$work/shop-$spread$changed.yaml"
    done
done
row "audit OLD NEW: 16 services, one is changed" - audit "$work"/shop-0[01].yaml -o markdown
row "  with one soft spread constraint for all" 0 audit "$work"/shop-1[01].yaml -o markdown
exit $failed
