#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What a patch of a whole cluster costs, on one thread: Deployments of two pods with
# Services, in one file.
#
# Fails if --fix takes over 5 times as long as the audit alone, or if five times the workloads
# take over 8 times as long.
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# cost N FLAG...: prints the CPU seconds and MB of an audit of N workloads.
cost() {
    for ((i = 0; i < $1; i++)); do
        echo "---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web-$i}
spec:
  replicas: 2
  selector: {matchLabels: {app: web-$i}}
  template:
    metadata: {labels: {app: web-$i}}
    spec:
      containers:
        - {name: web, image: example.org/web, readinessProbe: {tcpSocket: {port: 80}}}
---
apiVersion: v1
kind: Service
metadata: {name: web-$i}
spec: {selector: {app: web-$i}, ports: [{port: 80}]}"
    done >"$work/all.yaml"
    /usr/bin/time -o "$work/cost" -f '%U %S %M' "${NINES:-build/nines}" audit \
        "$work/all.yaml" --years 1 -j 1 "${@:2}" >"$work/out" 2>/dev/null
    [ $# = 1 ] || [ "$(grep -c '^+kind: PodDisruptionBudget' "$work/out")" = "$1" ] || exit 1
    awk '{print $1 + $2, $3 / 1024}' "$work/cost"
}

alone=$(cost 1500)
few=$(cost 300 --fix)
many=$(cost 1500 --fix)
echo "$alone $few $many" | awk '{
    row = "%-50s %8.2f %6d %6.2f%s\n"
    printf "%-50s %8s %6s %6s\n", "a patch, one thread", "CPU s", "MB", "ratio"
    printf row, "audit: 1,500 workloads", $1, $2, 1, ""
    printf row, "  with --fix", $5, $6, $5 / $1, ($5 > 5 * $1 ? "  TOO DEAR" : "")
    printf row, "audit --fix: 300 workloads", $3, $4, 1, ""
    printf row, "  1,500", $5, $6, $5 / $3, ($5 > 8 * $3 ? "  TOO DEAR" : "")
    exit $5 > 5 * $1 || $5 > 8 * $3
}'
