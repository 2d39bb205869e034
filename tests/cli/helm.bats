#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# nines against real Helm. VCLUSTER_CHARTS names a folder of charts, each in a folder
# with its version as name. From a clone of loft-sh/vcluster:
#
#   mkdir -p charts/v0.24.1; git archive v0.24.1:chart | tar x -C charts/v0.24.1

load helpers

setup() {
    [ -n "${VCLUSTER_CHARTS:-}" ] || skip "VCLUSTER_CHARTS names no folder of charts"
    command -v helm >/dev/null || skip "helm is not installed"
    tmp=$BATS_TEST_TMPDIR
}

# What Helm has rendered, in the shape of show -o json.
objects() {
    /usr/bin/python3 -c '
import json, sys, yaml
found = {(o["kind"], o["metadata"]["name"]): o.get("spec")
         for o in yaml.load_all(open(sys.argv[1]), yaml.CSafeLoader) if o}
kind = "StatefulSet" if ("StatefulSet", "prod") in found else "Deployment"
own, pdb = found[kind, "prod"], found.get(("PodDisruptionBudget", "prod"))
print(json.dumps([
    {"replicas": own["replicas"], "kind": kind, "volume": "volumeClaimTemplates" in own},
    found.get(("StatefulSet", "prod-etcd"), {}).get("replicas"),
    {"enabled": pdb is not None, "min_available": (pdb or {}).get("minAvailable"),
     "max_unavailable": (pdb or {}).get("maxUnavailable")}]))' "$1" | jq -c .
}

answer() {
    "$NINES" run "$@" --method crude --years 2 -j 1 -o json | jq -ce '.services'
}

# agrees_on CHART VALUES: both refuse the values, or read the same design.
agrees_on() {
    local version=${1##*/}
    local own=("$2" --chart-version "$version" --release prod)

    rm -rf "$tmp/chart"
    cp -r "$1" "$tmp/chart" # in Git, every chart has the version 0.0.1
    sed -i "s/^version: .*/version: ${version#v}/" "$tmp/chart/Chart.yaml"
    nines show "${own[@]}" -o json
    if ! helm template prod "$tmp/chart" -f "$2" >"$tmp/rendered.yaml" 2>"$tmp/why"; then
        echo "$version: Helm refuses: $(cat "$tmp/why")"
        jq -e '.stage == "schema" or .stage == "chart"' <<<"$out"
        return
    fi
    echo "$version: Helm renders"
    expect_code 0
    diff <(objects "$tmp/rendered.yaml") <(jq -c '[.control_plane,
        (if .store.type == "etcd.deploy" then .store.members else null end), .pdb]' <<<"$out")
    diff "$tmp/out" <("$NINES" show "$tmp/rendered.yaml" -o json)
    answer "${own[@]}" >"$tmp/of-values"
    answer "$tmp/rendered.yaml" | cmp "$tmp/of-values" -
}

agrees() {
    local n=0

    for chart in "$VCLUSTER_CHARTS"/v*; do
        agrees_on "$chart" "$1"
        n=$((n + 1))
    done
    [ $n -gt 0 ]
}

@test "helm: the guide's example" {
    agrees configs/designs/guide.yaml
}

@test "helm: the defaults" {
    echo '{}' | file values.yaml
    agrees "$tmp/values.yaml"
}

@test "helm: k3s on embedded etcd without volumes" {
    file values.yaml <<'EOF'
controlPlane:
  distro: {k3s: {enabled: yes}}
  backingStore: {etcd: {embedded: {enabled: true}}}
  statefulSet: {highAvailability: {replicas: 3}, persistence: {volumeClaim: {enabled: false}}}
EOF
    agrees "$tmp/values.yaml"
}

@test "helm: nulls delete defaults" {
    file values.yaml <<'EOF'
controlPlane:
  backingStore:
    etcd:
      deploy:
        enabled: true
        statefulSet: {highAvailability: {replicas: 3}, persistence: {volumeClaim: {enabled: null}}}
  coredns: {deployment: {replicas: 2, topologySpreadConstraints: null}}
  statefulSet:
    highAvailability: {replicas: 2}
    resources: {requests: {memory: 6Gi}, limits: {memory: null}}
EOF
    agrees "$tmp/values.yaml"
}

@test "helm: a budget of zero, and a null that breaks the chart" {
    echo 'controlPlane: {advanced: {podDisruptionBudget: {enabled: true, minAvailable: "0"}}}' |
        file values.yaml
    agrees "$tmp/values.yaml"
    echo 'controlPlane: {statefulSet: {probes: {livenessProbe: null}}}' | file values.yaml
    agrees "$tmp/values.yaml"
}
