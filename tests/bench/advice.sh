#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What advice costs, in multiples of one default `nines run` of the same design. Each
# command runs beside that run, so that a busy machine slows both alike.
set -euo pipefail
cd "$(dirname "$0")/../.."
design=(-f configs/designs/guide.yaml -f configs/hosts/three-zones.yaml -j 1)

# CPU seconds of one command, whatever its verdict.
cpu() {
    local TIMEFORMAT='%U %S'
    { time build/nines "$@" "${design[@]}" >/dev/null 2>&1 || [ $? -ge 3 ]; } 2>&1 |
        awk '{ print $1 + $2 }'
}

# row TARGET LIMIT ARG...
row() {
    local target=$1 limit=$2 before own after
    shift 2
    before=$(cpu run)
    own=$(cpu "$@")
    after=$(cpu run)
    awk -v title="$*" -v own="$own" -v both="$before $after" -v target="$target" \
        -v limit="$limit" 'BEGIN {
        split(both, run, " ")
        printf "%-46s %8.1f %8s %8s\n", title, 2 * own / (run[1] + run[2]), target, limit
    }'
}

printf '%-46s %8s %8s %8s\n' "The guide's design, in default runs" now target "at most"
for slo in 99.9 99.95 99.99; do
    row 15 25 compare --replicas 3,5,7 --slo $slo
    row 25 40 plan --slo $slo
done
row 15 25 compare --replicas 3,5,7 --slo 99.95 --sure 96% # borderline
row 10 - lint
