#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Outcomes beside the downtime: their columns, the Failover line, and ties.
# shellcheck disable=SC2154 # helpers.bash sets out and err
load helpers

guide=configs/designs/guide-corrected.yaml
short=(--years 2 --method crude -j 1)

@test "the Failover line has what fails over, and nothing else" {
    nines run $guide "${short[@]}"
    grep -E "^Failover +If a leader's node fails, the API pauses for 1\.. s; some requests fail for up to [45]. s\.$" <<<"$out"
    nines run configs/designs/kubeadm-3-nodes-3-zones.yaml "${short[@]}" --export json="$BATS_TEST_TMPDIR/all.json"
    grep -E "^Failover +If a leader's node fails, the API pauses for [0-9.]+ s\.$" <<<"$out"
    jq -e '.advice.summary.rows[0].outcomes.control_loop_pause.median_s | . >= 10 and . < 20' "$BATS_TEST_TMPDIR/all.json"
    nines run configs/applications/zookeeper.yaml "${short[@]}"
    out_has "zk pauses for 10 s."
    nines run configs/applications/web.yaml "${short[@]}"
    grep -E "^Failover +If the worst node fails, some requests fail for up to [45]. s\.$" <<<"$out"
    nines run configs/designs/single-replica.yaml --set controlPlane.coredns.deployment.replicas=2 "${short[@]}"
    expect_code 0
    refute grep ^Failover <<<"$out"
}

@test "trace gives the requests that fail without a pause" {
    nines trace $guide --do "node-crash=etcd follower" -o json
    jq -e 'INDEX(.measures[]; .name) | .["api-read"].value_s == 0 and
        (.["some requests fail"] | .value_s > 40 and .value_s < 57 and (.largest_share * 300 | round) == 100)' <<<"$out"
    nines trace $guide --lose node --repeat 2
    out_has "at most 33% of API requests fail for up to"
}

@test "etcd's election gets a column only where the API's pause hides it" {
    nines compare configs/designs/kubeadm-3-nodes-3-zones.yaml --vary etcd.electionTimeout=8s,1s "${short[@]}"
    out_has ELECTION
    grep -E "^> .* 1\.. s " <<<"$out"
    nines compare configs/designs/kubeadm-3-nodes-3-zones.yaml --vary etcd.electionTimeout=8s,1s "${short[@]}" \
        --set loadBalancer.kind=cloud
    out_has PAUSES
    refute grep ELECTION <<<"$out"
}

@test "a shorter lease gets a column, wins the tie, and names its price" {
    saved=$BATS_TEST_TMPDIR/answer
    nines compare $guide --vary lease=60,15 "${short[@]}" --export "json=$saved.json" \
        --export "csv=$saved.csv" --export "markdown=$saved.md"
    out_has "Recommendation: use 15 s lease."
    grep -E "^> 15 s lease .* 2. s +.78$" <<<"$out"
    grep -E "^Failover .* the API pauses for 1\.. s; " <<<"$out"
    grep -F "a slow API or disk costs a leader its role sooner" "$saved.md"
    valid $schemas/nines-compare-v1.schema.json "$saved.json"
    jq -e '[.advice.summary.rows[].outcomes.control_loop_pause] | .[0].median_s > 2 * .[1].p95_s' "$saved.json"
    grep -E '^lease: 15,,,control_loop_pause_median,s,2.\.' "$saved.csv"
    grep -F '| Syncing pauses for |' "$saved.md"
    nines plan $guide --slo 99 --vary lease=15,60 "${short[@]}"
    out_has "Recommendation: use 15 s lease."
    out_has SYNCING
    out_has PAUSES
}

@test "neither more members nor another row's finding makes a column of pauses" {
    for values in --replicas=3,7 --vary=dataClass=st1,gp3; do
        nines compare $guide "$values" "${short[@]}"
        out_has "the API pauses for 1."
        refute grep PAUSES <<<"$out"
    done
}

@test "the headline says why values do not differ, and the JSON names a row" {
    nines compare $guide --vary controlPlane.statefulSet.resources.limits.cpu=3,2 "${short[@]}" -o json
    jq -e '.advice.summary | (.headline | contains("do not differ (throttling is not simulated;"))
        and ([.rows[].recommended] == [false, true])' <<<"$out"
}

@test "a sweep shows the outcomes that differ, also from its store" {
    for _ in simulated recalled; do
        nines sweep $guide lease=15,60 "${short[@]}" --store "$BATS_TEST_TMPDIR/s.db"
        grep -E "Avoidable +Syncing pauses for +Cost/mo" <<<"$out"
        grep -E "^60 .* 7. s +.78$" <<<"$out"
    done
    nines sweep $guide lease=15 "${short[@]}" -o csv
    out_has ",why,service_pause_median_s,service_pause_p95_s,"
}

@test "each what-if of the HA guide has the right answer in both orders" {
    mark_long
    tests/cli/varied_settings.py "$NINES" guide "${short[@]}"
}

@test "reversing the values does not change the recommendation" {
    mark_long
    tests/cli/varied_settings.py "$NINES" 1 4 "${short[@]}"
}

@test "the page on the HA guide shows what its commands print" {
    mark_long
    tests/docs/examples.py "$NINES" docs/ha-guide.md
}
