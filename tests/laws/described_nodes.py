#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Law: describing the nodes that nines assumes changes no verdict.

    described_nodes.py NINES FIRST_SEED LAST_SEED

Each seed makes a vCluster, a store or a stateless application with random placement rules.
It is judged without a host cluster, and with three zones of three nodes.

There is one exception, in which less input gives the more cautious verdict. Seven members
with one pod on each node cannot crowd a zone of three nodes. But a real zone may be larger,
so on assumed nodes their spread stays undecided.
"""
import collections
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

from joined_stores import container_of

ZONE, NODE = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
HOST = {"apiVersion": "nines/v1", "kind": "Host", "zones": ["a", "b", "c"],
        "nodePools": [{"count": 3}]}
VERDICTS = {0: "met", 3: "missed", 4: "undecided"}


def rules(rng, app):
    selector = {"labelSelector": {"matchLabels": {"app": app}}}
    spec = {"topologySpreadConstraints": []}
    for key in (NODE, ZONE):
        when = rng.choice([None, "DoNotSchedule", "ScheduleAnyway",
                           "DoNotSchedule" if key == NODE else "ScheduleAnyway"])
        if when:
            spec["topologySpreadConstraints"].append(
                {"maxSkew": rng.choice([1, 1, 1, 2]), "topologyKey": key,
                 "whenUnsatisfiable": when, **selector})
    if rng.random() < 0.4:
        spec["affinity"] = {"podAntiAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": NODE, **selector}]}}
    return spec


def vcluster(rng, replicas):
    def pods(app):
        return {"highAvailability": {"replicas": replicas}, "scheduling": rules(rng, app)}

    etcd = rng.choice([{"embedded": {"enabled": True}},
                       {"deploy": {"enabled": True, "statefulSet": pods("vcluster-etcd")}}])
    return {"controlPlane": {"backingStore": {"etcd": etcd}, "statefulSet": pods("vcluster")}}


def application(rng, replicas):
    image = rng.choice(["etcd", "zookeeper", "nginx"])
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": "main"}},
            "template": {"metadata": {"labels": {"app": "main"}}, "spec": {
                "containers": [{"name": "main", **container_of(image)}], **rules(rng, "main")}}}
    if image != "nginx":
        spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}}]
    return {"apiVersion": "apps/v1", "kind": "Deployment" if image == "nginx" else "StatefulSet",
            "metadata": {"name": "main"}, "spec": spec}


def verdict(failure, *files):
    done = subprocess.run([sys.argv[1], "run", *files, "--survive", failure, "--years", "0.1",
                           "--method", "crude", "-j", "1"],
                          capture_output=True, text=True, check=False)
    assert done.returncode in VERDICTS, done.stderr
    return VERDICTS[done.returncode]


def check(seed, folder):
    """Returns the verdict that both hosts share, "exception" or "BROKEN"."""
    rng = random.Random(seed)
    replicas = rng.choice([2, 3, 3, 3, 4, 5, 5, 7])
    failure = rng.choice(["node", "zone", "zone", "zone", "drain"])
    design, host = folder / "design.yaml", folder / "host.yaml"
    design.write_text(json.dumps(rng.choice([vcluster, application])(rng, replicas)))
    host.write_text(json.dumps(HOST))
    assumed, described = verdict(failure, design), verdict(failure, design, "-f", host)
    if assumed == described:
        return assumed
    if (replicas, failure, assumed, described) == (7, "zone", "undecided", "met"):
        return "exception"
    print(f"seed {seed}, {failure}: {assumed}, but {described} on described nodes\n"
          f"    {design.read_text()}")
    return "BROKEN"


with tempfile.TemporaryDirectory() as name:
    counts = collections.Counter(check(seed, Path(name))
                                 for seed in range(int(sys.argv[2]), int(sys.argv[3]) + 1))
print(dict(counts))
sys.exit("BROKEN" in counts)
