#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What reading many documents costs. Fails if 10,000 take more than 15 times the time of
# 1,000.
set -euo pipefail
cd "$(dirname "$0")/../.."
file=$(mktemp)
trap 'rm -f "$file"' EXIT

# cost N FORM ARG...: CPU seconds and MB of nines on N documents; the best of three.
cost() {
    awk -v n="$1" -v form="$2" -f tests/bench/documents.awk >"$file"
    python3 -c '
import os, subprocess, sys
def once():
    _, status, used = os.wait4(subprocess.Popen(sys.argv[1:], stdout=subprocess.DEVNULL,
                                                stderr=subprocess.DEVNULL).pid, 0)
    if os.waitstatus_to_exitcode(status) not in (0, 3):
        sys.exit("failed: " + " ".join(sys.argv[1:]))
    return used.ru_utime + used.ru_stime, used.ru_maxrss // 1000
print(*min(once() for _ in range(3)))' build/nines "${@:3}" -f "$file"
}

row() {
    local small large
    small=$(cost 1000 "$@")
    large=$(cost 10000 "$@")
    echo "$small $large" | awk -v title="$2, $1" \
        '{ printf "%-30s %8.2f %8d %16.1f\n", title, $3, $4, $3 / $1; exit $3 > 15 * $1 }'
}

printf '%-30s %8s %8s %16s\n' "10,000 documents" "CPU s" MB "against 1,000"
row manifests run --service app-1 --years 1 -j 1
row namespaces run --service app-1 --years 1 -j 1
row values run --years 1 -j 1
row releases run --design app-1 --years 1 -j 1
row definitions lint --fix --no-price
