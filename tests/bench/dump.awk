# SPDX-License-Identifier: GPL-3.0-or-later
# Writes what `kubectl get nodes,pods -A` prints for a made-up cluster. Each node has 16
# CPUs; each pod requests 250m and has a sidecar that requests 50m.
#
#     awk -v nodes=500 -v pods=15000 -v form=yaml -f tests/bench/dump.awk
#
# form: yaml, json, or documents (YAML objects with --- between them).
# With -v owners=1, it also has a Deployment for every five pods.

# An object is described once, as "depth key [value]" separated by ";". A key "-" is an
# item of a list; a key that ends in "[" holds a list.
function container(name, cpu,    s, i) {
    s = "2 -;3 env[;"
    for (i = 0; i < 14; i++)
        s = s "4 -;5 name OPTION_" i ";5 value setting-of-@APP@;"
    return s "3 image registry.example/" name "-@APP@:2.4;3 name " name ";" \
        "3 readinessProbe;4 httpGet;5 path /ready;5 port 9090;4 periodSeconds 5;" \
        "3 resources;4 limits;5 memory 1Gi;4 requests;5 cpu " cpu ";5 memory 256Mi;" \
        "3 volumeMounts[;4 -;5 mountPath /var/run/token;5 name token-@POD@;"
}

function pod(    s, i) {
    s = "0 apiVersion v1;0 kind Pod;0 metadata;1 labels;2 app @APP@;2 tier web;" \
        "1 name @POD@;1 namespace ns-@APP@;1 ownerReferences[;2 -;3 controller true;" \
        "3 kind ReplicaSet;3 name @APP@;3 uid id-@APP@;1 uid id-@POD@;0 spec;" \
        "1 containers[;" container("web", "250m") container("proxy", "50m") \
        "1 nodeName @NODE@;1 priority 0;1 volumes[;2 -;3 name token-@POD@;" \
        "3 projected;4 defaultMode 420;0 status;1 conditions[;"
    for (i = 0; i < 5; i++)
        s = s "2 -;3 lastTransitionTime time-of-@POD@;3 reason Done;3 type Step" i ";"
    return s "1 phase Running"
}

function deployment(    s, n, row, i) {
    s = "0 apiVersion apps/v1;0 kind Deployment;0 metadata;1 name @APP@;1 namespace ns-@APP@;" \
        "0 spec;1 replicas 5;1 selector;2 matchLabels;3 app @APP@;1 template;2 metadata;" \
        "3 labels;4 app @APP@;4 tier web;2 spec;3 containers["
    n = split(container("web", "250m"), row, ";")
    for (i = 1; i < n; i++)
        s = s ";" (substr(row[i], 1, 1) + 2) substr(row[i], 2)
    return s
}

function node(    s, i, size) {
    size = "2 cpu 16;2 ephemeral-storage 99Gi;2 memory 64Gi;2 pods 110;"
    s = "0 apiVersion v1;0 kind Node;0 metadata;1 labels;" \
        "2 kubernetes.io/hostname @NODE@;2 topology.kubernetes.io/zone @APP@;" \
        "1 name @NODE@;0 status;1 allocatable;" size "1 capacity;" size "1 images[;"
    for (i = 0; i < 30; i++)
        s = s "2 -;3 names[;4 - registry.example/image-" i ";3 sizeBytes 90000000;"
    return s "1 nodeInfo;2 kubeletVersion v1.34.1"
}

function blanks(n) { return sprintf("%" n "s", "") }

function as_yaml(description,    n, row, f, i, s, lead) {
    n = split(description, row, ";")
    s = form == "documents" ? "---\n" : "-\n"
    for (i = 1; i <= n; i++) {
        split(row[i], f, " ")
        sub(/\[$/, "", f[2])
        lead = blanks(2 * f[1] + (form == "documents" ? 0 : 2))
        s = s lead f[2] (f[2] == "-" ? "" : ":") (3 in f ? " " f[3] : "") "\n"
    }
    return s
}

function as_json(description,    n, row, f, i, s, depth, closer, comma) {
    n = split(description, row, ";")
    s = "{"
    for (i = 1; i <= n; i++) {
        split(row[i], f, " ")
        for (; depth > f[1]; depth--)
            s = s "\n" blanks(4 * depth + 8) closer[depth]
        s = s comma "\n" blanks(4 * depth + 12)
        closer[depth + 1] = sub(/\[$/, "", f[2]) ? "]" : "}"
        s = s (f[2] == "-" ? "" : "\"" f[2] "\": ")
        comma = 3 in f ? "," : ""
        if (3 in f)
            s = s (f[3] ~ /^([0-9]+|true)$/ ? f[3] : "\"" f[3] "\"")
        else
            s = s (closer[++depth] == "]" ? "[" : "{")
    }
    for (; depth > 0; depth--)
        s = s closer[depth]
    return s "}\n"
}

# Prints an object whose text was split at "@", with the names filled in.
function put(part, n, app, pod_name, node_name,    i, name) {
    name["APP"] = app; name["POD"] = pod_name; name["NODE"] = node_name
    printf "%s", form == "json" && n_put++ ? "," : ""
    for (i = 1; i <= n; i++)
        printf "%s", i % 2 ? part[i] : name[part[i]]
}

BEGIN {
    n_node = split(form == "json" ? as_json(node()) : as_yaml(node()), node_part, "@")
    n_pod = split(form == "json" ? as_json(pod()) : as_yaml(pod()), pod_part, "@")
    if (form != "documents")
        print form == "json" ? "{\"apiVersion\": \"v1\", \"items\": [" : "apiVersion: v1\nitems:"
    for (k = 0; k < nodes; k++)
        put(node_part, n_node, "zone-" k % 3, "", "node-" k)
    for (k = 0; k < pods; k++)
        put(pod_part, n_pod, "app" int(k / 5), "pod-" k, "node-" k % nodes)
    n_owner = split(form == "json" ? as_json(deployment()) : as_yaml(deployment()), owner_part, "@")
    for (k = 0; owners && k < pods; k += 5)
        put(owner_part, n_owner, "app" k / 5, "", "")
    if (form != "documents")
        print form == "json" ? "], \"kind\": \"List\"}" : "kind: List"
}
