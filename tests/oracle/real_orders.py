#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds the orders of `fleet` to a recording of kube-scheduler 1.34.3: real_orders.py NINES

Each line of real_orders.jsonl is one placement of bare Pods on nodes with 16 CPUs. The Pods stay
where they run, or arrive afresh in a random order. `pending` has the Pods that found no node as
each node or zone failed in turn. A load is the CPUs of the Pods on each of nine nodes, or a seed.

A number of nodes holds if its current placement does, and nine in ten fresh ones. No count may be
one that does not hold, or exceed one on which every placement had room.
"""
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

SIZE = {"cpu": "16", "memory": "62Gi", "pods": "110", "ephemeral-storage": "200Gi"}


def node(pool, i):
    name, zone = f"{pool}-{i}", "eu-west-1" + "abc"[i % 3]
    labels = {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": zone,
              "eks.amazonaws.com/nodegroup": pool,
              "node.kubernetes.io/instance-type": "m6i.4xlarge"}
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": labels},
            "spec": {"providerID": f"aws:///{zone}/{name}"},
            "status": {"capacity": SIZE, "allocatable": SIZE}}


def pod_spec(cpus):
    requests = {"cpu": f"{round(1000 * cpus)}m", "memory": f"{round(2000 * cpus)}Mi"}
    return {"containers": [{"name": "main", "image": "app", "resources": {"requests": requests}}]}


def pod(on, k, cpus):
    name = f"job{round(1000 * cpus)}"
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": name, "controller": True}
    metadata = {"name": f"{name}-{on}-{k}", "namespace": "default", "ownerReferences": [owner]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
            "spec": {"nodeName": on, **pod_spec(cpus)}, "status": {"phase": "Running"}}


def dump(**pools):
    """Returns the text of a dump. A pool has a list for each node, with the CPUs of its Pods."""
    items = []
    for pool, nodes in pools.items():
        for i, sizes in enumerate(nodes):
            items += [node(pool, i), *(pod(f"{pool}-{i}", k, n) for k, n in enumerate(sizes))]
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items})


def deployment(cpus, replicas=1):
    labels = {"app": "web"}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod_spec(cpus)}}
    return json.dumps({"apiVersion": "apps/v1", "kind": "Deployment",
                       "metadata": {"name": "web"}, "spec": spec})


def mixed(seed):
    """Returns a pool that is 70 to 88% full, with a few large Pods among small ones."""
    rng = random.Random(seed)
    nodes, large = [[] for _ in range(rng.choice([6, 6, 9, 12]))], rng.choice([4, 5, 6, 7])
    total = 16 * len(nodes) * rng.uniform(.7, .88)
    while sum(map(sum, nodes)) < total:
        cpus = large if rng.random() < .12 else rng.choice([.5, 1, 1, 2, 2])
        emptiest = min(nodes, key=sum)
        if sum(emptiest) + cpus <= 16:
            emptiest.append(cpus)
    return nodes


def bounds(records):
    """Returns the fewest and the most nodes that the records of one question allow."""
    least, most = 0, 5000
    for n in {record["nodes"] for record in records}:
        own = [record for record in records if record["nodes"] == n]
        failed = [r["fresh"] for r in own if r["unplaced"] or any(r["pending"])]
        if not failed:
            most = min(most, n)
        elif not all(failed) or 10 * len(failed) > sum(r["fresh"] for r in own):
            least = max(least, n + 1)
    return least, most


def main(nines, folder):
    questions, n_wrong = {}, 0
    for record in map(json.loads, Path(__file__).with_suffix(".jsonl").read_text().splitlines()):
        questions.setdefault((record["load"], record["failure"]), []).append(record)
    (folder / "web.json").write_text(deployment(1))
    for (load, failure), records in questions.items():
        nodes = mixed(int(load)) if load.isdigit() else [json.loads(f"[{load}]")] * 9
        (folder / "dump.json").write_text(dump(apps=nodes))
        least, most = bounds(records)
        # Nine Pods of 1 CPU are the same load if they are called running tenants.
        running = [[folder / "web.json", "--running", "9"]] if load.endswith(",1") else []
        for flags in [[], *running]:
            done = subprocess.run([nines, "fleet", *flags, "-f", folder / "dump.json", "--survive",
                                   failure, *"-j 1 -o json --method crude --years 1".split()],
                                  stdout=subprocess.PIPE, check=False)
            size = json.loads(done.stdout)["sizes"][0]
            counts = size["capacity"][f"{failure}_loss"]["nodes"], (size["order"] or size)["nodes"]
            is_right = all(least <= n <= most for n in counts)
            n_wrong += not is_right
            print(load, failure, *flags[1:], counts, "" if is_right else f"not {least} to {most}")
    return n_wrong


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        sys.exit(main(sys.argv[1], Path(scratch)))
