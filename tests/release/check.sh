#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# check.sh PARTS: runs each part of that table on the commit that is checked out, and goes on
# after a failure. It ends with the commit, and with each part's result and time.
#
# A result says something about a commit only if the files are those of that commit. So the
# check refuses a dirty tree, and a part is red if the tree or the commit differs afterwards.
set -uo pipefail
parts=$(<"${1:?usage: check.sh PARTS}") || exit 2
parts=$(grep -Ev '^[[:space:]]*(#|$)' <<<"$parts") || {
    echo "release-check: $1 lists no part" >&2
    exit 2
}
commit=$(git rev-parse HEAD) || exit 2
cd "$(git rev-parse --show-toplevel)" || exit 2
logs=build/release-check

changes() {
    git status --porcelain --untracked-files=normal
    [ "$(git rev-parse HEAD)" = "$commit" ] || echo "HEAD is no longer $commit"
}

minutes() {
    printf '%d:%02d' $(($1 / 60)) $(($1 % 60))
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
rm -rf $logs
mkdir -p $logs

rows=() failed=0
while read -r name command; do
    command=${command:-echo this part has no command; false}
    echo "== $name: $command"
    start=$SECONDS result=green
    if ! bash -o pipefail -c "$command" </dev/null >"$logs/$name.log" 2>&1 ||
        changes | grep . >>"$logs/$name.log"; then
        result=RED failed=1
        tail -n 20 "$logs/$name.log"
    fi
    rows+=("$name" "$result" "$(minutes $((SECONDS - start)))")
done <<<"$parts"

total=$([ $failed = 0 ] && echo green || echo RED)
printf '\nnines %s, commit %s. The logs are in %s/.\n' "$version" "$commit" $logs
printf '%-16s %-7s %7s\n' PART RESULT MINUTES "${rows[@]}" all "$total" "$(minutes $SECONDS)"
exit $failed
