#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Variants of a design, in all commands that make them.

load helpers

guide=configs/designs/guide.yaml
short=(--years 2 --method crude -j 1)
raised='limits\.cpu=43'

# rendered LIMIT: the Secret of a rendered chart with this limits.cpu, on stdout
rendered() {
    cat <<YAML
apiVersion: v1
kind: Secret
metadata: {name: vc-config-guide}
data:
  config.yaml: $(sed "\$a\\      limits.cpu: $1" $guide | base64 -w0)
YAML
}

@test "more replicas raise the chart's default quota, for that design alone" {
    nines compare $guide --replicas 3,7 "${short[@]}" -o json
    expect_code 0
    [ "$(grep -c 'default quota is too small' <<<"$out")" = 1 ]
    nines compare $guide --replicas 3,7 "${short[@]}"
    out_has "too small for 7 replicas, and was raised"
    out_has "$raised"
    nines sweep $guide replicas=3,7 "${short[@]}"
    out_has "$raised"
    nines sweep $guide replicas=3,7 "${short[@]}" -o json
    jq -e '[.cells[] | .state, .note != null] == ["done", false, "done", true]' <<<"$out"
    nines place $guide --replicas 7
    expect_code 0
}

@test "a limit that the user wrote refuses a variant, also if it equals the default" {
    nines run $guide --replicas 7 --set 'policies.resourceQuota.quota.limits\.cpu=20'
    expect_code 2
    err_has "the quota allows limits.cpu: 20"
}

@test "in a rendered chart, only a limit that differs from the default is the user's" {
    rendered 20 | file default.yaml
    nines run "$BATS_TEST_TMPDIR/default.yaml" --replicas 7 "${short[@]}"
    expect_code 0
    out_has "$raised"
    rendered 21 | file written.yaml
    nines run "$BATS_TEST_TMPDIR/written.yaml" --replicas 7 "${short[@]}"
    expect_code 2
}

@test "a fix that needs more than the default quota raises it in the patch" {
    file dns.yaml <<'YAML'
controlPlane:
  coredns: {deployment: {replicas: 1, resources: {limits: {cpu: 12}}}}
policies:
  resourceQuota:
    enabled: true
YAML
    nines lint "$BATS_TEST_TMPDIR/dns.yaml" --no-price --rules single-dns -o json
    out_has 'quota.limits\\.cpu=32'
}

@test "plan gives the raised quota among the settings of a design" {
    nines plan $guide --slo 99.9999999 --vary replicas=7 --vary members=7 "${short[@]}" -o json
    jq -e --arg raised "$raised" 'any(.designs[].set[]; endswith($raised))' <<<"$out"
}
