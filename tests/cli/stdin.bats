#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Designs on standard input and on pipes: read once, shown in messages, used for several
# designs.

nines() { "${NINES:-build/nines}" "$@"; }

@test "a fault on standard input is shown with its line" {
    run bash -c 'printf "controlPlane:\n  statefulset: {}\n" |
                 "${NINES:-build/nines}" run -f - 2>&1'
    [ "$status" -eq 2 ]
    [[ "$output" == *"<stdin>:2:3: error: unknown key \"statefulset\""* ]]
    [[ "$output" == *"2 |   statefulset: {}"* ]]
    [[ "$output" == *"did you mean \"statefulSet\""* ]]
}

@test "several designs are made of one standard input" {
    run bash -c '"${NINES:-build/nines}" compare -f - --replicas 1,3 --years 2 --method crude \
                 --fail-on never --progress none -o json \
                 < configs/designs/guide-corrected.yaml 2>/dev/null |
                 jq -r ".. | .name? // empty" | sort -u'
    [ "$status" -eq 0 ]
    [[ "$output" == *"3 replicas"* ]]
}

@test "Node objects of kubectl and values may come from different pipes" {
    run bash -c 'printf "%s" "{\"kind\": \"List\", \"items\": [{\"kind\": \"Node\",
                 \"metadata\": {\"name\": \"n1\", \"labels\":
                 {\"kubernetes.io/hostname\": \"n1\"}}, \"status\": {\"allocatable\":
                 {\"cpu\": \"8\", \"memory\": \"32Gi\", \"pods\": \"110\",
                 \"ephemeral-storage\": \"100Gi\"}}}]}" |
                 "${NINES:-build/nines}" run -f configs/designs/single-replica.yaml -f - \
                 -v --years 2 --progress none --fail-on never 2>&1'
    [ "$status" -eq 0 ]
    [[ "$output" == *"1 zone, 1 node"* ]]
}

@test "a pipe gives the answer of the file behind it" {
    three=configs/designs/guide-complete.yaml
    zone=configs/hosts/one-zone.yaml
    diff <(nines show -f <(cat $three)) <(nines show -f $three)
    system=tests/data/systems/stress.json
    diff <(nines run --method exact -f <(cat $system)) <(nines run --method exact -f $system)
    diff <(nines place -f $three -f <(cat $zone)) <(nines place -f $three -f $zone)
}

@test "a pipe is the host of every design of a comparison" {
    run bash -c '"${NINES:-build/nines}" compare configs/designs/guide-corrected.yaml \
                 -f <(cat configs/hosts/one-zone.yaml) --replicas 1,3 --years 2 --method crude \
                 --fail-on never --progress none -o json | grep -c "1 zone, "'
    [ "$output" -eq 2 ]
}

@test "a named pipe is opened once" {
    mkfifo "$BATS_TEST_TMPDIR/pipe"
    cat configs/designs/guide-corrected.yaml >"$BATS_TEST_TMPDIR/pipe" &
    timeout 10 "${NINES:-build/nines}" show -f "$BATS_TEST_TMPDIR/pipe"
}

@test "one path may be given twice" {
    diff <(nines show -f configs/designs/guide-corrected.yaml \
                      -f configs/designs/guide-corrected.yaml) \
         <(nines show -f configs/designs/guide-corrected.yaml)
}

@test "standard input is not copied to the disk" {
    run bash -c 'ulimit -f 8; { yes "# comment" | head -n 20000; echo "{}"; } |
                 "${NINES:-build/nines}" show -f - --defaults 2>&1 | head -n 1'
    [ "$output" = "sync:" ]
}
