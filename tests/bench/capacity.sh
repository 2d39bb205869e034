#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What the search for the number of nodes costs. Fails when ten times the tenants take more
# than 15 times the time.
set -euo pipefail
cd "$(dirname "$0")/../.."

# search TENANTS COUNT: prints CPU seconds, MB and the nodes for the loss of a zone.
search() {
    python3 - "${NINES:-build/nines}" fleet configs/designs/guide-corrected.yaml --tenants "$1" \
        --set "host.nodePools[0].count=$2" --set 'host.nodePools[0].capacity.cpu=8' \
        --set 'host.nodePools[0].capacity.memory=32Gi' --set host.usage=20% -j 1 -o json <<'PY'
import json, resource, subprocess, sys
answer = json.loads(subprocess.run(sys.argv[1:], stdout=subprocess.PIPE).stdout)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(used.ru_utime + used.ru_stime, used.ru_maxrss // 1024,
      answer["sizes"][0]["nodes_needed"]["zone_loss"])
PY
}

{ search 100 14; search 1000 140; } | awk '
    { printf "fleet of %4d: %5.1f CPU s, %3d MB, %d nodes\n", NR == 1 ? 100 : 1000, $1, $2, $3; cpu[NR] = $1 }
    END { printf "ten times the tenants: %.1f times the time\n", cpu[2] / cpu[1]; exit cpu[2] > 15 * cpu[1] }'
