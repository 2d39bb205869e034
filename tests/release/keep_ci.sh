#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Lets a green run of .ci/run count as the part "ci" of the release check (check.sh).
#
#   keep_ci.sh                   before the run: prints the commit, if the run can count
#   keep_ci.sh COMMIT SECONDS    after the run: keeps the result, if it still counts
#
# A run counts if it does what that part does: it compiles every file of one commit, and no
# test is left out or skipped. A run that does not count is no failure.
set -u

clean_commit() {
    [ -z "$(git status --porcelain --untracked-files=normal 2>&1)" ] && git rev-parse HEAD
}

if [ $# = 0 ]; then
    narrowing=${ONLY:-}${RECORD:-}${ACCEPT:-}${SANITIZED:-}${VARIANT:-}${MAKEFLAGS:-}
    if [ -z "$narrowing" ] && [ ! -e build/release ] && [ ! -e build/san ]; then
        clean_commit
    fi
elif [ -n "$1" ] && [ "$(clean_commit)" = "$1" ] &&
    "$(dirname "$0")/skips.sh" build/release/logs >/dev/null; then
    mkdir -p "build/green/$1"
    echo "$2" >"build/green/$1/ci"
    echo "The release check will accept this run for commit $1."
fi
exit 0
