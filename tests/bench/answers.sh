#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What an answer costs: the commands that people type, in CPU seconds, beside the same
# commands of the program as it was at an earlier commit. Both take turns, so that a busy
# machine slows both alike: read the ratios.
#
#     SINCE=COMMIT tests/bench/answers.sh
#
# Without SINCE: HEAD when files have changed since, else the commit before it.
# A command of the earlier program is stopped after MOST seconds (60) and shown as ">".
set -euo pipefail
cd "$(dirname "$0")/../.."
rounds=${ROUNDS:-3}
seeds=${SEEDS:-200}
most=${MOST:-60}
if git diff --quiet HEAD; then since=${SINCE:-HEAD~1}; else since=${SINCE:-HEAD}; fi
since=$(git rev-parse --short "$since")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The program at the earlier commit; built once, kept in build/since/.
before=build/since/$since
if [ ! -x "$before/build/nines" ]; then
    mkdir -p "$before"
    git archive "$since" | tar -x -C "$before"
    make --no-print-directory -C "$before" CC="${CC:-gcc}" all >"$before/log" 2>&1 ||
        { tail "$before/log"; exit 1; }
fi

designs=configs/designs
nodes() { # nodes N: the three-zone host with N nodes in each zone
    sed "s/- count: 3 /- count: $1 /" configs/hosts/three-zones.yaml >"$work/$1.yaml"
    echo "$work/$1.yaml"
}
nine=$(nodes 3) thousand=$(nodes 333) many=$(nodes 1666)

# CPU seconds of one command (user and system); or "MOST over" when it had to be
# stopped, and "0 refused" when it failed.
TIMEFORMAT='%U %S'
cpu() {
    local spent code=0
    spent=$({ time timeout -s INT "$most" "$@" >"$work/out" 2>"$work/err"; } 2>&1) ||
        code=$?
    if [ "$code" -ge 124 ]; then
        echo "$most over"
    elif [ "$code" -ne 0 ]; then
        echo "0 refused"
    else
        echo "$spent" | awk '{printf "%.3f\n", $1 + $2}'
    fi
}

least() { sort -g | head -1; }

# row TITLE ARG...: the least of some rounds of each program, in turns.
row() {
    local title=$1 i
    shift
    : >"$work/now" && : >"$work/before"
    for ((i = 0; i < rounds; i++)); do
        cpu build/nines "$@" >>"$work/now"
        grep -qE "over|refused" "$work/before" || cpu "$before/build/nines" "$@" >>"$work/before"
    done
    show "$title" "$(least <"$work/before")" "$(least <"$work/now")"
}

show() {
    awk -v title="$1" -v before="$2" -v now="$3" '
    function cell(s, x) {
        split(s, x, " ")
        return x[2] == "refused" ? x[2] : (x[2] ? ">" : "") sprintf("%.2f", x[1])
    }
    BEGIN {
        split(before, b, " ")
        ratio = now > 0 ? (b[2] ? ">" : "") sprintf("%.1f", b[1] / now) : "-"
        printf "%-46s %8s %8s %8s\n", title, cell(before), cell(now),
               b[2] == "refused" ? "-" : ratio
    }'
}

# over_seeds ARG...: the mean and the dearest of many seeds, for this program alone.
over_seeds() {
    local seed
    for ((seed = 1; seed <= seeds; seed++)); do
        cpu build/nines "$@" --seed "$seed"
    done | awk '{ sum += $1; most = $1 > most ? $1 : most }
        END {
            printf "%-46s %8s %8.2f\n", "  mean of " NR " seeds", "", sum / NR
            printf "%-46s %8s %8.2f\n", "  the dearest of them", "", most
        }'
}

# Milliseconds until the first line is on a terminal.
first_line() {
    python3 - "$@" <<'PY'
import os, pty, signal, sys, time
begin = time.monotonic()
pid, terminal = pty.fork()
if pid == 0:
    os.execv(sys.argv[1], sys.argv[1:])
os.read(terminal, 1)
print(f"{1000 * (time.monotonic() - begin):.0f}")
os.kill(pid, signal.SIGKILL)
PY
}

run=(run -f "$designs/guide-complete.yaml" -j 1 --reproducible)
printf '%-46s %8s %8s %8s\n' "CPU s of an answer, one thread" "$since" now "faster"
for format in json table; do # a table also prices the mistakes in the design
    row "run -o $format, the guide's design, 9 nodes" "${run[@]}" -o $format -f "$nine"
    over_seeds "${run[@]}" -o $format -f "$nine"
    row "  999 nodes" "${run[@]}" -o $format -f "$thousand"
    row "  4 998 nodes" "${run[@]}" -o $format -f "$many"
done
row "run, single replica, 9 nodes" run -f "$designs/single-replica.yaml" -f "$nine" \
    -j 1 --reproducible
row "run, default, on a host at 65 %" run -f "$designs/guide-corrected.yaml" -f "$nine" \
    --set host.usage=65% -j 1
row "compare --replicas 3,5,7, to 2 %" compare -f "$designs/guide-complete.yaml" -f "$nine" \
    --replicas 3,5,7 -j 1 --reproducible
row "loading a design (show)" show -f "$designs/guide-complete.yaml" -f "$nine"
printf '%-46s %8s %8s ms\n' "first line of run on a terminal, 999 nodes" \
    "$(first_line "$before/build/nines" "${run[@]}" -f "$thousand")" \
    "$(first_line build/nines "${run[@]}" -f "$thousand")"
