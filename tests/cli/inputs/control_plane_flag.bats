#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A control plane that --control-plane names, and --zones without the other flags.
# shellcheck disable=SC2154 # helpers.bash sets out and err

load ../helpers

NINES=$(realpath "$NINES")
values=configs/designs/guide.yaml
kubeadm=configs/designs/kubeadm-3-nodes-3-zones.yaml
quick=(-j 1 --method crude --years 1)

# pasted HINT ARGUMENT...: the command is refused, and its hint works in a shell.
pasted() {
    nines "${@:2}"
    expect_code 2
    err_has "$1"
    out=$(PATH="$(dirname "$NINES"):$PATH" bash -c "${err##*for example: }")
}

@test "the flag gives the answer of the file that import prints" {
    tests/laws/control_plane_flag.py "$NINES" 1 6
}

@test "only --nodes makes a row current" {
    nines compare --control-plane K3s --replicas 1,5 --survive node --set disk=network -j 1 --years 50
    says "use 5 nodes"
    [[ $out != *current* && $out != *"3 nodes"* && $out != *Steps* && $out != *Migration* ]]
    answers 0 '[.advice.summary.rows[] | select(.current).design] == ["1 node"]' \
        compare --control-plane k3s --replicas 1,3 --nodes 1 "${quick[@]}"
}

@test "a file that omits its size still has three nodes today" {
    nines compare - --replicas 1,3 "${quick[@]}" <<<'kind: ControlPlane'
    says "3 nodes (current)"
}

@test "the defaults of --control-plane are assumptions until they are set" {
    nines run --control-plane talos "${quick[@]}"
    says "3 nodes; 3 zones; a cloud load balancer; prices for 4-vCPU nodes; failure rates for AWS"
    nines run --control-plane talos --nodes 5 --zones 1 --node-type n2-standard-8 \
        --set loadBalancer.kind=cloud "${quick[@]}"
    says "Assumptions Failure rates for GCP"
}

@test "the type gives the machines their size and price" {
    nines import --control-plane rke2 --node-type 2x8Gi=50/month
    says "capacity: {cpu: 2, memory: 8Gi} price: 50.00/month"
}

@test "no finding names a line of the flags" {
    for name in k0s vcluster; do
        nines lint --control-plane $name --zones 1
        says "<flags>"
        [[ $out != *"<flags>:"[0-9]* ]]
    done
}

@test "--zones alone spreads the assumed nodes" {
    nines run $values --zones 2 "${quick[@]}"
    says "6 nodes in 2 zones with no other workloads"
    nines run --control-plane vcluster --zones 2 "${quick[@]}"
    says "6 nodes in 2 zones with no other workloads"
}

@test "a refused control plane gets a line that works" {
    pasted "place --control-plane talos --zones 2" place --control-plane tallos --zones 2
    pasted "--control-plane kubeadm" place --control-plane k8s
    pasted "1 to 99" place --control-plane k3s --nodes 100
    pasted "own machines" place --control-plane k3s --usage 50%
    pasted "place $values --zones 2" place $values --control-plane k3s --zones 2
    pasted "place --control-plane k3s" place -f configs/hosts/one-zone.yaml --control-plane k3s
    nines compare --replicas 3,5 --zones 1
    expect_code 2
    err_has "compare --control-plane k3s"
}

@test "beside a file with machines, the hint keeps the zones and the sizes" {
    pasted "--set 'zones={a,b}'" place $kubeadm --zones 2
    says "2 zones"
    pasted "--set nodes=5" compare $kubeadm --replicas 3,5 --nodes 5 --node-type m6i.large "${quick[@]}"
    says "5 nodes (current)"
    pasted "host.whatIf.zones=2" show configs/designs/single-replica.yaml -f configs/reviews/talconfig.yaml --zones 2
}

@test "a patch without a file points to import" {
    cd "$BATS_TEST_TMPDIR"
    pasted "import --control-plane k3s --nodes 2" lint --control-plane k3s --nodes 2 --write --fail-on never
    grep -x 'nodes: 3' control-plane.yaml
    pasted "import --control-plane vcluster" lint --nodes 6 --node-type 8x32Gi --fix --fail-on never
    says "+++ b/control-plane.yaml"
}

@test "completions offer the control planes" {
    for shell in bash zsh fish; do
        nines completion $shell
        out_has "kubeadm k3s rke2 talos k0s vcluster"
    done
}

@test "a head that recommends a third zone says that the requirement needs it" {
    nines compare --control-plane rke2 --replicas 3,5 --zones 2 --survive zone "${quick[@]}"
    says "Recommendation: use 3 nodes and add a third zone."
    says "zone outage: met only with the recommended changes"
    [ "$(grep -c '^. 3 nodes ' <<<"$out")" = 1 ]
}

@test "fleet refuses a control plane on machines, and shows how to describe workers" {
    nines fleet --control-plane k3s
    expect_code 2
    err_has "for example: nines fleet --nodes"
}
