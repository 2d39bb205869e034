#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# check.sh PARTS: runs each part of that table on the commit that is checked out, and goes on
# after a failure. It ends with the commit, and with each part's result, time and commit.
#
# A result says something about a commit only if the files are those of that commit. So the
# check refuses a dirty tree, and a part is red if the tree or the commit differs afterwards.
#
# A green part leaves its seconds in build/green/COMMIT/NAME, and so does .ci/run (keep_ci.sh).
# That result also holds for later commits, until a path changes that rechecks.txt ties to the
# part. Only the part "build" always runs, because the others need its programs.
set -uo pipefail
parts=$(<"${1:?usage: check.sh PARTS}") || exit 2
parts=$(grep -Ev '^[[:space:]]*(#|$)' <<<"$parts") || {
    echo "release-check: $1 lists no part" >&2
    exit 2
}
commit=$(git rev-parse HEAD) || exit 2
cd "$(git rev-parse --show-toplevel)" || exit 2
logs=build/release-check
rechecks=tests/release/rechecks.txt
green=build/green/$commit

changes() {
    git status --porcelain --untracked-files=normal
    [ "$(git rev-parse HEAD)" = "$commit" ] || echo "HEAD is no longer $commit"
}

minutes() {
    printf '%d:%02d' $(($1 / 60)) $(($1 % 60))
}

# Prints the pathspecs of a part, one on each line. It prints none if the part has no row.
paths_of() {
    [ -f $rechecks ] || return
    awk -v part="$1" '
        { is_own = index("," $1 ",", "," part ",") > 0 }
        is_own { has_row = 1 }
        is_own || $1 == "all" { for (i = 2; i <= NF; i++) paths = paths $i "\n" }
        END { if (has_row) printf "%s", paths }' $rechecks
}

# Prints the latest commit whose green result of this part still holds, if there is one.
green_commit() {
    local paths earlier

    mapfile -t paths < <(paths_of "$1")
    for earlier in $(git rev-list "$commit"); do
        [ -s "build/green/$earlier/$1" ] || continue
        if [ "$earlier" = "$commit" ]; then
            echo "$earlier"
        elif [ ${#paths[@]} != 0 ] && git diff --quiet "$earlier" "$commit" -- "${paths[@]}"; then
            echo "$earlier"
        fi
        return
    done
}

if [ -n "$(changes)" ]; then
    printf 'release-check: the tree is dirty. Commit or remove these changes first:\n%s\n' \
        "$(changes)" >&2
    exit 2
fi

# A variable that was set for an earlier command must not narrow or redirect a part.
unset MAKEFLAGS MFLAGS MAKELEVEL ONLY SINCE NINES RECORD ACCEPT SANITIZED SOAK_PARTS VARIANT
version=$(sed -n 's/^#define HA_VERSION "\(.*\)"/\1/p' models/text/version.h)
export TENTH=$(((${version//./ + } + 2) % 10)) JOBS=${JOBS:-1}
mkdir -p $logs "$green"

rows=() failed=0 kept_s=0 is_sound=1
while read -r name command; do
    command=${command:-echo this part has no command; false}
    kept=$(green_commit "$name")
    if [ "$name" != build ] && [ -n "$kept" ]; then
        echo "== $name: kept from an earlier run; remove build/green/$kept/$name to run it again"
        seconds=$(<"build/green/$kept/$name")
        kept_s=$((kept_s + seconds))
        rows+=("$name" green "$(minutes "$seconds")" "${kept:0:8}")
        continue
    fi
    echo "== $name: $command"
    start=$SECONDS result=green
    if ! bash -o pipefail -c "$command" </dev/null >"$logs/$name.log" 2>&1 ||
        changes | grep . >>"$logs/$name.log"; then
        result=RED failed=1
        tail -n 20 "$logs/$name.log"
    elif [ $is_sound = 1 ]; then
        echo $((SECONDS - start)) >"$green/$name"
    fi
    # After a failed build or a changed file, later parts may test another commit's programs.
    if [ "$name $result" = "build RED" ] || [ -n "$(changes)" ]; then
        is_sound=0
    fi
    rows+=("$name" "$result" "$(minutes $((SECONDS - start)))" "${commit:0:8}")
done <<<"$parts"

total=$([ $failed = 0 ] && echo green || echo RED)
printf '\nnines %s, commit %s. This run took %s, and its logs are in %s/.\n' \
    "$version" "$commit" "$(minutes $SECONDS)" $logs
printf '%-16s %-7s %7s  %s\n' PART RESULT MINUTES COMMIT "${rows[@]}" all "$total" \
    "$(minutes $((SECONDS + kept_s)))" "${commit:0:8}"
exit $failed
