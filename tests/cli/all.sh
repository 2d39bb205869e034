#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs the files of command-line tests, JOBS at a time, and prints the results of each file
# together. tests/choose.py selects the tests, and puts the longest files first.
# Fails if a test fails, or if a file cannot be run or hangs for 30 minutes.
set -uo pipefail
shopt -s nullglob
cd "$(dirname "$0")/../.." || exit 1
logs=${LOGS:-build/logs}
mkdir -p "$logs"
rm -f "$logs"/*.bats.tap

# shellcheck disable=SC2016 # the inner shell expands its arguments
tests/choose.py --order tests/cli/*.bats tests/cli/*/*.bats | xargs -P "${JOBS:-1}" -n 1 bash -c '
    log=$0/${1##*/}.tap
    filter=$(tests/choose.py "$1") || exit 1
    [ -n "$filter" ] || exit 0
    timeout --foreground 1800 bats --tap --timing --filter "$filter" "$1" >"$log" 2>&1
    code=$?
    [ $code != 124 ] || echo "not ok - the next test hangs" >>"$log"
    printf "== %s\n%s\n" "$1" "$(cat "$log")"
    [ $code = 0 ]' "$logs"
code=$?

awk '/^ok .*# skip/ { skipped++; next } /^ok / { passed++ } /^not ok / { failed++ }
    END { printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped }' /dev/null "$logs"/*.bats.tap
[ $code = 0 ]
