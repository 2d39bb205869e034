#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# nines exact, and the problems whose exact answers are known.

load helpers

@test "exact: the answers of the file" {
    nines exact -f $exact/zones-3-as-3.json -o json
    expect_code 0
    truth=$(jq -r .answers.steady_unavailability $exact/zones-3-as-3.json)
    jq -e "(.answers.steady_unavailability | tonumber) / $truth - 1 | fabs < 1e-12" \
        "$BATS_TEST_TMPDIR/out"
}

@test "run reads a problem, also from standard input" {
    nines run -f - --method exact -o json <$exact/zones-3-as-3.json
    expect_code 0
    truth=$(jq -r .answers.steady_unavailability $exact/zones-3-as-3.json)
    jq -e ".services[0].unavailability.estimate / $truth - 1 | fabs < 1e-9" \
        "$BATS_TEST_TMPDIR/out"
}

@test "exact: --exceeds and --chain act on a system, and a design goes to run" {
    nines exact $stress --exceeds 5m --chain
    out_has "P(year 1 downtime > 300 s)"
    out_has " states"
    nines exact configs/designs/single-replica.yaml --chain --max-states 10
    expect_code 1
    err_has "states"
}

@test "--order and --max-states bound the exact method" {
    system=$BATS_TEST_TMPDIR/system.yaml
    sed 's/repair: .*/repair: {dist: deterministic, value: 4h}/' \
        configs/systems/load-balancer.yaml >"$system"
    nines run -f "$system" --method exact --order 6 -v
    out_has "up to 6 phases"
    nines run -f "$system" --method exact --max-states 3
    expect_code 1
    nines run -f "$system" --method exact --order 1
    expect_code 2
}
