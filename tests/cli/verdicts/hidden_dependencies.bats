#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A gateway, a load balancer or a datastore that all replicas share gives no pass.
# shellcheck disable=SC2154 # helpers.bash sets code and out

load ../helpers
load ../small_designs

tenant=configs/designs/guide-corrected.yaml

# unread EXPECTED FILE...: the keys of the unread entries, joined by blanks.
unread() {
    nines show "${@:2}" -o json
    expect_code 0
    found=$(command jq -r '[.account[] | select(.state == "unread") | .name] | unique | join(" ")' <<<"$out")
    [[ $found == *"$1" && ( -n $1 || -z $found ) ]] || { echo "unread: $found; expected: $1"; return 1; }
}

# state RESOURCES: writes state.json. r(TYPE; VALUES) is a resource.
state() {
    command jq -n "def r(\$type; \$values): {\$type, \$values, name: \"x\", address: (\$type + \".x\")};
        {format_version: \"1.0\", values: {root_module: {resources: [$1]}}}" >"$t/state.json"
}

# eks VPC_CONFIG ROUTE [RESOURCES]: nodes in three zones. In ROUTE, "." is the subnet's zone.
eks() {
    state "r(\"aws_eks_cluster\"; {name: \"c\", vpc_config: [{$1}]}),
        r(\"aws_eks_node_group\"; {instance_types: [\"m6i.xlarge\"], subnet_ids: [\"a\", \"b\", \"c\"],
            scaling_config: [{desired_size: 9}]}),
        ((\"a\", \"b\", \"c\") | r(\"aws_subnet\"; {id: ., availability_zone: .}),
            r(\"aws_nat_gateway\"; {id: ., subnet_id: .}),
            r(\"aws_route_table_association\"; {subnet_id: ., route_table_id: .}),
            r(\"aws_route_table\"; {id: ., route: [{cidr_block: \"0.0.0.0/0\"} + {$2}]})) ${3:+, $3}"
}

@test "Terraform: nodes that reach a public endpoint through one NAT gateway fail with its zone" {
    local public='endpoint_public_access: true, endpoint_private_access: false'

    eks "$public" 'nat_gateway_id: "b"'
    ends 3 $tenant -f "$t/state.json" --survive zone
    nines import "$t/state.json"
    grep -q 'singleNatGateway: true' <<<"$out"
    [[ $out == *$'\nzones:\n  - b\n'* ]]
    nines fleet "$t/state.json" --usage 10%
    says 'one NAT gateway'
    eks "$public" 'cidr_block: "10.0.0.0/8"' '(("a", "b", "c") |
        r("aws_route"; {route_table_id: ., destination_cidr_block: "0.0.0.0/0", nat_gateway_id: "a"}))'
    ends 3 $tenant -f "$t/state.json" --survive zone
    eks 'endpoint_private_access: true' 'nat_gateway_id: "b"'
    ends 0 $tenant -f "$t/state.json" --survive zone
    for route in 'nat_gateway_id: .' 'gateway_id: "igw-1"' 'nat_gateway_id: "r"'; do
        eks "$public" "$route" 'r("aws_nat_gateway"; {id: "r", availability_mode: "regional"})'
        unread '' -f "$t/state.json"
        nines import "$t/state.json"
        refute grep -q singleNatGateway <<<"$out"
    done
    for route in 'transit_gateway_id: "t"' 'nat_gateway_id: (if . == "c" then "a" else . end)' \
        'cidr_block: "10.0.0.0/8"'; do
        eks "$public" "$route"
        unread .vpc_config -f "$t/state.json"
    done
    ends 4 $tenant -f "$t/state.json" --survive zone
    ends 0 $tenant -f "$t/state.json" --survive zone --set harmless=aws_eks_cluster.x.vpc_config
}

@test "eksctl: the routes of the user's own VPC are unread without a private endpoint" {
    for row in '.vpc|' '|clusterEndpoints: {privateAccess: true}'; do
        file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: a},
            vpc: {id: v, ${row#*|}}, managedNodeGroups: [{name: a, privateNetworking: true}]}"
        unread "${row%|*}" -f "$t/eks.yaml"
    done
}

@test "Terraform: what ties nodes or the API to one place is unread, and its default is not" {
    while IFS='|' read -r form key values; do
        case $form in
        template) state "r(\"aws_launch_template\"; {id: \"t\", $values}), r(\"aws_eks_node_group\";
            {launch_template: [{id: \"t\"}], subnet_ids: [\"a\"], scaling_config: [{desired_size: 1}]})" ;;
        gke) state "r(\"google_container_cluster\"; {location: \"r-west1\", initial_node_count: 1} + {$values})" ;;
        eks) eks 'endpoint_private_access: true' 'nat_gateway_id: .'
            command jq ".values.root_module.resources[0].values += {$values}" "$t/state.json" | file more.json
            mv "$t/more.json" "$t/state.json" ;;
        pool) state "r(\"google_container_node_pool\"; {location: \"r-west1\", node_count: 1, $values})" ;;
        aks) state "r(\"azurerm_kubernetes_cluster\"; {default_node_pool: [{node_count: 1}]} + {$values})" ;;
        esac
        unread "$key" -f "$t/state.json"
    done <<'ROWS'
template||placement: [{tenancy: "default", partition_number: 0, host_id: ""}], network_interfaces: [{device_index: 0}], latest_version: 1
template||capacity_reservation_specification: [{capacity_reservation_preference: "open"}]
template|.host_id|placement: [{host_id: "h"}]
template|.tenancy|placement: [{tenancy: "host"}]
template|.capacity_reservation_target|capacity_reservation_specification: [{capacity_reservation_target: [{capacity_reservation_id: "c"}]}]
template|.subnet_id|network_interfaces: [{subnet_id: "a"}]
eks||role_arn: "r", identity: [{oidc: [{issuer: "i"}]}], kubernetes_network_config: [{service_ipv4_cidr: "c"}]
eks||new_text: "", new_switch: false, new_block: [], new_map: {}, new_value: null
eks|.new_block|new_block: [{zone: "a"}]
eks||kube_scheduler_config: [{node_resources_fit: [{scoring_strategy: [{type: "LeastAllocated"}]}]}]
eks|.type|kube_scheduler_config: [{node_resources_fit: [{scoring_strategy: [{type: "MostAllocated"}]}]}]
gke||master_auth: [{client_key: "k"}], cluster_autoscaling: [{enabled: false, autoscaling_profile: "BALANCED"}]
gke|.autoscaling_profile|cluster_autoscaling: [{autoscaling_profile: "OPTIMIZE_UTILIZATION"}]
gke|.new_switch|new_switch: true
aks||kube_config_raw: "k", sku_tier: "Standard", bootstrap_profile: [{artifact_source: "Direct"}]
aks|.new_text|new_text: "a"
gke||location: "r-west1-b"
gke|.location|location: "r-west1-b", node_locations: ["r-west1-c"]
gke||node_config: [{reservation_affinity: [{consume_reservation_type: "NO_RESERVATION"}]}]
gke|.consume_reservation_type|node_config: [{reservation_affinity: [{consume_reservation_type: "SPECIFIC_RESERVATION"}]}]
pool||autoscaling: [{max_node_count: 2, location_policy: "BALANCED"}]
pool|.location_policy|autoscaling: [{max_node_count: 2, location_policy: "ANY"}]
aks||network_profile: [{outbound_type: "loadBalancer"}]
aks|.outbound_type|network_profile: [{outbound_type: "managedNATGateway"}]
aks||network_profile: [{outbound_type: "userDefinedRouting"}], private_cluster_enabled: true
aks|.http_proxy_config|http_proxy_config: [{https_proxy: "p"}]
aks||default_node_pool: [{node_count: 1, upgrade_settings: [{max_surge: "10%", drain_timeout_in_minutes: 0}]}]
aks|.max_surge|default_node_pool: [{node_count: 1, upgrade_settings: [{max_surge: "50%"}]}]
aks|.capacity_reservation_group_id|default_node_pool: [{node_count: 1, capacity_reservation_group_id: "g"}]
ROWS
}

@test "Terraform: no answer has the value of a cluster's unknown field" {
    state 'r("azurerm_kubernetes_cluster"; {new_password: "hunter2",
        default_node_pool: [{node_count: 9, zones: ["1", "2", "3"]}]})'
    for format in table json; do
        ends 4 $tenant -f "$t/state.json" --survive zone -v -o $format
        [[ $out == *new_password* && $out$err != *hunter2* ]]
    done
}

@test "Karpenter: a reservation, a tag that may select one zone, or a gap in the budgets is unread" {
    while IFS='|' read -r key spec budgets; do
        file pool.yaml <<<"{apiVersion: karpenter.sh/v1, kind: NodePool, metadata: {name: a},
            spec: {disruption: {budgets: [$budgets]}, template: {spec: {nodeClassRef: {kind: EC2NodeClass, name: a}}}}}
--- {apiVersion: karpenter.k8s.aws/v1, kind: EC2NodeClass, metadata: {name: a}, spec: {$spec}}"
        unread "$key" configs/applications/web.yaml -f "$t/pool.yaml" --set harmless=NodePool/a.status
    done <<'ROWS'
|subnetSelectorTerms: [{tags: {karpenter.sh/discovery: c, kubernetes.io/role/internal-elb: "1"}}]
.tags.az|subnetSelectorTerms: [{tags: {karpenter.sh/discovery: c, az: a}}]
.capacityReservationSelectorTerms|capacityReservationSelectorTerms: [{id: c}]
||{nodes: 10%}, {nodes: "0", schedule: "@daily", duration: 8h}
.budgets||{nodes: "0", schedule: "@daily", duration: 8h}
.budgets||{nodes: "1", reasons: [Drifted]}
ROWS
}

# kops API SUBNET_KEYS [SERVER_KEYS]: three zones. In SUBNET_KEYS, "@" is the zone.
kops() {
    local z subnets='' members=''
    for z in a b c; do
        subnets+="{name: $z, zone: $z, type: Private, ${2//@/$z}}, {name: u$z, zone: $z, type: Utility}, "
        members+="{instanceGroup: $z}, "
        echo "--- {apiVersion: kops.k8s.io/v1alpha2, kind: InstanceGroup, metadata: {name: $z},
            spec: {role: Master, subnets: [$z], ${3:-}}}"
    done >"$t/kops.yaml"
    echo "--- {apiVersion: kops.k8s.io/v1alpha2, kind: InstanceGroup, metadata: {name: work},
            spec: {role: Node, machineType: m6i.xlarge, minSize: 9, subnets: [a, b, c]}}
--- {apiVersion: kops.k8s.io/v1alpha2, kind: Cluster, metadata: {name: k}, spec: {cloudProvider: aws,
    api: {$1}, subnets: [$subnets], etcdClusters: [{name: main, etcdMembers: [$members]}]}}" >>"$t/kops.yaml"
}

@test "kOps: a load balancer or an egress that not every zone has gives no pass" {
    while IFS='|' read -r key balancer subnet server; do
        kops "loadBalancer: {class: Network, $balancer}" "$subnet" "$server"
        unread "$key" "$t/kops.yaml"
    done <<'ROWS'
|type: Public, useForInternalApi: true, subnets: [{name: ua}, {name: ub}, {name: uc}]|egress: nat-@|minSize: 1
.subnets|type: Public, subnets: [{name: ua}, {name: ub}]
.egress|type: Public|egress: External
.id|type: Public, useForInternalApi: true|id: subnet-@
|type: Internal, useForInternalApi: true|id: subnet-@
|type: Public|id: subnet-@
.tenancy|type: Public||tenancy: host
.minSize|type: Public||minSize: 0
ROWS
    kops 'loadBalancer: {type: Public}' ''
    ends 0 "$t/kops.yaml" --survive zone
    kops 'loadBalancer: {type: Public, subnets: [{name: ua}]}' ''
    ends 4 "$t/kops.yaml" --survive zone
    kops 'loadBalancer: {type: Public}' 'egress: nat-1'
    ends 4 $tenant -f "$t/kops.yaml" --survive zone
}

@test "kOps: a kubelet's taints, or a node that starts cordoned, are unread" {
    while IFS='|' read -r key kubelet; do
        for place in 'role: Node,' 'cloudProvider: aws,'; do
            kops 'loadBalancer: {type: Public}' ''
            sed -i "s/$place/& kubelet: {$kubelet},/" "$t/kops.yaml"
            unread "$key" $tenant -f "$t/kops.yaml"
        done
    done <<'ROWS'
|registerSchedulable: true, topologyManagerPolicy: best-effort, nodeLeaseDurationSeconds: 40
.registerSchedulable|registerSchedulable: false
.taints|taints: ['a=b:NoSchedule']
.topologyManagerPolicy|topologyManagerPolicy: single-numa-node
.nodeLeaseDurationSeconds|nodeLeaseDurationSeconds: 120
ROWS
}

@test "Cluster API: a reservation, a dedicated host or a list of subnets is unread" {
    while IFS='|' read -r key kind spec; do
        file capi.yaml <<<"{apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane,
            metadata: {name: c}, spec: {replicas: 3}}
--- {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachinePool, metadata: {name: w},
            spec: {replicas: 9, template: {spec: {infrastructureRef: {kind: $kind, name: w}}}}}
--- {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: $kind, metadata: {name: w}, spec: {$spec}}"
        unread "$key" $tenant -f "$t/capi.yaml"
    done <<'ROWS'
|AWSMachineTemplate|template: {spec: {tenancy: default, sshKeyName: a}}
.tenancy|AWSMachineTemplate|template: {spec: {tenancy: host}}
.capacityReservationId|AWSMachineTemplate|template: {spec: {capacityReservationId: cr-1}}
.dynamicHostAllocation|AWSMachineTemplate|template: {spec: {dynamicHostAllocation: {tags: {a: b}}}}
.capacityReservationGroupID|AzureMachineTemplate|template: {spec: {capacityReservationGroupID: g}}
.capacityReservationId|AWSMachinePool|awsLaunchTemplate: {capacityReservationId: cr-1}
|AWSManagedMachinePool|roleName: a
.subnetIDs|AWSManagedMachinePool|subnetIDs: [subnet-a]
ROWS
}

@test "the options of a component that stop pods or add a dependency are unread" {
    while IFS='|' read -r key patch; do
        file talos.yaml <<<"{clusterName: c, talosVersion: v1.9.0, endpoint: 'https://192.0.2.9:6443',
            nodes: [{hostname: a, controlPlane: true}, {hostname: b}], patches: [\"$patch\"]}"
        unread "$key" configs/applications/web.yaml -f "$t/talos.yaml"
    done <<'ROWS'
|cluster: {controllerManager: {extraArgs: {bind-address: 0.0.0.0, controllers: '*,bootstrapsigner,tokencleaner'}}}
.controllers|cluster: {controllerManager: {extraArgs: {controllers: '*,-taint-eviction-controller'}}}
.node-eviction-rate|cluster: {controllerManager: {extraArgs: {node-eviction-rate: 0}}}
.authorization-webhook-config-file|cluster: {apiServer: {extraArgs: {authorization-webhook-config-file: a}}}
.topologyManagerPolicy|machine: {kubelet: {extraConfig: {topologyManagerPolicy: restricted}}}
.disabled|machine: {controlPlane: {scheduler: {disabled: true}}}
ROWS
}

@test "kOps: an API in DNS is not said to have a load balancer, nor the cluster to be kubeadm's" {
    kops 'dns: {}' ''
    ends 4 "$t/kops.yaml" --survive zone
    says 'addresses in DNS'
    refute says 'behind a'
    ends 0 "$t/kops.yaml" --survive zone --set loadBalancer.kind=cloud --charts "$t/deck"
    grep -rq 'kOps control plane' "$t/deck"
}

@test "a datastore that lists the nodes may hold their own disks" {
    local key='host.domains[array].holdsLocalDisks'

    host vms dc 3 'domains: [{name: array, count: 1, effect: disks, mtbf: 3y, mttr: 6h}]'
    etcd 3 "$(rules kv)" | sed 's/resources: {requests: {storage/storageClassName: local-path, &/' | file kv.yaml
    store web nginx 3 "$(rules web)" | sed 's/StatefulSet/Deployment/;/volumeClaimTemplates/,$c}}' | file web.yaml
    for app in kv web; do
        design=("$t/$app.yaml" -f "$t/vms.yaml")
        ends 4 "${design[@]}" --survive array
        says "$key=true"
        ends 3 "${design[@]}" --survive array --set "$key=true"
        ends 0 "${design[@]}" --survive array --set "$key=false"
    done
    ends 0 "${design[@]}" --survive node
    ends 2 "${design[@]}" --set "$key=true,host.domains[array].effect=power"
}

@test "a failover that needs the cluster's API is blamed on the member with the control plane" {
    for node in c0:h1 c1:h1 c2:h2 w1:h1 w2:h2 w3:h3; do
        role=''
        [[ $node == w* ]] || role="node-role.kubernetes.io/control-plane: ''"
        echo "--- {apiVersion: v1, kind: Node, metadata: {name: ${node%:*}, labels: {vm: ${node#*:}, $role}},
            status: {allocatable: {cpu: 8, memory: 32Gi, pods: 110}}}"
    done | file nodes.yaml
    file pg.yaml <<<'{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {instances: 3,
        affinity: {podAntiAffinityType: required, topologyKey: vm}, storage: {size: 1Gi, storageClass: local-path}}}'
    nines run "$t/pg.yaml" -f "$t/nodes.yaml" --domain hypervisor=vm --survive hypervisor --precision 50% -j 1 -o json
    expect_code 3
    jq -e '[.. | objects | select(.kind? == "failure_causes_outage") | .text] | unique
        | length == 1 and (.[0] | contains("h1 holds 2 of the 3 control plane nodes"))' <<<"$out"
}
