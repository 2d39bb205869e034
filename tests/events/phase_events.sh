#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Fails if a phase of three comparisons, or of a fleet, simulates more events than bounds.txt
# allows. So a slowdown is seen without a clock. It also fails below half of a bound, which then
# guards little.
#
#   phase_events.sh PROGRAM             PROGRAM is linked with phase_events.c
#   ACCEPT=1 phase_events.sh PROGRAM    sets each bound a tenth above today's count
#
# Threads may begin a drill that turns out not to be needed, so the count is taken on one thread.
set -euo pipefail
program=$(realpath "$1")
cd "$(dirname "$0")/../.."
bounds=tests/events/bounds.txt
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# count NAME ARG...: prints "NAME PHASE EVENTS" for each phase, whatever the verdict.
count() {
    local code=0
    "$program" "${@:2}" -j 1 >/dev/null 2>"$work/errors" || code=$?
    [[ $code == [03] ]] || { cat "$work/errors" >&2; return 1; }
    sed -n "s/^events /$1 /p" "$work/errors"
}

# Joins the counts of several runs.
add_up() {
    awk '{ key = $1 " " $2; if (!(key in sum)) order[n++] = key; sum[key] += $3 }
        END { for (i = 0; i < n; i++) print order[i], sum[order[i]] }'
}

data=tests/data/comparisons
{
    count demo compare configs/designs/guide.yaml --replicas 3,5,7 --slo 99.95 --fail-on never
    count deck compare configs/designs/guide.yaml --replicas 3,5,7 --slo 99.95 --fail-on never \
        --charts "$work"
    # Rare repairs of days decide when this study ends, so seeds differ by a factor of nearly two.
    for seed in {1..8}; do
        count home compare $data/one-member.yaml -f $data/homelab.yaml --replicas 3,5,7 --seed "$seed"
    done | add_up
    count etcd compare $data/etcd.yaml --nodes 6 --node-type Standard_D4s_v5 --replicas 3,5,7 \
        --survive zone,drain --fail-on never --set Service/etcd.spec.publishNotReadyAddresses=true
    count sound compare configs/designs/guide-corrected.yaml --replicas 3,5,7
    count fleet fleet configs/designs/guide-corrected.yaml -f configs/reviews/fleet-host.yaml \
        --tenants 60 --growth 8%/month
} >"$work/counts"

if [ -n "${ACCEPT:-}" ]; then
    echo "# The most events of each phase. \`ACCEPT=1 make test-events\` writes this file." >$bounds
    awk '{ printf "%s %s %d\n", $1, $2, int(($3 * 1.1 + 9999) / 10000) * 10000 }' "$work/counts" >>$bounds
fi
awk 'NR == FNR { count[$1, $2] = $3; next }
    !/^#/ {
        n = ($1, $2) in count ? count[$1, $2] : -1
        fault = n > $3 ? "  TOO MANY" : n < $3 / 2 ? "  TOO FEW: lower the bound" : ""
        printf "%-6s %-8s %8d events, at most %8d%s\n", $1, $2, n, $3, fault
        failed += fault != ""
    }
    END { exit failed > 0 }' "$work/counts" $bounds
