#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Dumps of large clusters, the limits of input, and characters that cannot be seen.

load helpers

design=configs/designs/embedded-etcd.yaml

dump() { awk -v nodes=6 -v pods=90 -v form="$1" -f tests/bench/dump.awk; }

# Blank lines that make a file large.
padding() { yes "$(printf '%999s' '')" | head -n 9000; }

@test "a large dump gives the answers of a small one, in every form" {
    local command dir=$BATS_TEST_TMPDIR

    for command in "import" "place $design --all -f" "run $design --years 2 --reproducible -o json -f"; do
        dump yaml | file small.yaml
        # shellcheck disable=SC2086 # the command has several words
        nines $command - <"$dir/small.yaml"
        expect_code 0
        grep -v '"hash"' "$dir/out" >"$dir/expected" # JSON quotes what YAML does not
        for form in yaml json documents; do
            # shellcheck disable=SC2086
            nines $command - < <(dump $form && padding)
            grep -v '"hash"' "$dir/out" | diff "$dir/expected" -
        done
    done
}

@test "a NodeList and a PodList are read like a List" {
    local kind

    nines import < <(dump yaml)
    cp "$BATS_TEST_TMPDIR/out" "$BATS_TEST_TMPDIR/expected"
    for kind in Node Pod; do
        dump json | jq --arg kind $kind \
            '{apiVersion, items: [.items[] | select(.kind == $kind) | del(.kind, .apiVersion)],
              kind: ($kind + "List")}' | file $kind.json
    done
    padding >>"$BATS_TEST_TMPDIR/Pod.json"
    nines import "$BATS_TEST_TMPDIR"/{Node,Pod}.json
    diff "$BATS_TEST_TMPDIR/expected" "$BATS_TEST_TMPDIR/out"
}

@test "a fault in a large dump has its line" {
    { dump yaml && padding && echo "kind: [oops"; } | file dump.yaml
    nines run $design -f "$BATS_TEST_TMPDIR/dump.yaml"
    expect_code 2
    err_has "dump.yaml:$(($(wc -l <"$BATS_TEST_TMPDIR/dump.yaml") + 1)):1: error: not valid YAML"
}

@test "two lists without --- between them are refused" {
    nines import < <(dump yaml && dump yaml | sed s/node-/other-/)
    expect_code 2
    err_has "put a line --- between two objects"
}

@test "a file of more than 4 GiB is refused at once" {
    truncate -s 5G "$BATS_TEST_TMPDIR/dump.yaml"
    nines import "$BATS_TEST_TMPDIR/dump.yaml"
    expect_code 2
    err_has "is larger than 4 GiB"
    err_has "kubectl get nodes"
}

@test "JSON with an escaped emoji is read" {
    nines import < <(dump json | sed 's/"tier": "web"/"note": "\\ud83d\\ude80 \\\\ud83d"/')
    expect_code 0
}

@test "a tab, a no-break space and a zero-width space are named" {
    nines show - < <(printf 'controlPlane:\n\tcoredns: {}\n')
    err_has "line 2 is indented with a tab"
    nines show - < <(printf 'controlPlane:\n  coredns:\n    enabled:\302\240true\n')
    err_has "line 3 has a no-break space (U+00A0) in column 13"
    nines show - < <(printf 'controlPlane:\n  coredns:\n    enabled:\302\240true\n    embedded: false\n')
    err_has "line 3 has a no-break space"
    nines show - < <(printf 'control\342\200\213Plane: {}\n')
    err_has "a zero-width space"
}
