# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# The rows of a benchmark. Each row has one limit, on a ratio of CPU times on one thread.
# A script that sources this file prints all its rows, and then fails if one is over its limit.
#
# The cost of an answer depends on its seed, so a row is the mean of SEEDS seeds (1).
release=$(tests/bench/release.sh)
work=$(mktemp -d)
failed=0
trap 'code=$?; rm -rf "$work"; exit $((code ? code : failed))' EXIT

# Equal programs differ by up to this ratio on a virtual machine.
noise=1.3

heading() { printf '%-52s %8s %6s %6s %6s\n' "$1" "CPU s" MB ratio limit; }

# measure FILE PROGRAM ARG...: appends the cost of a command, whatever its verdict.
# The shell counts milliseconds, while GNU time would cut a third off the shortest rows.
measure() {
    local code=0 TIMEFORMAT='%3U %3S'
    rm -rf "$work/deck" "$work/charts" # --charts replaces no deck that another program has drawn.
    { time /usr/bin/time -qo "$work/$1.kb" -f %M "${@:2}" -j 1 >/dev/null 2>"$work/$1.errors"; } \
        2>"$work/$1.seconds" || code=$?
    paste -d ' ' "$work/$1.seconds" "$work/$1.kb" >>"$work/$1"
    if [[ $code != [034] ]]; then
        cat "$work/$1.errors" >&2
        exit 1
    fi
}

# judge TITLE LIMIT FILE OTHER_FILE: prints a row.
judge() {
    awk -v title="$1" -v limit="$2" '
        NR == FNR { own += $1 + $2; n++; kb = $3 > kb ? $3 : kb; next }
        { other += $1 + $2 }
        END {
            ratio = own / n / (other / FNR)
            is_over = ratio > limit
            printf "%-52s %8.2f %6d %6.2f %6s%s\n", title, own / n, kb / 1024, ratio, limit,
                is_over ? "  TOO SLOW" : ""
            exit is_over
        }' "$work/$3" "$work/$4" || failed=1
}

# row TITLE ARG...: against the last release. The two take turns, so a busy machine slows both alike.
# LIMIT replaces the usual limit.
row() {
    local seed flags=()
    rm -f "$work/own" "$work/released"
    for seed in $(seq "${SEEDS:-1}"); do
        [ "$seed" = 1 ] || flags=(--seed "$seed")
        measure own "${NINES:-build/nines}" "${@:2}" "${flags[@]}"
        measure released "$release" "${@:2}" "${flags[@]}"
    done
    judge "$1" "${LIMIT:-$noise}" own released
}

# beside TITLE LIMIT ARG...: against the last `row`, to show how a cost grows with the input.
beside() {
    rm -f "$work/beside"
    measure beside "${NINES:-build/nines}" "${@:3}"
    judge "  $1" "$2" beside own
}
