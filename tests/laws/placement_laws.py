#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two laws of placement rules, on a generated vCluster or application for each seed.

    placement_laws.py NINES LAW FIRST_SEED LAST_SEED

    patched  After --write on assumed nodes, the pods are placed no worse than before: on nodes
             without zone labels, in one zone, in three zones, and on one node. If the patch has
             repaired the user's own hard rule, pods may wait for nodes that can satisfy it.
    idle     Adding a rule without effect never improves a verdict.
"""
import collections
import copy
import json
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

from joined_stores import container_of

NINES = sys.argv[1]
ZONE, NODE = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
OLD_ZONE = "failure-domain.beta.kubernetes.io/zone"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
SPREAD = "topologySpreadConstraints"
ROUGH = ["--precision", "50%", "-j", "1"]
WRITERS = [["lint", "--no-price"], ["lint", "--no-price"], ["run", *ROUGH], ["lint", "--no-price"],
           ["audit", *ROUGH], ["lint", "--no-price"], ["compare", "--replicas", "3,5", *ROUGH],
           ["lint", "--no-price"], ["plan", "--slo", "99.9", "--vary", "replicas=3", *ROUGH]]
# The zone of each node. The first node is larger, which draws pods that nothing spreads.
HOSTS = {"no zone labels": [None] * 5, "one zone": ["a"] * 5, "three zones": [*"abcabc"],
         "one node": [None]}
VERDICTS = {2: "refused", 3: "missed", 4: "undecided", 0: "met"}  # from the worst to the best


def nines(*words):
    return subprocess.run([NINES, *words], capture_output=True, text=True, check=False)


def write_nodes(path, zones):
    path.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [
        {"apiVersion": "v1", "kind": "Node",
         "metadata": {"name": f"n{i}", "labels": {NODE: f"n{i}", **({ZONE: zone} if zone else {})}},
         "status": {"allocatable": {"cpu": 32 if i == 0 else 8, "pods": 110,
                                    "memory": "128Gi" if i == 0 else "32Gi",
                                    "ephemeral-storage": "200Gi"}}}
        for i, zone in enumerate(zones)]}))


def generate(rng, is_application):
    """Returns a design, the map that takes its placement rules, and its pods' label app."""
    replicas, rules = rng.choice([2, 3, 3, 3, 5]), {}
    storage_class = rng.choice(["gp3", "local-path"])
    if not is_application:
        pods = {"highAvailability": {"replicas": replicas}, "scheduling": rules,
                "persistence": {"volumeClaim": {"storageClass": storage_class}}}
        if rng.random() < 0.5:
            return {"controlPlane": {"backingStore": {"etcd": {"embedded": {"enabled": True}}},
                                     "statefulSet": pods}}, rules, "vcluster"
        return {"controlPlane": {
            "backingStore": {"etcd": {"deploy": {"enabled": True, "statefulSet": pods}}},
            "statefulSet": {"highAvailability": {"replicas": 3}}}}, rules, "vcluster-etcd"
    image = rng.choice(["etcd", "zookeeper", "nginx"])
    rules["containers"] = [{"name": "main", **container_of(image),
                            "resources": {"requests": {"cpu": "250m", "memory": "512Mi"}}}]
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": "main"}},
            "template": {"metadata": {"labels": {"app": "main"}}, "spec": rules}}
    if image != "nginx":
        rules["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 80}}
        spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"},
                                         "spec": {"storageClassName": storage_class}}]
    return {"apiVersion": "apps/v1", "kind": "Deployment" if image == "nginx" else "StatefulSet",
            "metadata": {"name": "main", "namespace": "shop"}, "spec": spec}, rules, "main"


def add_rule(rules, form, term):
    """`form` is REQUIRED or PREFERRED for anti-affinity, or a value of whenUnsatisfiable."""
    if form in (REQUIRED, PREFERRED):
        terms = rules.setdefault("affinity", {}).setdefault("podAntiAffinity", {})
        terms.setdefault(form, []).append(
            term if form == REQUIRED else {"weight": 100, "podAffinityTerm": term})
    else:
        rules.setdefault(SPREAD, []).append({"maxSkew": 1, "whenUnsatisfiable": form, **term})


def selector(app):
    return {"labelSelector": {"matchLabels": {"app": app}}}


def placement(design, host, zones, *flags):
    """By workload: its waiting pods, the nodes and zones of the others, and all its pods.
    None if the design is refused."""
    done = nines("place", design, "-f", host, "-o", "json", *flags)
    if done.returncode == 2:
        return None
    nodes = collections.defaultdict(list)
    for pod in json.loads(done.stdout)["pods"]:
        nodes[pod["pod"].rpartition("-")[0]].append(pod.get("node"))
    return {name: (own.count(None), len(set(own) - {None}),
                   len({zones[int(node[1:])] for node in own if node}), len(own))
            for name, own in nodes.items()}


def patched(seed, folder):
    rng = random.Random(seed)
    command = WRITERS[seed % len(WRITERS)]
    design, rules, app = generate(rng, command[0] == "audit" or rng.random() < 0.5)
    form = rng.choice([None, None, None, REQUIRED, PREFERRED, "DoNotSchedule", "ScheduleAnyway"])
    selects = rng.choice([selector(app), selector(app), selector("other"), {}])
    if form:
        add_rule(rules, form, {"topologyKey": rng.choice([NODE, ZONE]), **selects})
    may_wait = form == "DoNotSchedule" and selects != selector(app)
    # The name of the file is that of the release, and so of its pods.
    old, new, host = folder / "old/a.yaml", folder / "new/a.yaml", folder / "nodes.yaml"
    for path in old, new:
        path.parent.mkdir()
        path.write_text(yaml.safe_dump(design))
    said = nines(*command, new, "--write").stderr
    recommended = re.search(r"^(?:Use|Run) (\d+) replicas", said, re.MULTILINE)
    if new.read_text() == old.read_text():
        return "unchanged"
    for name, zones in HOSTS.items():
        write_nodes(host, zones)
        before, after = placement(old, host, zones), placement(new, host, zones)
        assert after is not None or before is None, f"{name}: the patched design is refused"
        for workload, (waiting, n_nodes, n_zones, n_pods) in (before or {}).items():
            now = after[workload]
            # A comparison may recommend fewer replicas, which then take fewer nodes.
            assert now[3] >= n_pods or (recommended and now[3] == int(recommended[1])), \
                f"{command[0]}: {workload} falls from {n_pods} to {now[3]} pods after: {said}"
            if now[3] < n_pods:  # They must spread as well as so many do without the patch.
                _, n_nodes, n_zones, _ = placement(old, host, zones, "--replicas",
                                                   str(now[3]))[workload]
            # If pods waited already, a further replica waits with them.
            assert (now[0] == 0 or waiting > 0 or may_wait) and now[1] >= n_nodes and \
                now[2] >= n_zones, f"{command[0]}, {name}: {workload} had {before[workload]} " \
                f"(waiting pods, nodes, zones, pods), and has {now}\n    {design}"
    return "patched"


def idle_term(rng, form, app, zones):
    """`zones` are those of the Node objects; None for assumed nodes, which have the old label."""
    absent = ["example.com/rack"] + [OLD_ZONE] * 3 * bool(zones) + \
        [ZONE] * 3 * (zones is not None and None in zones)
    term = {"topologyKey": rng.choice([NODE, ZONE]), **selector(app)}
    ways = [{"topologyKey": rng.choice(absent)}, selector("other"), {"labelSelector": None}]
    if form in (REQUIRED, PREFERRED):
        ways += [{"topologyKey": rng.choice(absent)}, {"namespaces": ["other"]},
                 {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "other"}}},
                 {"mismatchLabelKeys": ["app"]}]
    else:
        ways += [{"labelSelector": {}}]
    return {**term, **rng.choice(ways)}


def idle(seed, folder):
    rng = random.Random(seed)
    design, rules, app = generate(rng, rng.random() < 0.5)
    zones = rng.choice([None, HOSTS["three zones"], HOSTS["three zones"], HOSTS["no zone labels"]])
    path, host = folder / "design.yaml", folder / "nodes.yaml"
    write_nodes(host, zones or [])
    failure = rng.choice(["node", "drain"] if zones and None in zones else ["node", "zone", "zone"])
    if rng.random() < 0.25:
        add_rule(rules, REQUIRED, {"topologyKey": NODE, **selector(app)})
    plain = copy.deepcopy(design)
    form = rng.choice([REQUIRED] * 4 + ["DoNotSchedule"] * 2 + [PREFERRED, "ScheduleAnyway"])
    add_rule(rules, form, idle_term(rng, form, app, zones))

    def verdict(of):
        path.write_text(json.dumps(of))
        return VERDICTS[nines("run", path, *(["-f", host] if zones else []), "--survive", failure,
                              "--years", "0.1", "--method", "crude", "-j", "1").returncode]

    before, after = verdict(plain), verdict(design)
    rank = list(VERDICTS.values()).index
    assert rank(after) <= rank(before), \
        f"{failure}, nodes {zones}: {before} without the rule, {after} with it\n    {design}"
    return before


def main():
    law, counts = {"patched": patched, "idle": idle}[sys.argv[2]], collections.Counter()
    for seed in range(int(sys.argv[3]), int(sys.argv[4]) + 1):
        with tempfile.TemporaryDirectory() as folder:
            try:
                counts[law(seed, Path(folder))] += 1
            except AssertionError as error:
                counts["BROKEN"] += 1
                print(f"seed {seed}, {error}", flush=True)
    print(dict(counts))
    return "BROKEN" in counts or not counts.keys() & {"patched", "undecided"}


sys.exit(main())
