#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Files are written by others: whatever a name in them holds, no command runs, and every
# form of output stays what it is. The names are in tests/data/hostile/names.json.

load helpers

hostile() {
    /usr/bin/python3 tests/cli/hostile.py "$@"
}

# into NAME FORMAT...: $exports become the flags that write NAME.FORMAT for each format
into() {
    exports=()
    for format in "${@:2}"; do
        exports+=("--export=$format=$BATS_TEST_TMPDIR/$1.$format")
    done
}

# The names make this file where they are run as commands.
setup() {
    export CANARY=$BATS_TEST_TMPDIR/canary
}

@test "comparison: every format, charts, and charts drawn again" {
    mkdir "$BATS_TEST_TMPDIR/in"
    hostile systems "$BATS_TEST_TMPDIR/in"
    into a table wide json yaml csv markdown junit
    nines compare "$BATS_TEST_TMPDIR"/in/*.json --years 2 --slo 99 --fail-on never \
        --progress plain --charts "$BATS_TEST_TMPDIR" "${exports[@]}"
    expect_code 0
    mv "$BATS_TEST_TMPDIR/err" "$BATS_TEST_TMPDIR/err.table"
    hostile check "$BATS_TEST_TMPDIR"
    refute grep -E 'CANARY|forged' "$BATS_TEST_TMPDIR"/*.gp
    (cd "$BATS_TEST_TMPDIR" && gnuplot causes.gp)
    [ ! -e "$CANARY" ]
}

@test "run: every format, sampled and exact" {
    mkdir "$BATS_TEST_TMPDIR/in"
    hostile systems "$BATS_TEST_TMPDIR/in"
    for system in 01 07 18 20 22; do
        into $system table wide json yaml csv markdown junit
        nines run -f "$BATS_TEST_TMPDIR/in/$system.json" --years 2 --sensitivity --slo 99 \
            --fail-on never "${exports[@]}"
        expect_code 0
        into exact-$system table wide json yaml csv markdown
        nines run -f "$BATS_TEST_TMPDIR/in/$system.json" --method exact --sensitivity \
            "${exports[@]}"
        expect_code 0
    done
    hostile check "$BATS_TEST_TMPDIR"
}

@test "place: nodes and zones" {
    hostile nodes >"$BATS_TEST_TMPDIR/nodes.json"
    for format in table json yaml; do
        nines place -f configs/designs/guide-complete.yaml \
            -f "$BATS_TEST_TMPDIR/nodes.json" -o $format
        expect_code 0
        mv "$BATS_TEST_TMPDIR/out" "$BATS_TEST_TMPDIR/a.$format"
    done
    hostile check "$BATS_TEST_TMPDIR"
}

@test "names of files, and errors" {
    bad=$BATS_TEST_TMPDIR/$'\e[2J\n::error::`touch $CANARY`\x9b\u2028.txt'
    nines run -f "$bad"
    expect_code 1
    mv "$BATS_TEST_TMPDIR/err" "$BATS_TEST_TMPDIR/missing.table"
    printf '%s\n' 'controlPlane: {"\e[2J\n::error::\u009B": 1}' >"$bad"
    nines run -f "$bad"
    expect_code 2
    mv "$BATS_TEST_TMPDIR/err" "$BATS_TEST_TMPDIR/wrong.table"
    echo 'controlPlane: {coredns: {enabled: false}}' >"$bad"
    into a table json markdown
    nines compare -f "$bad" --set-for '<script>[x](y)</script>:controlPlane.coredns.enabled=true' \
        --years 1 --report "$BATS_TEST_TMPDIR/a.html" "${exports[@]}"
    expect_code 0
    into b table json markdown
    nines run -f "$bad" --years 1 "${exports[@]}"
    expect_code 0
    hostile check "$BATS_TEST_TMPDIR"
    [ ! -e "$CANARY" ]
}

@test "names stay text in the Markdown of fleet, and in the hint of trace --lose zone" {
    file named.yaml <<<'{kind: Design, name: "<b>x", host: {zones: ["a b", c]}}'
    nines fleet "$BATS_TEST_TMPDIR/named.yaml" --tenants 2 --years 1 -o markdown
    expect_code 3 # one replica does not survive the loss of its zone
    refute grep -E '(^|[^\\])<b>' "$BATS_TEST_TMPDIR/out"
    nines trace "$BATS_TEST_TMPDIR/named.yaml" --lose zone -o svg
    expect_code 2
    err_has "'zone=a b'"
}
