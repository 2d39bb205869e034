#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# What lets a deck stand without its author: the subject, the caveats, and the slide basis.

load ../helpers

setup() {
    t=$BATS_TEST_TMPDIR
    quick=(--years 2 --method biased -j1 --charts "$t")
    cluster=(--nodes 6 --node-type m5.xlarge --requests 'cpu=7.5,memory=20Gi')
}

# slide NAME: the text of a slide, on one line.
slide() {
    pdftotext -raw "$t/$1.pdf" - | tr -s '\n\f' ' '
}

@test "the command of a random deck repeats its screen, whose caveats the deck has" {
    tests/laws/deck_alone.py "$NINES" 3 5
    tests/laws/deck_alone.py "$NINES" 7 7
}

@test "a what-if names its distribution and its tiebreak" {
    nines compare --control-plane rke2 --nodes 3 --zones 1 --catalog homelab \
        --vary loadBalancer.failover=60s,5s "${quick[@]}" --method crude
    slide summary | grep '^RKE2 control plane with stacked etcd .* the API pauses for .* instead of '
    refute grep 'zone outage' <(slide summary)
    slide basis | grep -F 'Subject RKE2 control plane with stacked etcd, simulated on 3 nodes in 1 zone.'
}

@test "a switch that only a requirement asks for does not recite the rule of the choice" {
    nines compare --control-plane k0s --nodes 3 --replicas 3,5 --survive zone,drain "${quick[@]}"
    slide changes | grep '5 nodes in 3 zones To tolerate a node failure during a drain'
    refute grep cheapest <(slide changes)
    slide causes | grep -F 'do not prevent failed changes: use staged rollouts, and test changes first.'
}

@test "a deck without changes has the Option on its last slide" {
    nines compare --control-plane k3s --nodes 3 --replicas 3,5 --zones 1 --catalog on-prem "${quick[@]}" --method crude
    [ ! -e "$t/changes.pdf" ]
    slide basis | grep 'Option With 5 nodes.* would stay up if a node fails during a drain'
}

@test "a run that is too short to try a fix has that fix as its title" {
    nines run configs/designs/guide.yaml --service dns --years 1 --method crude --charts "$t"
    slide summary | grep -F "Relax the control plane's PDB"
    slide basis | grep -F 'Time in this state: DNS down.'
}

@test "the command of a report keeps its amounts, and no path of its output" {
    nines report "${cluster[@]}" -qj1 --out="$t/r.html" --charts="$t"
    slide basis | tr -d '\134' | tr -s ' ' | grep -F "To reproduce nines report ${cluster[*]} -O report.html (nines"
    grep -qF 'cpu=7.5,memory=20Gi' "$t/r.html"
}

@test "a long argument can be pasted from the slide, and too many are marked as cut" {
    local long many=()

    for long in "$(printf 'name-%.0s' {1..44})" "$(printf "it's-%.0s" {1..30})"; do
        cp configs/hosts/three-zones.yaml "$t/$long.yaml"
        nines fleet "$t/$long.yaml" --usage 30% --charts "$t"
        pasted=$(pdftotext -raw "$t/basis.pdf" - |
            sed -n '/^(nines /q; /^To reproduce/,$ { s/^To reproduce *//; s/^nines /echo /; p; }')
        [ "$(sh -c "$pasted")" = "fleet $t/$long.yaml --usage 30%" ]
    done
    for margin in {1..40}; do
        many+=(--set "host.margin=$margin%")
    done
    nines fleet "${cluster[@]}" "${many[@]}" --charts "$t"
    slide slides | grep '… (nines .* the command is truncated)'
    /usr/bin/python3 tests/cli/chart_texts.py "$t/slides.pdf"
}

@test "the first slide says why a cheaper store loses" {
    nines compare configs/designs/guide-corrected.yaml --vary store=etcd.embedded,etcd.deploy "${quick[@]}"
    slide summary | grep -F 'Choosing embedded etcd would cost less, but requires a licence.'
}
