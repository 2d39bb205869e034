#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What a year's plan costs: twelve months of growth to 1,000 virtual clusters, for three
# instance types. The target is 10 runs of the guide, and 200 MB. Fails above 30 runs.
#
# The same for the load of a dump with 1,000 nodes, 20,000 pods and their Deployments. The target
# is 10 runs, 500 MB, and ten times the time of a tenth of it. Fails above 60 runs.
set -euo pipefail
cd "$(dirname "$0")/../.."

# measure ARGUMENTS...: prints CPU seconds and MB.
measure() {
    python3 - "${NINES:-build/nines}" "$@" -j 1 <<'PY'
import resource, subprocess, sys
assert subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL).returncode in (0, 3)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(used.ru_utime + used.ru_stime, used.ru_maxrss // 1024)
PY
}

# dump NODES: measures a year of growth, which the nodes of this dump do not hold.
dump() {
    awk -v nodes="$1" -v pods=$((20 * $1)) -v owners=1 -v form=json -f tests/bench/dump.awk >"$work/dump.json"
    measure fleet "$work/dump.json" --growth 8%/month
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
{
    measure run configs/designs/guide.yaml
    measure fleet configs/designs/guide-corrected.yaml --tenants 397 --growth 8%/month \
        --set host.usage=20% --set 'host.nodePools[0].count=70' \
        --set 'host.nodePools[0].capacity.cpu=8' --set 'host.nodePools[0].capacity.memory=32Gi' \
        --node-sizes c6i.4xlarge,m6i.4xlarge,r6i.2xlarge
    dump 100
    dump 1000
} | awk '
    NR == 1 { guide = $1 }
    NR == 3 { tenth = $1 }
    NR == 2 || NR == 4 {
        printf "%s: %.1f CPU s, %d MB, %.1f runs of the guide\n",
            NR == 2 ? "growth to 1,000 for three types" : "growth of a dump of 1,000 nodes", $1, $2, $1 / guide
        is_slow = is_slow || $1 > (NR == 2 ? 30 : 60) * guide
    }
    END {
        printf "ten times the dump: %.1f times the time\n", $1 / tenth
        exit NR < 4 || is_slow
    }'
