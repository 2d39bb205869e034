#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What reading a large cluster costs: 30 pods a node, from a pipe. The time must grow
# like the input, so the last column should be near 1. Fails if it is above 2.
#
#     NODES=5000 tests/bench/dumps.sh
set -euo pipefail
cd "$(dirname "$0")/../.."
nodes=${NODES:-5000}
design=configs/designs/embedded-etcd.yaml

# cost NODES FORM ARG...: CPU seconds and MiB of nines on such a dump.
cost() {
    awk -v nodes="$1" -v pods=$((30 * $1)) -v form="$2" -f tests/bench/dump.awk |
        python3 -c '
import resource, subprocess, sys
code = subprocess.call(sys.argv[1:], stdout=subprocess.DEVNULL)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(used.ru_utime + used.ru_stime, used.ru_maxrss // 1024)
sys.exit(code not in (0, 3))' build/nines "${@:3}"
}

row() {
    local small large
    small=$(cost $((nodes / 10)) "$@")
    large=$(cost "$nodes" "$@")
    echo "$small $large" | awk -v title="$2, $1" \
        '{ printf "%-30s %8.1f %8d %22.2f\n", title, $3, $4, $3 / (10 * $1); exit $3 > 20 * $1 }'
}

printf '%-30s %8s %8s %22s\n' "$nodes nodes with their pods" "CPU s" MiB "against 10 x a tenth"
row yaml import
row json import
row yaml run "$design" -f - -j 1 --years 1 -q
row json lint "$design" -f - --no-price -q
row documents sweep "$design" -f - replicas=3,5 -j 1 --years 1 -q
