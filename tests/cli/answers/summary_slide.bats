#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# The chart `summary`, and what makes charts fit to be pasted anywhere.

load ../helpers

setup_file() {
    export demo=$BATS_FILE_TMPDIR/demo
    "${NINES:-build/nines}" compare configs/designs/guide.yaml --replicas 3,5 --slo 99.99 \
        --years 4 --method biased -j 1 --fail-on never --charts "$demo" --report "$demo.html" \
        -o json >"$demo.json" 2>/dev/null
}

# texts FILE: the labels of a chart, one in each line.
texts() {
    sed -n '/^# labels:/,$s/^[^"]*"\(.*\)"$/\1/p' "$1"
}

# title FILE: the headline of an SVG.
title() {
    sed -n 's/^<desc>\(.*\)<\/desc>$/\1/p' "$1"
}

@test "the slide and page one have the recommendation of the JSON, with its row and cost" {
    design=$(jq -r .advice.design "$demo.json")
    [ "$(title "$demo/summary.svg")" = \
        "Keep $design and add the missing labelSelector to etcd" ]
    grep -qF "$(jq -r '.advice.summary.headline[1:]' "$demo.json")" "$demo.html"
    [ "$(grep -c " recommended \"$design" "$demo/summary.dat")" = 1 ]
    # Only the recommended row has its cost in bold.
    [ "$(sed -n 's/^[0-9. ]* 1[68] 1 0x[0-9A-F]* "[$]\([0-9]*\)"$/\1/p' "$demo/summary.dat")" = \
        "$(jq '.advice.cost_usd_per_month | round' "$demo.json")" ]
    texts "$demo/summary.dat" | grep '^No compared design meets the SLO of 99.99%. The SLO must hold in 95% of years'
}

@test "bars have one scale, and their orange part is what another design could avoid" {
    texts "$demo/summary.dat" | grep -x Avoidable
    ratio=$(jq '.advice | .start.downtime_min_per_year.estimate /
        .downtime_min_per_year.estimate' "$demo.json")
    awk -v ratio="$ratio" '$6 == "downtime" { px[++rows] = $3 }
        END { exit !(rows >= 3 && (px[1] / px[2] - ratio)^2 < 1e-4) }' "$demo/summary.dat"
    share=$(jq '.advice.summary.rows[] | select(.current) |
        .design_dependent_min_per_year.estimate / .downtime_min_per_year.estimate' "$demo.json")
    awk -v share="$share" '$6 == "downtime" && !all { all = $3 } $6 == "own" && !own { own = $3 }
        END { exit !(share > 0.05 && (own / all - share)^2 < 1e-4) }' "$demo/summary.dat"
}

@test "the members of a row with a risk stand in the unlucky zones, and those with fixes apart" {
    places() {
        awk -v name="\"$1\" [0-9.]+$" '$0 ~ name && $6 ~ /place$/ { kind[++n] = $6 }
            $0 ~ name && $6 == "member" { m[n]++ }
            END { for (i = 1; i <= n; i++) print kind[i], m[i] + 0 }' "$demo/summary.dat"
    }
    [ "$(places '3 replicas .current.' | grep -c '^fatal-place [23]$')" = 1 ]
    [ "$(places '3 replicas' | xargs)" = "place 1 place 1 place 1" ]
    [ "$(texts "$demo/summary.dat" | sed -n 's/^can lose //p' | xargs)" = "1 1 2" ]
    jq -e '[.advice.summary.rows[].quorum.may_lose] == [1, 1, 2]' "$demo.json"
    texts "$demo/summary.dat" | xargs -d '\n' | grep 'members by zone, if unlucky'
}

@test "the slide of changes has each step of the screen, without its place, and the migration" {
    texts "$demo/changes.dat" | grep -x 'Add the missing labelSelector to etcd'
    texts "$demo/changes.dat" | grep -x Migration
    texts "$demo/basis.dat" | tr '\n' ' ' | grep 'Assumptions .*fast-ssd is a zonal SSD' # a minor one
    refute grep 'guide.yaml\|Migration' "$demo/summary.dat"
    refute grep 'guide.yaml' "$demo/changes.dat"
}

@test "the failover slide has the JSON's figures" {
    ln -s "$demo" "$BATS_TEST_TMPDIR/charts"
    PYTHONPATH=$PWD/tests/laws env -C "$BATS_TEST_TMPDIR" python3 -B -c '
import json, sys, slide_titles
slide_titles.check_failover(json.load(sys.stdin)["advice"])' <"$demo.json"
    [ "$(grep -c ' control_loop_pause [a-z]* lease-expiry' "$demo/failover.dat")" = 1 ]
    [ "$(awk '$5 == "service_pause" { print $7 }' "$demo/failover.dat" | xargs)" = "election partial-failure" ]
    texts "$demo/failover.dat" | grep -E '^some requests fail for about [0-9]+ s$'
}

@test "a crowded deck keeps its migration" {
    nines compare configs/designs/guide.yaml --vary "lease=$(seq -s, 50 60)" --slo 99.99 \
        --years 4 --method biased --charts "$BATS_TEST_TMPDIR"
    texts "$BATS_TEST_TMPDIR/changes.dat" | grep -x Migration
}

@test "no title promotes a rejected design" {
    for svg in "$demo"/*.svg; do
        [[ $(title "$svg") != *"5 replicas"* ]]
    done
}

@test "a file that stands alone is opaque; a chart in the page is not" {
    for svg in "$demo"/*.svg; do
        grep -qE '<rect x="0" y="0" width="960" height="540" fill="#fffffe"' "$svg"
    done
    refute grep -qE '<rect x="0" y="0" [^>]* fill="#' "$demo.html"
    nines trace configs/designs/guide.yaml --lose zone=a -o svg
    out_has '<rect width="100%" height="100%" fill="#fffffe"/>'
}

@test "equal designs with long names: the slide fits, and only --charts has the other charts" {
    t=$BATS_TEST_TMPDIR
    for i in 1 2 3 4 5 6 7 8 9 10; do
        sed "s/\"name\": \"stress\"/\"name\": \"$(printf 'WIDE-name-%.0s' 1 2 3 4 5 6)$i\"/" \
            $stress >"$t/$i.json"
    done
    nines report "$t"/*.json --slo 94 --years 20 -j 1 --charts "$t" -O "$t/page.html"
    expect_code 0
    /usr/bin/python3 tests/cli/chart_texts.py "$t/summary.pdf"
    /usr/bin/python3 tests/cli/chart_texts.py "$t/summary_2.pdf"
    [ "$(cat "$t"/summary*.dat | grep -c ' rule ')" = 10 ] # one above each row
    [ -s "$t/downtime.svg" ]
    [ "$(grep -oE 'id="(summary|downtime)_' "$t/page.html" | sort -u)" = 'id="summary_' ]
}

@test "labels name designs, not flags" {
    nines compare configs/designs/guide.yaml --vary zones=2,3 --years 1 --method crude -j 1 \
        --vary controlPlane.statefulSet.resources.requests.cpu=600m --charts "$BATS_TEST_TMPDIR"
    grep -q ' downtime "2 zones, requests.cpu: 600m' "$BATS_TEST_TMPDIR/summary.dat"
    refute grep -q 'controlPlane[.]\|zones: ' "$BATS_TEST_TMPDIR/summary.svg"
}

@test "where hosts differ, no chart mixes the cost of a design with that of its cluster" {
    t=$BATS_TEST_TMPDIR
    nines compare configs/designs/guide-corrected.yaml --vary nodes=3,5 --years 2 --method biased \
        -j 1 --charts "$t" -o json
    read -r small large < <(jq -r '[.designs[].design.cost_usd_per_month] |
        "\(.[0].host) \(.[1].host)"' <<<"$out")
    [ "$(awk '/^# dots/ { is_in = 1; next } !NF { is_in = 0 } is_in { printf "%.0f\n", $1 }' \
        "$t/pareto.dat" | uniq | xargs)" = "$(printf '%.0f %.0f' "$small" "$large")" ]
}

@test "the slides of a fleet have titles that describe what they draw" {
    t=$BATS_TEST_TMPDIR
    file one.yaml <<<'{sync: {toHost: {ingresses: {enabled: true}}}}'
    nines report "$t/one.yaml" --tenants 4..6 --years 2 --method biased -j 1 \
        -O "$t/page.html" --charts "$t"
    expect_code 0
    texts "$t/summary.dat" | sed -n 2p | grep '^For each virtual cluster: '
    texts "$t/basis.dat" | tr '\n' ' ' | grep 'simulated on 9 nodes'
    texts "$t/capacity.dat" | sed -n 2p | grep '^Not node-tolerant, despite enough nodes'
    texts "$t/capacity.dat" | grep '^needed: 3'
    texts "$t/basis.dat" | tr '\n' ' ' | grep "Excluded The tenants"
}

@test "a slide that keeps a design with more downtime says why" {
    t=$BATS_TEST_TMPDIR
    file one.yaml <<<'{sync: {toHost: {ingresses: {enabled: true}}}}'
    nines compare "$t/one.yaml" --replicas 1,3 --slo 99 --precision 20% -j 1 \
        --charts "$t"
    expect_code 0
    texts "$t/summary.dat" | sed -n 2p | grep -x 'Keep 1 replica'
    texts "$t/summary.dat" | tr '\n' ' ' | grep 'The recommended design meets the SLO of 99%. Single point of failure'
}

@test "the slides of a fleet say if the recommended design takes other nodes than the order" {
    t=$BATS_TEST_TMPDIR
    file one.yaml <<<'{sync: {toHost: {ingresses: {enabled: true}}}}'
    file host.yaml <<<'{apiVersion: nines/v1, kind: Host, zones: [a, b],
  nodePools: [{count: 1, capacity: {cpu: 8, memory: 32Gi}}]}'
    nines report "$t/one.yaml" -f "$t/host.yaml" --tenants 2 --survive zone --years 2 --method biased -j 1 \
        -O "$t/page.html" --charts "$t"
    cat "$t"/changes*.dat >"$t/all.dat"
    texts "$t/all.dat" | tr '\n' ' ' | grep 'from 2 to 3 nodes'
}

@test "a slide that keeps a design beside a missed SLO names its single point of failure" {
    t=$BATS_TEST_TMPDIR
    nines compare configs/designs/single-replica.yaml --vary store=database.embedded,etcd.deploy \
        --slo 99.99 --precision 30% -j 1 --charts "$t"
    expect_code 3
    texts "$t/summary.dat" | grep '^No compared design meets the SLO of 99.99%. Single point of failure: '
}

@test "a first slide without a recommendation has the figure, and the rates that all rows share" {
    local plane=(--control-plane kubeadm --no-fixes --precision 30% -j 1) charts=$BATS_TEST_TMPDIR

    nines run "${plane[@]}" --mtbf 30d --charts "$charts/run"
    title "$charts/run/summary.svg" | grep -E '^This design has .* of downtime per year$'
    texts "$charts/run/summary.dat" | grep 'a node MTBF of 30 d'
    nines compare "${plane[@]}" --vary nodeMtbf=30d,1y --mttr 4h --charts "$charts/compare"
    texts "$charts/compare/summary.dat" | grep '^Assumes a node MTTR of 4 h\.'
}

@test "two varied settings get a column each, also for a current design that has neither value" {
    nines compare --control-plane kubeadm --nodes 1 --zones 2 --replicas 3,5 --vary zones=1,3 --survive zone \
        --no-fixes --years 2 --method crude --charts "$BATS_TEST_TMPDIR"
    grep -E '^  NODES +ZONES ' <<<"$out"
    [ "$(sed -nE 's/^. ([135])( \(current\))? +([123]) .*/\1:\3/p' <<<"$out" | head -5 | xargs)" = "1:2 3:1 3:3 5:1 5:3" ]
    grep -qx 'height = 540' "$BATS_TEST_TMPDIR/summary.gp"
    texts "$BATS_TEST_TMPDIR/summary.dat" | grep -x Zones
    title "$BATS_TEST_TMPDIR/summary.svg" | grep '3 nodes with 3 zones'
}

@test "the slides show the hypervisor that holds two of three members" {
    local t=$BATS_TEST_TMPDIR plane=(--control-plane kubeadm --catalog on-prem --zones 1 --nodes 3)

    nines compare "${plane[@]}" --vary hypervisor=2,3 --precision 30% --charts "$t"
    texts "$t/summary.dat" | grep 'by hypervisor$'
    [ "$(grep -c ' fatal-place "2 hypervisors"' "$t/summary.dat")" = 1 ]
    [ "$(grep -c ' place "3 hypervisors"' "$t/summary.dat")" = 3 ]
    [ "$(grep -o ' fatal-zone "[^"]*"' "$t/topology.dat")" = ' fatal-zone "hypervisor1"' ]
    title "$t/outage.svg" | grep '^A hypervisor failure can take the API down'
    [ "$(texts "$t/outage.dat" | grep ' fails$' | sort -u)" = "hypervisor1 fails" ]
    nines trace "${plane[@]}" --domain hypervisor=2 --lose hypervisor=hypervisor1 --charts "$t/drill"
    title "$t/drill/outage.svg" | grep '^After a hypervisor failure, the API is down'
}
