#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Files of installers, objects of real clusters, and files that nines only names.
# shellcheck disable=SC2016,SC2154 # inputs hold ${VARIABLES}; helpers.bash sets out

load ../helpers

data=tests/data/readers/installers
small=configs/designs/single-replica.yaml

# imported FILTER ARGUMENT...: the jq filter holds for what nines import writes.
imported() {
    nines import "${@:2}"
    expect_code 0
    /usr/bin/python3 -c 'import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin), sys.stdout)' \
        <<<"$out" | jq -e "$1" || { echo "$out"; return 1; }
}

# The measures of a short run.
answer() {
    "$NINES" run "$@" -j 1 --method crude --years 20 -o json | jq -e .services
}

# refused TEXT WHAT ADVICE: an input with this text is refused, with its place.
refused() {
    printf '%b\n' "$1" | file input
    nines show "$BATS_TEST_TMPDIR/input"
    expect_code 2
    grep -qE 'input:[0-9]+:[0-9]+: error' <<<"$err" || { echo "$err"; return 1; }
    err_has "$2"
    err_has "$3"
}

@test "eksctl: sizes are for all zones together, and maxSize needs an autoscaler" {
    imported '.catalog == "aws" and .kubernetes == "1.30" and (.zones | length) == 3
        and ([.nodePools[] | [.name, (.zones | length), .count, .maxCount, .capacity.memory, .spot]]
             == [["batch", 1, 1, null, "4Gi", null], ["batch-spot", 1, 2, null, "4Gi", true],
                 ["main", 1, 2, 3, "32Gi", null], ["main", 2, 1, 2, "32Gi", null]])
        and .nodePools[0].zones == ["eu-north-1c"]
        and .nodePools[0].taints == [{key: "batch", value: "yes", effect: "NoSchedule"}]' $data/eksctl.yaml
}

@test "eksctl: its defaults, and node groups in a second file" {
    for group in one two; do
        echo "{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: c, region: r-1},
               nodeGroups: [{name: $group}]}" | file $group.yaml
    done
    imported '[.nodePools[] | select(.count > 0) | [.name, .zones, .count, .capacity.cpu]]
        == [["one", ["r-1a", "r-1b"], 1, 2], ["two", ["r-1c", "r-1a"], 1, 2]]' "$BATS_TEST_TMPDIR"/{one,two}.yaml
    nines import $data/eksctl.yaml "$BATS_TEST_TMPDIR/one.yaml"
    expect_code 2
    err_has 'the nodes are given twice'
}

@test "eksctl: a group without zones uses those that the other groups name" {
    for row in 'a,c,d a c d' 'd a b d' 'c a b c'; do
        read -r named zones <<<"$row"
        file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: c, region: r-1},
            nodeGroups: [{name: any, desiredCapacity: 3}, {name: db, availabilityZones: [r-1${named//,/,r-1}]}]}"
        imported "(.zones | sort | map(.[3:]) | join(\" \")) == \"$zones\"" "$BATS_TEST_TMPDIR/eks.yaml"
    done
}

@test "a list of Nodes without any kind is read like a NodeList, and has no vCluster" {
    node() {
        echo "{metadata: {name: $1, labels: {$2}}, status: {allocatable: {cpu: 4, memory: 16Gi, pods: 110}}},"
    }
    items=$(for i in 1 2 3; do node "s$i" 'node-role.kubernetes.io/control-plane: ""'; node "w$i"; done)
    file bare.yaml <<<"{metadata: {resourceVersion: '1'}, items: [$items]}"
    file list.yaml <<<"{apiVersion: v1, kind: NodeList, items: [$items]}"
    nines fleet "$BATS_TEST_TMPDIR/list.yaml" --set host.usage=50% -v
    local listed=${out//list.yaml/bare.yaml}
    nines fleet "$BATS_TEST_TMPDIR/bare.yaml" --set host.usage=50% -v
    expect_code 0
    [ "$out" = "$listed" ]
    refute out_has "syncing stops"
}

@test "talconfig: the control plane, or the workers" {
    imported '[.distribution, .nodes, .zones, .catalog] == ["talos", 3, {east: ["192.0.2.2", "192.0.2.3"], west: ["cp1"]}, "on-prem"]
        and (.zones | keys_unsorted) == ["east", "west"]' \
        $data/talconfig.yaml
    imported '[.nodes[].name] == ["w1", "w2", "gpu", "cp1", "192.0.2.2", "192.0.2.3"]
        and .nodes[2].taints[0].key == "gpu"' \
        $data/talconfig.yaml --host
}

@test "k0sctl: roles, hosts that are removed, and no load balancer" {
    imported '[.distribution, .nodes, .loadBalancer] == ["k0s", 3, {failover: "none", node: "c1"}]' $data/k0sctl.yaml
    imported '[.nodes[] | [.name, .zone]] == [["c3", "default"], ["w1", "yard"],
        ["c1", "default"], ["c2", "default"]]' $data/k0sctl.yaml --host
    refused "$(sed 's/type: etcd/type: kine/' $data/k0sctl.yaml)" 'k0s on an external database' 'type: etcd'
}

@test "kubespray: children, ranges and variables, in YAML and INI" {
    imported '.nodes == 2 and .etcd.placement == "external" and .etcd.members == 3' $data/kubespray.yaml
    imported '[.nodes[].name] == ["w01", "w02", "w03", "m1", "m2", "e1", "e2", "e3"]
        and .nodes[0].labels == {disk: "ssd", "topology.kubernetes.io/rack": "r1"}' $data/kubespray.yaml --host
    imported '.nodes == 3 and .etcd.placement == null' $data/kubespray.ini
    imported '[.nodes[].name] == ["node4", "node5", "node1", "node2", "node3"]' $data/kubespray.ini --host
    sed 's/e\[1:3\]/m[1:3]/' $data/kubespray.yaml | file shared.yaml
    imported '.etcd.members == 3' "$BATS_TEST_TMPDIR/shared.yaml"
    tr -d '#\n' <<<"$out" | grep -q 'although it shares some'
}

@test "kubespray: a broken range of hosts is refused" {
    refused "$(sed 's/e\[1:3\]/e[1:x]/' $data/kubespray.yaml)" 'cannot tell which hosts' 'node[1:3]'
}

@test "Cluster API: the objects around a KubeadmControlPlane" {
    imported '[.nodes, .zones, .catalog, .loadBalancer.kind] == [5, ["a", "b"], "aws", "cloud"]' \
        $data/cluster-api.yaml
    imported '[.nodePools[] | [.count, .capacity.cpu]] == [[4, 16], [5, null]]' $data/cluster-api.yaml --host
}

@test "Cluster API: a variable for the replicas needs --replicas" {
    refused "$(sed 's/:=5//' $data/cluster-api.yaml)" 'replicas is the variable ${COUNT}' '--replicas 3'
    nines show "$BATS_TEST_TMPDIR/input" --replicas 7 -o json
    jq -e '.control_plane.replicas == 7' <<<"$out"
    nines compare "$BATS_TEST_TMPDIR/input" --replicas 1,3 -j 1 --method crude --years 20
    expect_code 0
}

@test "installers: two clusters are named, and --design chooses" {
    cat $data/talconfig.yaml <(echo ---) $data/k0sctl.yaml | file two.yaml
    nines show "$BATS_TEST_TMPDIR/two.yaml"
    expect_code 2
    err_has '2 designs: attic, shed'
    imported '.distribution == "k0s"' "$BATS_TEST_TMPDIR/two.yaml" --design shed
}

@test "installers: flags and own files win, and the answer says what was assumed" {
    echo '{kind: ControlPlane, nodes: 5}' | file five.yaml
    nines run -f "$BATS_TEST_TMPDIR/five.yaml" -f $data/k0sctl.yaml --set 'zones={a,b}' --catalog gcp \
        -j 1 --method crude --years 20 -o json
    expect_code 0
    jq -e '.design | (.about | contains("5 control-plane nodes in 2 zones, stacked etcd, gcp")) and
        (.note | contains("assumed, unless you set it"))' <<<"$out"
}

@test "installers: the imported file gives the answer of the original" {
    for name in talconfig.yaml k0sctl.yaml kubespray.yaml kubespray.ini cluster-api.yaml eksctl.yaml; do
        "$NINES" import $data/$name | file plane.yaml
        "$NINES" import $data/$name --host | file host.yaml
        # A machine's random numbers follow from its name, and import only counts those of etcd.
        sed 's/e\[1:3\]/a-etcd[1:3]/' $data/$name | file $name
        first=$(answer "$BATS_TEST_TMPDIR/$name")
        [ "$first" = "$(answer "$BATS_TEST_TMPDIR/plane.yaml")" ]
        first=$(answer $small -f $data/$name)
        [ "$first" = "$(answer $small -f "$BATS_TEST_TMPDIR/host.yaml")" ]
    done
}

@test "Kamaji: API servers on a store outside, also on the workers of an installer" {
    nines show $data/kamaji.yaml -o json
    jq -e '.control_plane.replicas == 3 and .control_plane.kind == "Deployment"
        and .store.type == "database.external" and .dns.replicas == 0' <<<"$out"
    nines place $data/kamaji.yaml --replicas 2 -f $data/talconfig.yaml -o json
    expect_code 0
    jq -e '[.pods[].node] | sort == ["w1", "w2"]' <<<"$out"
}

@test "real cluster: run and import see the same nodes, and call on-prem a guess" {
    imported '.catalog == "on-prem" and .zones == ["a", "b", "c"] and .kubernetes == "1.30"' $data/live-cluster.yaml
    file host.yaml <<<"$out"
    nines run -v $small -f $data/live-cluster.yaml -j 1 --method crude --years 20
    out_has 'on-prem failure rates are assumed'
    first=$(answer $small -f $data/live-cluster.yaml)
    [ "$first" = "$(answer $small -f "$BATS_TEST_TMPDIR/host.yaml")" ]
    nines trace $small -f "$BATS_TEST_TMPDIR/host.yaml" --drain paper
    expect_code 0
    sed 's/topology/failure-domain.beta/' $data/live-cluster.yaml | file old.yaml
    imported '.zones == ["a", "b", "c"]' "$BATS_TEST_TMPDIR/old.yaml"
}

@test "real cluster: the pods of the design's own vCluster are no usage" {
    imported '.nodePools[0].usage.cpu == "10%"' $data/live-cluster.yaml
    imported '.nodePools[0].usage.cpu == "35%"' $data/live-cluster.yaml --release other
    sed 's/name: web, namespace: shop/&, labels: {app: vcluster, release: dev}/' $data/live-cluster.yaml | file two.yaml
    imported '.nodePools[0].usage.cpu == "35%"' "$BATS_TEST_TMPDIR/two.yaml"
    imported '.nodePools[0].usage.cpu == "25%"' "$BATS_TEST_TMPDIR/two.yaml" --release dev
    # 3.5 CPUs are free only on scissors, or on rock without the vCluster's own pod
    for release in prod:2 other:1; do
        nines place $small -f $data/live-cluster.yaml --release "${release%:*}" -o json \
            --set controlPlane.statefulSet.resources.requests.cpu=3500m
        jq -e ".pods[0].feasible | length == ${release#*:}" <<<"$out"
    done
}

@test "import: nodes with another label or taint stay apart" {
    for n in 1 2 3 4 5 6; do
        printf -- '---\n{kind: Node, metadata: {name: n%s, labels: {serial: s%s, db: "%s"}},' $n $n $((n == 1))
        printf ' spec: {taints: [%s]}, status: {capacity: {cpu: 4, memory: 8Gi}}}\n' \
            "$([ $n != 2 ] || echo '{key: gpu, effect: NoSchedule}')"
    done | file nodes.yaml
    imported '[.nodePools[] | [.nodeNames, .labels, (.taints | length)]] == [[["n1"], {db: "1"}, 0],
        [["n2"], {db: "0"}, 1], [["n3", "n4", "n5", "n6"], {db: "0"}, 0]]' "$BATS_TEST_TMPDIR/nodes.yaml"
}

@test "other files are called by their name, with what to give" {
    refused '{apiVersion: karpenter.sh/v1, kind: NodePool}' 'Karpenter NodePool' 'kubectl get nodes,pods'
    nines show $small -f "$BATS_TEST_TMPDIR/input"
    err_has 'Unread, in'
    nines fleet $small -f "$BATS_TEST_TMPDIR/input"
    expect_code 2
    err_has 'Karpenter NodePool'
    refused '{apiVersion: kops.k8s.io/v1alpha2, kind: Cluster}' 'kOps' 'kind: ControlPlane'
    refused '{apiVersion: k0smotron.io/v1beta1, kind: Cluster}' 'k0smotron' 'kubectl get deployments,'
    refused '{apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster}' 'Cluster API' 'KubeadmControlPlane'
    refused 'resources: [a.yaml]' 'Kustomization' 'kubectl kustomize'
    refused 'releases: [{name: a}]' 'helmfile' 'helmfile template'
    refused '{apiVersion: v2, name: a, version: 1.0.0}' 'Chart.yaml' 'values.yaml'
    refused '{version: v1alpha1, machine: {type: controlplane}}' 'Talos machine' 'talconfig.yaml'
    refused '{server: "https://lb:9345", token: a, cni: cilium}' 'RKE2 node' '--control-plane rke2'
    refused 'all: {hosts: {a: }}' 'Ansible inventory' 'kube_control_plane'
    refused 'NAME   STATUS   ROLES    AGE\nn1     Ready    <none>   40d' 'table of nodes' 'get nodes,pods -A -o json'
    refused '# prod\nregion     = "eu"\nworker_count = 3' "Terraform's variables" 'terraform show -json'
    refused 'resource "a" "b" {\n  c = 1\n}' 'Terraform' 'terraform show -json | nines show -'
    refused 'controlPlane:\n  {{- if .Values.ha }}\n  a: b\n  {{- end }}' 'template with {{ }}' 'helm template'
    refused 'controlPlane:\n  a: {{ .Values.a }}' 'template with {{ }}' 'helm template'
    refused 'keys: [${KEYS}]' 'VARIABLES} in a list' 'envsubst'
    refused '{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, fargateProfiles: []}' 'Fargate' '--node-type'
}

@test "broken YAML is not taken for a template because of a string in it" {
    refused 'a: "{{ .Values.a }}"\n b: [' 'not valid YAML' 'input:2'
}

# cluster REGION GROUPS: writes the ClusterConfig eks.yaml with these managed groups.
cluster() {
    echo "{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig,
           metadata: {name: c, region: $1}, managedNodeGroups: [$2]}" | file eks.yaml
}

per_zone='[.nodePools[] | {count, zone: .zones[]}] | group_by(.zone) | map(map(.count) | add)'

@test "eksctl: small groups use all zones, and us-east-1 has two" {
    local eks=$BATS_TEST_TMPDIR/eks.yaml

    cluster eu-north-1 '{name: a, minSize: 1}, {name: b, minSize: 1}, {name: c, minSize: 4}'
    imported "$per_zone == [2, 2, 2]" "$eks"
    cluster eu-north-1 '{name: a, minSize: 3, instancesDistribution:
        {onDemandBaseCapacity: 1, onDemandPercentageAboveBaseCapacity: 0}}'
    imported "$per_zone == [1, 1, 1]" "$eks"
    cluster us-east-1 '{name: a, minSize: 4}'
    imported "$per_zone == [2, 2]" "$eks"
}

@test "eksctl: the capacity type of managed groups, and a share of nodes in an update" {
    cluster eu-north-1 '{name: a, minSize: 9, updateConfig: {maxUnavailablePercentage: 33}},
        {name: b, spot: true}'
    imported '.drain.concurrency == 3 and
        [.nodePools[] | select(.count > 0) | .labels["eks.amazonaws.com/capacityType"]] == ["ON_DEMAND", "SPOT"]' \
        "$BATS_TEST_TMPDIR/eks.yaml"
}

@test "kubespray: its timers of etcd, and the address of one node" {
    imported '.etcd.heartbeat == "250ms" and .etcd.electionTimeout == "5s"
        and .loadBalancer == {failover: "none", node: "node1"}' $data/kubespray.ini
}

@test "installers: a variable has its default, and the note names it" {
    file eks.yaml <<'EOF'
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: demo, region: '${REGION:-us-east-1}'}
managedNodeGroups: [{name: all, desiredCapacity: '${COUNT:=4}'}]
EOF
    imported '.zones == ["us-east-1a", "us-east-1b"] and .nodePools[0].count == 2' "$BATS_TEST_TMPDIR/eks.yaml"
    out_has "REGION, COUNT"
}

@test "Cluster API: the load balancer of a provider" {
    file capi.yaml <<'EOF'
{apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, metadata: {name: x},
 spec: {controlPlaneRef: {name: x}, infrastructureRef: {kind: HetznerCluster, name: x}}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: HetznerCluster, metadata: {name: x},
 spec: {controlPlaneLoadBalancer: {enabled: '${BALANCED:-true}'}}}
---
{apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, metadata: {name: x}, spec: {replicas: 3}}
EOF
    imported '.loadBalancer.kind == "cloud"' "$BATS_TEST_TMPDIR/capi.yaml"
    sed -i 's/:-true/:-false/' "$BATS_TEST_TMPDIR/capi.yaml"
    imported '.loadBalancer.kind == "unknown"' "$BATS_TEST_TMPDIR/capi.yaml"
}

@test "k0sctl: flags in any spelling, also those of the kubelet" {
    file k0s.yaml <<EOF
apiVersion: k0sctl.k0sproject.io/v1beta1
kind: Cluster
spec:
  hosts:
    - {role: controller, hostname: a, installFlags: [--enable-worker, --no-taints]}
    - {role: controller, hostname: b, installFlags: [--no-taints]}
    - {role: worker, hostname: c, installFlags: [--labels, topology.kubernetes.io/zone=north]}
    - role: worker
      hostname: d
      installFlags:
        - --kubelet-extra-args="--max-pods 9 --node-labels=topology.kubernetes.io/zone=south"
EOF
    imported '[.nodes[] | [.name, .zone]] == [["a", "default"], ["c", "north"], ["d", "south"], ["b", "default"]]' \
        "$BATS_TEST_TMPDIR/k0s.yaml" --host
    imported '[.nodes[].capacity.pods] == [null, null, 9, null]' "$BATS_TEST_TMPDIR/k0s.yaml" --host
}

@test "talconfig: inline patches give taints, and patch files are named" {
    file talos.yaml <<EOF
clusterName: c
talosVersion: v1.10.0
patches: ["@./global.yaml"]
nodes:
  - {hostname: a, ipAddress: 192.0.2.1}
  - hostname: b
    ipAddress: 192.0.2.2
    patches:
      - |-
        - op: add
          path: /machine/kubelet/extraConfig/registerWithTaints/-
          value: {key: backup, effect: NoSchedule}
EOF
    imported '[.nodes[].taints[0].key] == [null, "backup"]' "$BATS_TEST_TMPDIR/talos.yaml" --host
    tr -d '#\n' <<<"$out" | grep -q "not simulated: a patch in a file"
}

# workers KIND SPEC: writes capi.yaml, with 3 workers from this object of a provider.
workers() {
    file capi.yaml <<EOF
{apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, metadata: {name: c}, spec: {replicas: "\${N}"}}
---
{apiVersion: cluster.x-k8s.io/v1beta1, kind: MachinePool, metadata: {name: w},
 spec: {replicas: 3, template: {spec: {infrastructureRef: {kind: $1, name: w}}}}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: $1, metadata: {name: w}, spec: $2}
EOF
}

@test "Cluster API: zones, sizes and systems come from the objects of the provider" {
    local capi=$BATS_TEST_TMPDIR/capi.yaml size='.nodePools[0].capacity | [.cpu, .memory]'

    workers AWSMachinePool '{availabilityZones: [x, y, z], awsLaunchTemplate: {instanceType: r6i.xlarge}}'
    imported "($per_zone) == [1, 1, 1] and ($size) == [4, \"32Gi\"]" "$capi" --host
    workers GCPMachineTemplate '{template: {spec: {instanceType: n2-highcpu-16}}}'
    imported "($size) == [16, \"16Gi\"]" "$capi" --host
    workers AzureMachinePool '{template: {vmSize: Standard_E2ds_v5, osDisk: {osType: Windows}}}'
    imported "($size) == [2, \"16Gi\"] and .nodePools[0].labels[\"kubernetes.io/os\"] == \"windows\"" \
        "$capi" --host
    nines show "$capi" --replicas 5
    out_has "nodes: 5"
}

@test "Cluster API: a machine's disk is read, and what else changes its node is named" {
    local capi=$BATS_TEST_TMPDIR/capi.yaml disk='.nodePools[0].capacity["ephemeral-storage"]'

    workers AWSMachinePool '{awsLaunchTemplate: {instanceType: r6i.xlarge, rootVolume: {size: 37}}}'
    imported "$disk == \"37Gi\"" "$capi" --host
    workers AzureMachineTemplate '{template: {spec: {osDisk: {diskSizeGB: 128}, failureDomain: "2"}}}'
    imported "$disk == \"128Gi\"" "$capi" --host
    tr -d '#\n' <<<"$out" | grep -q "not simulated: *failureDomain"
    workers AWSMachineTemplate '{template: {spec: {instanceType: r6i.xlarge, subnet: {id: s}}}}'
    imported "$disk == null" "$capi" --host
    tr -d '#\n' <<<"$out" | grep -q "not simulated: *subnet.id"
}

# named FILE PATH...: as a host, the file has exactly these fields that are not simulated.
named() {
    nines show "$small" -f "$BATS_TEST_TMPDIR/$1" -o json
    expect_code 0
    diff <(jq -r '.not_simulated[].field' <<<"$out" | xargs) <(echo "${*:2}")
}

@test "Cluster API: fields that change a machine are named, and their neighbours are not" {
    local at=spec.template.spec

    workers AWSMachinePool '{suspendProcesses: {all: true}, awsLaunchTemplate: {enclaveOptions: {enabled: true}}}'
    named capi.yaml spec.awsLaunchTemplate.enclaveOptions.enabled spec.suspendProcesses
    workers AWSMachineTemplate '{template: {spec: {hostID: h-1, cpuOptions: {confidentialCompute: Disabled}}}}'
    named capi.yaml $at.hostID
    workers VSphereMachineTemplate '{template: {spec: {className: best-effort-large}}}'
    named capi.yaml $at.className
    workers GCPMachineTemplate '{template: {spec: {subnet: workers}}}'
    named capi.yaml
    sed -i 's/infrastructureRef/deletion: {nodeDeletionTimeoutSeconds: 0, nodeDrainTimeoutSeconds: 9}, &/' \
        "$BATS_TEST_TMPDIR/capi.yaml"
    named capi.yaml $at.deletion.nodeDrainTimeoutSeconds
}

@test "Cluster API: servers without their taint are named" {
    workers GCPMachineTemplate '{}'
    sed -i '1s/replicas/kubeadmConfigSpec: {joinConfiguration: {nodeRegistration: {taints: []}}}, &/' \
        "$BATS_TEST_TMPDIR/capi.yaml"
    named capi.yaml spec.kubeadmConfigSpec.joinConfiguration.nodeRegistration.taints
}

@test "installers: a missing profile, a template and Talos's documents are named" {
    file k0s.yaml <<'EOF'
apiVersion: k0sctl.k0sproject.io/v1beta1
kind: Cluster
spec:
  hosts:
    - {role: controller}
    - {role: worker, installFlags: [--profile, small]}
    - {role: worker, installFlags: [--profile=default]}
  k0s: {config: {spec: {metricsServer: {enabled: true}}}}
EOF
    named k0s.yaml 'spec.hosts[1].installFlags.profile'
    file hosts.yaml <<<'all: {vars: {system_memory_reserved: "{{ size }}"}, children: {kube_node: {hosts: {w: {}}}}}'
    named hosts.yaml vars.systemReserved
    file talos.yaml <<'EOF'
clusterName: shop
talosVersion: v1.14.0
nodes: [{hostname: a, ipAddress: 192.0.2.1}]
patches:
  - "{kind: KubeNodeConfig, labels: {team: red}, taints: {gpu: NoSchedule}, registerWithFQDN: true}"
  - "{kind: KubeletConfig, config: {podsPerCore: 5, serverTLSBootstrap: true}}"
EOF
    named talos.yaml 'patches[0].labels' 'patches[0].taints' 'patches[1].config.podsPerCore'
}

@test "Cluster API: an AWSMachinePool keeps the limits of its group" {
    workers AWSMachinePool '{minSize: 2, maxSize: 7, awsLaunchTemplate: {instanceType: r6i.xlarge}}'
    imported '.nodePools[0].labels | .["nines/min-size"] == "2" and .["nines/max-size"] == "7"' \
        "$BATS_TEST_TMPDIR/capi.yaml" --host
}

# azure DOMAINS: writes azure.yaml, a control plane of three with these spec.failureDomains.
azure() {
    file azure.yaml <<EOF
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureCluster, metadata: {name: c},
 spec: {location: westeurope, failureDomains: $1}}
---
{apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, metadata: {name: c},
 spec: {replicas: 3, machineTemplate: {infrastructureRef: {kind: AzureMachineTemplate, name: c}}}}
EOF
}

@test "Cluster API: Azure's failure domains only close zones of the region" {
    local capi=$BATS_TEST_TMPDIR/azure.yaml

    azure '{"3": {controlPlane: false}}'
    imported '.zones == ["1", "2"]' "$capi"
    nines run "$capi" --survive zone -j 1 --method crude --years 1
    expect_code 3
    azure '{"1": {controlPlane: true}}'
    imported '.zones == ["1", "2", "3"]' "$capi"
    azure '{"1": {}, "2": {controlPlane: false}, "3": {controlPlane: false}}'
    refused "$(cat "$capi")" 'all zones are closed' 'controlPlane: true'
}

@test "eksctl: the disk is volumeSize, or 80 GiB unless a launch template sets it" {
    cluster eu-north-1 '{name: a, minSize: 3, volumeSize: 23}, {name: b, minSize: 3},
        {name: c, minSize: 3, launchTemplate: {id: lt-1}}, {name: d, minSize: 3, volumeSize: "${GB:-31}"}'
    imported '[.nodePools[].capacity["ephemeral-storage"]] == ["23Gi", "80Gi", null, "31Gi"]' \
        "$BATS_TEST_TMPDIR/eks.yaml"
    cluster eu-north-1 '{name: a, volumeSize: 20GB}'
    refused "$(cat "$BATS_TEST_TMPDIR/eks.yaml")" volumeSize "a whole number"
}

@test "eksctl: a field that may change the nodes is named, also an unknown one" {
    for field in 'volumeCount: 2' 'efaEnabled: true' 'instanceSelector: {gpus: 1}' \
        'kubeletExtraConfig: {podsPerCore: 5}' \
        'bottlerocket: {settings: {kubernetes: {node-labels: {a: b}}}}' 'preBootstrapCommands: [true]'; do
        cluster eu-north-1 "{name: a, $field}"
        nines import "$BATS_TEST_TMPDIR/eks.yaml"
        tr -d '#\n' <<<"$out" | grep -q "not *simulated"
    done
    cluster eu-north-1 '{name: a, volumeType: gp3, efaEnabled: false, bottlerocket: {settings: {motd: hi}}}'
    nines import "$BATS_TEST_TMPDIR/eks.yaml"
    [[ $out != *simulated* ]]
}

# With a quota, the chart's LimitRange gives each container 3Gi. A disk of 20 GiB holds six.
@test "eksctl: small disks limit the tenants, and the pods of their workloads" {
    local ask=(fleet "$BATS_TEST_TMPDIR/values.yaml" -f "$BATS_TEST_TMPDIR/eks.yaml" -j 1 --method crude --years 0.1 -o json)

    file values.yaml <<<'{policies: {resourceQuota: {enabled: true}}, controlPlane: {statefulSet:
        {resources: {requests: {ephemeral-storage: 3Gi}}}}}'
    cluster eu-north-1 '{name: a, instanceType: m6i.4xlarge, minSize: 3, volumeSize: 20}'
    nines "${ask[@]}" --tenants 12
    expect_code 3
    jq -e '.sizes[0].placed == 9' <<<"$out" # a control plane and CoreDNS each
    nines "${ask[@]}" --tenants 12 --workload cpu=1,pods=4
    jq -e '.sizes[0] | .placed == 3 and .capacity.fit.nodes == 12
        and .capacity.fit.short_of == "ephemeral storage"' <<<"$out"
}

@test "Kamaji: Recreate stops the API in a roll-out, and the default does not" {
    local tenant='apiVersion: kamaji.clastix.io/v1alpha1, kind: TenantControlPlane, metadata: {name: t}'

    nines trace <(echo "{$tenant, spec: {controlPlane: {deployment: {strategy: {type: Recreate}}}}}") \
        --do rollout -o json
    local recreated=$out
    nines trace <(echo "{$tenant, spec: {}}") --do rollout -o json
    jq -e -s 'map([.outages[] | select(.service == "api-read") | .duration_s] | add // 0)
        | .[0] > 5 and .[1] < 2' <<<"$recreated$out"
}

@test "Linux pods stay off Windows nodes" {
    cluster eu-north-1 '{name: tux, minSize: 2},
        {name: win, minSize: 4, amiFamily: WindowsServer2022CoreContainer}'
    nines place $small -f "$BATS_TEST_TMPDIR/eks.yaml"
    out_has "2 of 6"
    out_has "the scheduler may put Linux pods on Windows"
}

@test "a file of comments beside an installer's file is no vCluster" {
    echo "# later" | file blank.yaml
    imported '.kind == "ControlPlane"' $data/kubespray.ini "$BATS_TEST_TMPDIR/blank.yaml"
}

@test "a virtual address that only one of three nodes has does not move" {
    cluster() {
        file talconfig.yaml <<END
clusterName: lab
endpoint: https://10.0.0.9:6443
nodes:
  - {hostname: a, ipAddress: 10.0.0.1, controlPlane: true, networkInterfaces: [{interface: eth0, vip: {ip: 10.0.0.9}}]}
  - {hostname: b, ipAddress: 10.0.0.2, controlPlane: true$1}
  - {hostname: c, ipAddress: 10.0.0.3, controlPlane: true$1}
END
    }
    cluster ''
    nines run "$BATS_TEST_TMPDIR/talconfig.yaml" --survive node --years 1 --method crude
    expect_code 3
    cluster ', networkInterfaces: [{interface: eth0, vip: {ip: 10.0.0.9}}]'
    nines run "$BATS_TEST_TMPDIR/talconfig.yaml" --survive node --years 1 --method crude
    expect_code 0
}

@test "kubespray: the machines of an external etcd keep their names" {
    local nodes='[.pods[] | select(.pod | contains("/etcd")) | .node] | sort'

    printf '%s\n' '[kube_control_plane]' m1 m2 m3 '[etcd]' etcd1 etcd2 etcd3 | file own.ini
    printf '%s\n' '[kube_control_plane]' m1 m2 m3 '[etcd]' m1 etcd1 etcd2 | file shared.ini
    for zones in '{a}' '{a,b,c}'; do
        answers 0 "$nodes"' == ["etcd1", "etcd2", "etcd3"]' place "$BATS_TEST_TMPDIR/own.ini" --set "zones=$zones"
        answers 0 "$nodes"' == ["etcd1", "etcd2", "m1"]' place "$BATS_TEST_TMPDIR/shared.ini" --set "zones=$zones"
    done
}
