# SPDX-License-Identifier: GPL-3.0-or-later
# Shared by the command line tests. NINES names the program; tests run from the root
# of the repository and write into $BATS_TEST_TMPDIR only. Expectations lie beside the
# tests in expected/; ACCEPT=1 rewrites them.
# shellcheck shell=bash disable=SC2034 # the tests that load this use its variables

NINES=${NINES:-build/nines}
exact=tests/data/exact
systems=tests/data/systems
stress=$systems/stress.json # 5 % down: answered in milliseconds
crew=$systems/stress-crew.json
rare=$systems/rare.json     # 1e-10: a crude run never ends by itself
schemas=configs/schema
export LC_ALL=C
unset NO_COLOR COLUMNS

# Compressing the PNG files takes most of a deck's time, and the tests read its SVG and PDF.
# So each PNG is a thumbnail, unless a file of tests sets full_size before it loads this one.
if [ -z "${full_size:-}${REAL_GNUPLOT:-}" ] && REAL_GNUPLOT=$(command -v gnuplot); then
    export REAL_GNUPLOT PATH=${BASH_SOURCE[0]%/*}/thumbnails:$PATH
fi

# Runs the program as "nines"; stdout, stderr and the exit code are kept apart.
nines() {
    (exec -a nines "$NINES" "$@") >"$BATS_TEST_TMPDIR/out" 2>"$BATS_TEST_TMPDIR/err" && code=0 || code=$?
    out=$(<"$BATS_TEST_TMPDIR/out")
    err=$(<"$BATS_TEST_TMPDIR/err")
}

# expect_code N: the last run ended so; otherwise shows what it said.
expect_code() {
    if [ "$code" != "$1" ]; then
        echo "exit code $code, expected $1"
        echo "stdout: $out"
        echo "stderr: $err"
        return 1
    fi
}

# The last run wrote this fixed text to stderr (or stdout).
err_has() {
    grep -qF -- "$1" "$BATS_TEST_TMPDIR/err" || { echo "stderr: $err"; return 1; }
}
out_has() {
    grep -qF -- "$1" "$BATS_TEST_TMPDIR/out" || { echo "stdout: $out"; return 1; }
}

# says TEXT: the last run printed it, wherever its lines broke.
says() {
    tr -s ' \n' ' ' <<<"$out" | grep -qF -- "$1" || { echo "$out"; return 1; }
}

# lines_beside_table: counts the lines of a first screen, from stdin. Its table is the
# second of three paragraphs.
lines_beside_table() {
    awk -F '\n' -v RS= '{ all += NF } NR == 2 { table = NF } END { print all - (NR > 2 ? table : 0) }'
}

# golden NAME FILE: FILE equals expected/NAME, or becomes it with ACCEPT=1.
golden() {
    if [ -n "${ACCEPT:-}" ]; then
        cp "$2" "tests/cli/expected/$1"
    fi
    diff -u "tests/cli/expected/$1" "$2"
}

# A file in the temporary directory, from stdin.
file() {
    cat >"$BATS_TEST_TMPDIR/$1"
}

# valid SCHEMA FILE: Debian's python3-jsonschema checks it.
valid() {
    /usr/bin/python3 -c '
import json, sys, jsonschema
def no(x): raise ValueError("not JSON: " + x)
schema = json.load(open(sys.argv[1]))
jsonschema.validate(json.load(open(sys.argv[2]), parse_constant=no), schema)
' "$1" "$2"
}

# is_sarif FILE: it has the structure of SARIF 2.1.0 that code hosts need.
is_sarif() {
    jq -e -f tests/cli/sarif.jq "$1"
}

# refute COMMAND...: it must answer no, with the code 1. Any other code is an accident, such
# as a file that grep did not find. (A bare "! command" is no test: bats goes on.)
refute() {
    local answer=0

    "$@" || answer=$?
    [ $answer = 1 ] || { echo "ended with $answer, expected 1: $*"; return 1; }
}

# jq -e FILTER...: the filter has results, and each is true. jq itself judges only the last
# result, and jq 1.6 also passes on the empty output of a run that failed.
jq() {
    local results

    if [ "$1" != -e ]; then
        command jq "$@"
        return
    fi
    results=$(command jq "${@:2}") || return
    [ -n "$results" ] || { echo "jq has no result: ${*:2}" >&2; return 4; }
    echo "$results"
    [ "$(grep -cx -e false -e null <<<"$results")" = 0 ]
}

# answers CODE FILTER ARGUMENTS...: the exit code, and what is true of the JSON.
answers() {
    nines "${@:3}" -o json
    expect_code "$1"
    [ "$(jq "$2" <<<"$out")" = true ] || { echo "not $2: $(jq -c . <<<"$out")"; return 1; }
}

# sized CODE FILTER ARGUMENTS...: the filter holds for the first size of fleet.
sized() {
    answers "$1" ".sizes[0] | $2" fleet "${@:3}" -j 1 --method crude --years 1
}

# A mark, as the first line of a test. tests/support/marks.h explains it.
mark_statistics() {
    [ -z "${SANITIZED:-}" ] || skip "only statistics: make test runs it"
}
