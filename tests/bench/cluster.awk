# SPDX-License-Identifier: GPL-3.0-or-later
# Writes a dump of a made-up cluster. Each namespace has five workloads: web needs api,
# api and worker need the quorum zk, and docs stands alone. All are spread over the
# zones, and have a budget. Replicas and requests vary from namespace to namespace.
#
#     awk -v workloads=300 -v nodes=60 -f tests/bench/cluster.awk
#
# weak=1 plants three weak services: team-1/docs has one replica, team-2/worker is tied
# to one zone, and team-3/zk has one member. pods=1 adds the pods; those of team-0/docs
# are all in one zone. sizes=N gives N different requests (default 2).

function node(i,    size) {
    size = "{cpu: 16, memory: 64Gi, pods: 110}"
    print "---\napiVersion: v1\nkind: Node\nmetadata:\n  name: node-" i
    print "  labels: {kubernetes.io/hostname: node-" i ", " ZONE ": zone-" i % 3 "}"
    print "spec: {providerID: \"aws:///zone-" i % 3 "/i-" i "\"}"
    print "status: {allocatable: " size ", capacity: " size "}"
}

function head(version, kind, name) {
    print "---\napiVersion: " version "\nkind: " kind
    print "metadata: {name: " name ", namespace: " space "}"
}

function pod(name, i, requests,    at) {
    at = space name == "team-0docs" ? 3 * i : n_pods++
    print "---\napiVersion: v1\nkind: Pod"
    print "metadata: {name: " name "-" i ", namespace: " space ", labels: {app: " name "}}"
    print "spec:\n  nodeName: node-" at % nodes
    print "  containers: [{name: main, resources: {requests: " requests "}}]"
    print "status: {phase: Running}"
}

function workload(name, replicas, need,    is_store, own, requests, i) {
    is_store = name == "zk"
    own = "{matchLabels: {app: " name "}}"
    requests = "{cpu: " 100 + 10 * (team % sizes) "m, memory: 256Mi}"
    if (weak && (space name == "team-1docs" || space name == "team-3zk"))
        replicas = 1
    head("apps/v1", is_store ? "StatefulSet" : "Deployment", name)
    print "spec:\n  replicas: " replicas "\n  selector: " own
    if (is_store)
        print "  volumeClaimTemplates:\n    - metadata: {name: data}\n" \
            "      spec: {resources: {requests: {storage: 10Gi}}}"
    print "  template:\n    metadata: {labels: {app: " name "}}\n    spec:"
    if (weak && space name == "team-2worker")
        print "      nodeSelector: {" ZONE ": zone-0}"
    else
        print "      topologySpreadConstraints:\n        - {maxSkew: 1, topologyKey: " ZONE \
            ", whenUnsatisfiable: DoNotSchedule, labelSelector: " own "}"
    print "      containers:\n        - name: " name
    print "          image: " (is_store ? "zookeeper:3.9" : "example.org/" space "-" name ":1")
    print "          readinessProbe: {tcpSocket: {port: 80}}"
    print "          lifecycle: {preStop: {sleep: {seconds: 5}}}"
    print "          resources: {requests: " requests "}"
    if (is_store)
        print "          env: [{name: ZOO_SERVERS, value: $(SERVERS)}]"
    else if (need != "")
        print "          env: [{name: BACKEND_HOST, value: \"" need ":80\"}]"
    head("v1", "Service", name)
    print "spec: {selector: {app: " name "}, ports: [{port: 80}]}"
    head("policy/v1", "PodDisruptionBudget", name)
    print "spec: {maxUnavailable: 1, selector: " own "}"
    for (i = 0; pods && i < replicas; i++)
        pod(name, i, requests)
}

BEGIN {
    ZONE = "topology.kubernetes.io/zone"
    sizes = sizes ? sizes : 2
    for (k = 0; k < nodes; k++)
        node(k)
    for (team = 0; 5 * team < workloads; team++) {
        space = "team-" team
        workload("web", 2 + team % 3, "api")
        workload("api", 3, "zk")
        workload("worker", 2, "zk")
        workload("zk", 3, "")
        workload("docs", 2 + team % 2, "")
    }
}
