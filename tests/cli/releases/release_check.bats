#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# The scripts of `make release-check`, with parts that take no time.

load ../helpers

check=$PWD/tests/release/check.sh
rechecks=$PWD/tests/release/rechecks.txt
keep_ci=$PWD/tests/release/keep_ci.sh
long_runs=tests/laws/long_runs.py

commit() {
    git -c user.name=nines -c user.email=nines@example.org commit -q --allow-empty -m "$1"
}

# repository VERSION: makes one with a single commit, and enters it.
repository() {
    mkdir -p "$BATS_TEST_TMPDIR/$1/models/text"
    cd "$BATS_TEST_TMPDIR/$1" || return
    echo "#define HA_VERSION \"$1\"" >models/text/version.h
    echo /build/ >.gitignore
    git init -q
    git add .
    commit "A release"
}

results() {
    awk 'is_table { print $1, $2 } $1 == "PART" { is_table = 1 }' <<<"$output" | xargs
}

@test "the release check ends with the commit, and each part's result and time" {
    repository 0.12.0
    run "$check" <(printf '%s\n' '# a comment' 'first true' 'second cat')
    [ "$status" = 0 ]
    [ "$(results)" = "first green second green all green" ]
    [[ $output = *"nines 0.12.0, commit $(git rev-parse HEAD)"* ]]
    grep -E "^second +green +0:0[0-9]  $(git rev-parse --short=8 HEAD)$" <<<"$output"
}

@test "the release check goes on after a failure, and a part that cannot run is red" {
    repository 0.12.0
    run "$check" <(printf '%s\n' 'piped false | cat' 'absent no-such-program' 'last true')
    [ "$status" = 1 ]
    [ "$(results)" = "piped RED absent RED last green all RED" ]
}

@test "no line of the table is passed over, and an empty table is refused" {
    repository 0.12.0
    run "$check" <(printf '%s\n' 'TSAN false' '' 'bare' '3uses true')
    [ "$(results)" = "TSAN RED bare RED 3uses green all RED" ]
    run "$check" <(echo '# only a comment')
    [ "$status" = 2 ]
    [[ $output = *"lists no part"* ]]
}

@test "the release check works from a subfolder" {
    repository 0.12.0
    cd models
    run "$check" <(echo 'top test -f .gitignore')
    [ "$(results)" = "top green all green" ]
}

@test "the release check refuses a dirty tree, and a part that changes a file is red" {
    repository 0.12.0
    run "$check" <(echo 'writer echo >>.gitignore')
    [ "$(results)" = "writer RED all RED" ]
    run "$check" <(echo 'first touch build/ran')
    [ "$status" = 2 ]
    [[ $output = *"M .gitignore"* ]]
    [ ! -e build/ran ]
}

@test "ten releases in a row take ten different tenths of the laws' seeds" {
    for minor in {1..10}; do
        repository "1.$minor.0"
        "$check" <(echo "laws printenv TENTH")
    done
    [ "$(sort "$BATS_TEST_TMPDIR"/1.*/build/release-check/laws.log | xargs)" = "$(echo {0..9})" ]
}

@test "the ten tenths of a long run have each seed and each sample once" {
    tenths=$(for k in {0..9}; do $long_runs nines laws advice --list --tenth $k; done)
    [ "$(sed -n 's/.*design_table.py nines //p' <<<"$tenths" | xargs -n 2 seq)" = "$(seq 24)" ]
    [ "$(grep -c 'majorities.py nines shown$' <<<"$tenths")" = 10 ]
    diff <(sed -n 's/.* nines omit \([a-z]\)/\1/p' <<<"$tenths" | xargs -n 1 | sort) \
        <(printf '%s\n' {configs,tests/data}/applications/*.yaml | sort)
}

@test "a skipped test fails the check unless its reason is expected, and so do missing logs" {
    t=$BATS_TEST_TMPDIR
    run tests/release/skips.sh "$t"
    [ "$status" != 0 ]
    echo 'ok 1 it runs' >"$t/a.bats.tap"
    tests/release/skips.sh "$t"
    echo 'ok 1 the schema # skip set SARIF_SCHEMA' >"$t/b.bats.tap"
    tests/release/skips.sh "$t" SARIF_SCHEMA
    run tests/release/skips.sh "$t"
    [ "$status" = 1 ]
    echo 'ok 2 with SARIF_SCHEMA # skip helm is not installed' >>"$t/b.bats.tap"
    run tests/release/skips.sh "$t" SARIF_SCHEMA
    [[ $status = 1 && $output = *"helm is not installed" ]]
}

@test "the release check keeps each green part for the same commit, but always builds" {
    repository 0.12.0
    parts=$(printf '%s\n' 'build echo b >>build/ran' 'first echo 1 >>build/ran' \
        'second echo 2 >>build/ran; test -e build/mended')
    run "$check" <(echo "$parts")
    [ "$(results)" = "build green first green second RED all RED" ]
    touch build/mended
    run "$check" <(echo "$parts")
    [ "$(results)" = "build green first green second green all green" ]
    [ "$(xargs <build/ran)" = "b 1 2 b 2" ]
    commit "A mend"
    "$check" <(echo "$parts")
    [ "$(xargs <build/ran)" = "b 1 2 b 2 b 1 2" ]
}

# rerun_after FILE: commits a change of that file, and prints the parts that then run.
rerun_after() {
    mkdir -p "$(dirname "$1")" build
    echo >>"$1"
    git add .
    commit "A fix"
    "$check" <(printf '%s true\n' fuzz laws soak long-examples ci) >build/screen
    sed -n 's/^== \(.*\): true$/\1/p' build/screen | xargs
}

@test "a fix reruns CI, the long examples and the parts of its folder, and each part names its commit" {
    repository 0.12.0
    install -D "$rechecks" tests/release/rechecks.txt
    [ "$(rerun_after README.md)" = "fuzz laws soak long-examples ci" ]
    first=$(git rev-parse --short=8 HEAD)
    [ "$(rerun_after models/wording/a.c)" = "long-examples ci" ]
    [ "$(rerun_after models/readers/a.c)" = "fuzz laws long-examples ci" ]
    grep -E "^soak +green .* $first$" build/screen
    grep -E "^fuzz +green .* $(git rev-parse --short=8 HEAD)$" build/screen
    [ "$(rerun_after sim/core/a.c)" = "laws soak long-examples ci" ]
    [ "$(rerun_after models/text/version.h)" = "fuzz laws soak long-examples ci" ]
}

@test "the table of rechecks names only parts and paths that exist" {
    while read -ra row; do
        for part in ${row[0]//,/ }; do
            [ "$part" = all ] || grep -q "^$part " tests/release/parts.txt
        done
        for path in "${row[@]:1}"; do
            [[ $path = *'*'* || -e ${path#:!} ]]
        done
    done < <(grep '^[a-z]' "$rechecks")
}

@test "no part is kept after a failed build or a changed file" {
    repository 0.12.0
    for fault in 'build false' 'writer echo >>.gitignore'; do
        run "$check" <(printf '%s\n' "$fault" 'later git checkout .gitignore')
        [[ $(results) = *"RED later green all RED" ]]
        run "$check" <(echo 'later false')
        [ "$(results)" = "later RED all RED" ]
    done
}

# ci COMMAND...: stands in for a green .ci/run of 35 minutes, during which the command runs.
ci() {
    local began_at

    began_at=$("$keep_ci")
    mkdir -p build/release/logs
    echo 'ok 1 it runs' >build/release/logs/a.bats.tap
    "$@"
    "$keep_ci" "$began_at" 2100
    rm -r build/release
}

@test "the release check accepts CI's result, but only that of a whole run on the same commit" {
    unset ONLY RECORD ACCEPT SANITIZED VARIANT MAKEFLAGS
    repository 0.12.0
    ONLY=lint ci true
    ci sed -i 's/$/ # skip helm is not installed/' build/release/logs/a.bats.tap
    ci touch new.c
    ci rm new.c
    ci commit "A change during the run"
    mkdir build/release
    ci true
    [ ! -e build/green ]
    ci true
    run "$check" <(echo 'ci false')
    [ "$status" = 0 ]
    grep -E '^ci +green +35:00 ' <<<"$output"
}
