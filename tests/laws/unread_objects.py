#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A harmful object gives no pass beside any kind of design, and a harmless one changes nothing.

    unread_objects.py PROGRAM

Each design tolerates a zone outage. A harmful object stands by turns in the design's own
file, where the verdict is undecided, and in a file of its own, which is refused. Either way
the first lines name its place, and the printed setting brings the pass back.
"""
import json
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

ZONE = "topology.kubernetes.io/zone"
RUN = ["run", "--survive", "zone", "--years", "0.1", "--method", "crude", "-j", "1"]
FLEET = ["fleet", "--nodes", "6", "--node-type", "8x32Gi", "--usage", "20%", "-j", "1"]


def kube(version, kind, name, **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


def spread(app):
    return {"topologySpreadConstraints": [
        {"maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": "DoNotSchedule",
         "labelSelector": {"matchLabels": {"app": app}}}
        for key in (ZONE, "kubernetes.io/hostname")]}


def pods(name, replicas, **container):
    return kube("apps/v1", "Deployment", name, spec={
        "replicas": replicas, "selector": {"matchLabels": {"app": name}},
        "template": {"metadata": {"labels": {"app": name}}, "spec": {
            "containers": [{"name": "main", "image": name, **container}], **spread(name)}}})


VALUES = {"controlPlane": {
    "backingStore": {"etcd": {"embedded": {"enabled": True}}},
    "statefulSet": {"highAvailability": {"replicas": 3}, "scheduling": spread("vcluster")}}}
MACHINES = [{"hostname": zone, "ipAddress": f"192.0.2.{i}", "controlPlane": True,
             "nodeLabels": {ZONE: zone},
             "networkInterfaces": [{"interface": "eth0", "vip": {"ip": "192.0.2.9"}}]}
            for i, zone in enumerate("abc", 1)]
DESIGNS = {
    "application": (RUN, pods("web", 3)),
    "values": (RUN, VALUES),
    "wrapper": (RUN, kube("helm.toolkit.fluxcd.io/v2", "HelmRelease", "web", spec={
        "chart": {"spec": {"chart": "vcluster"}}, "values": VALUES})),
    "pods": (RUN, pods("web", 3, command=["kube-apiserver", "--etcd-servers=https://db.example"])),
    "machines": (RUN, {"apiVersion": "nines/v1", "kind": "ControlPlane", "nodes": 3,
                       "zones": ["a", "b", "c"], "catalog": "aws"}),
    "installer": (RUN, {"clusterName": "c", "talosVersion": "v1.9.0", "nodes": MACHINES,
                        "endpoint": "https://192.0.2.9:6443"}),
    "fleet": (FLEET, pods("web", 3)),
}
IN_PODS = ["application", "values", "wrapper", "pods", "fleet"]
PLANES = ["values", "wrapper", "machines"]  # An installer's file would be the host.
ONE_ZONE = {"nodeSelector": {ZONE: "a"}}
PODS = {"any": [{"resources": {"kinds": ["Pod"]}}]}
# Each object, and the designs that it can harm.
HARMFUL = [
    (kube("karpenter.sh/v1", "NodePool", "one", spec={"limits": {"cpu": 4}}), DESIGNS),
    (kube("kyverno.io/v1", "ClusterPolicy", "pin", spec={"rules": [{"match": PODS, "mutate": {
        "patchStrategicMerge": {"spec": {"+(nodeSelector)": {ZONE: "a"}}}}}]}), DESIGNS),
    (kube("example.com/v1", "Rule", "new", spec=ONE_ZONE), DESIGNS),
    (kube("autoscaling.k8s.io/v1", "VerticalPodAutoscaler", "grow",
          spec={"targetRef": {"kind": "Deployment", "name": "web"}}), IN_PODS),
    (kube("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "guard", webhooks=[
        {"name": "guard.example.com", "clientConfig": {"url": "https://guard.example.com"},
         "rules": [{"apiGroups": [""], "operations": ["CREATE"], "resources": ["pods"]}]}]),
     IN_PODS),
    (pods("shop", 1), PLANES),
    (kube("networking.k8s.io/v1", "NetworkPolicy", "deny", spec={"podSelector": {}}),
     [name for name in IN_PODS if name != "fleet"]),
]
HARMLESS = [
    kube("monitoring.coreos.com/v1", "ServiceMonitor", "web", spec={"selector": {}}),
    kube("cert-manager.io/v1", "Certificate", "web", spec={"privateKey": {"size": 2048}}),
    kube("example.com/v1", "Dashboard", "web", spec={"panels": [{"title": "replicas and taints"}]}),
    kube("networking.k8s.io/v1", "NetworkPolicy", "all", spec={"podSelector": {}, "ingress": [{}]}),
    kube("rbac.authorization.k8s.io/v1", "Role", "web", rules=[{"resources": ["pods"]}]),
    kube("node.k8s.io/v1", "RuntimeClass", "unused", handler="runsc", scheduling=ONE_ZONE),
    kube("autoscaling.k8s.io/v1", "VerticalPodAutoscaler", "watch", spec={
        "targetRef": {"name": "web"}, "updatePolicy": {"updateMode": "Off"}}),
]


def ask(folder, command, design, beside=(), apart=(), flags=()):
    """Returns the exit code, and all output on one line."""
    files = []
    for name, documents in ("design.yaml", [design, *beside]), ("more.yaml", apart):
        if documents:
            Path(folder, name).write_text("".join(f"--- {json.dumps(d)}\n" for d in documents))
            files += ["-f", name]
    done = subprocess.run([PROGRAM, *command, *files, *flags], cwd=folder, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    return done.returncode, " ".join(done.stdout.split())


def faults_of(folder, name, turn):
    command, design = DESIGNS[name]
    alone = ask(folder, command, design)
    if alone[0] != 0:
        yield f"it does not pass alone: {alone}"
    if ask(folder, command, design, HARMLESS[turn % 2::2], HARMLESS[1 - turn % 2::2]) != alone:
        yield "harmless objects change the answer"
    is_settled = False
    for i, (thing, victims) in enumerate(HARMFUL, turn):
        if name not in victims:
            continue
        where = {"apart": [thing]} if i % 2 else {"beside": [thing]}
        code, text = ask(folder, command, design, **where)
        wanted = (2, "more.yaml:1:") if i % 2 else (4, "design.yaml:2:")
        if code != wanted[0] or wanted[1] not in text[:600] or thing["kind"] not in text[:600]:
            yield f"a {thing['kind']} ends with {code}: {text[:600]}"
        elif code == 4 and not is_settled:
            is_settled = True
            flags = shlex.split(re.search(r"--set '?harmless=\S+", text)[0])
            if ask(folder, command, design, **where, flags=flags)[0] != 0:
                yield f"{flags} does not settle the verdict"


PROGRAM = str(Path(sys.argv[1]).resolve())
with tempfile.TemporaryDirectory() as scratch:
    faults = [f"{name}: {fault}" for turn, name in enumerate(DESIGNS)
              for fault in faults_of(scratch, name, turn)]
print("\n".join(faults))
sys.exit(bool(faults))
