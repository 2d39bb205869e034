#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds the orders of `nines fleet` to the nodes that the real kube-scheduler needs.

    least_nodes.py check NINES RECORDING
    least_nodes.py record FOLDER PORT FIRST_SEED COUNT > RECORDING

Each seed gives a load and a question: a type of half or of double the size, or a year of growth.
On each number of new nodes, the pods are created in two random orders, and then each zone fails
in turn. The recording has the Pending pods of these six outages. It begins at the count that the
sum of the requests gives, and ends after two counts without any Pending pod.

A count holds if at most one outage leaves a pod Pending. Nine of ten orders must hold, and be at
most one node in each zone above the least count that does.

Recording needs the servers that zone_room.py describes. least_nodes.json was recorded with
Kubernetes 1.34.3, from seed 1 on.
"""

import json
import math
import pathlib
import random
import sys
import time

sys.dont_write_bytecode = True
from zone_room import ZONE, Server, ask, container  # noqa: E402

# Allocatable millicores and MiB, with the reserves of EKS; and the capacity in CPUs and MiB.
TYPES = {
    "m5.xlarge": (3920, 14550, 4, 15570),
    "m5.2xlarge": (7910, 30150, 8, 31150),
    "m5.4xlarge": (15890, 59300, 16, 62300),
}
TYPES["m6i.2xlarge"] = TYPES["m5.2xlarge"]  # It also has the same price.
SIZES = [(100, 256), (250, 512), (250, 1024), (500, 1024), (500, 2048), (1000, 2048), (1000, 4096)]
GROWTH = "6%/month"  # doubles the load in a year

# ---- a dump ----


def load(r, n_pods):
    """The requests of small pods, and of some that take up to a quarter or a third of a node."""
    return r.choices(SIZES + [(r.choice([1500, 2000, 2000, 2500]), 4096)], k=n_pods)


def taints(pool):
    return [] if pool == "apps" else [{"key": pool, "effect": "NoSchedule"}]


def node(pool, i, kind):
    mcpu, mib, cpus, all_mib = TYPES[kind]
    labels = {
        ZONE: "eu-west-1" + "abc"[i % 3],
        "eks.amazonaws.com/nodegroup": pool,
        "node.kubernetes.io/instance-type": kind,
    }
    pods = "234" if cpus == 16 else "58"
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": f"{pool}-{i}", "labels": labels},
        "spec": {"providerID": f"aws:///{pool}-{i}", "taints": taints(pool)},
        "status": {
            "capacity": {"cpu": str(cpus), "memory": f"{all_mib}Mi", "pods": pods},
            "allocatable": {"cpu": f"{mcpu}m", "memory": f"{mib}Mi", "pods": pods},
        },
    }


def pod(pool, i, size, on):
    spec = {"containers": [container("app", *size)], "tolerations": taints(pool)}
    if taints(pool):
        spec["nodeSelector"] = {"eks.amazonaws.com/nodegroup": pool}
    if on:
        spec["nodeName"] = on
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"{pool}-p{i}"}, "spec": spec}


def spread(pool, kind, n_nodes, sizes):
    """Nodes and Pods. Each pod is on the emptiest node that has room, or else Pending."""
    mcpu, mib = TYPES[kind][:2]
    free = {f"{pool}-{i}": (mcpu, mib) for i in range(n_nodes)}
    items = [node(pool, i, kind) for i in range(n_nodes)]
    for i, size in enumerate(sizes):
        roomy = [name for name, room in free.items() if room[0] >= size[0] and room[1] >= size[1]]
        on = max(roomy, key=lambda name: free[name][0] / mcpu + free[name][1] / mib, default=None)
        if on:
            free[on] = (free[on][0] - size[0], free[on][1] - size[1])
        items.append(pod(pool, i, size, on))
    return items


def filled_by(sizes, kind):
    """The nodes for a zone outage, if the pods left no gaps."""
    return 3 * math.ceil(sum(size[0] for size in sizes) / TYPES[kind][0] / 2)


def fleet(nines, items, *flags):
    return ask(nines, {"apiVersion": "v1", "kind": "List", "items": items}, "fleet", *flags)


def question(seed):
    """Returns today's load, the new type, and the load that the new nodes must hold."""
    r = random.Random(seed)
    kind = ["m5.xlarge", "m5.4xlarge", "m5.2xlarge"][seed % 3]
    n_pods = {"m5.xlarge": (50, 110), "m5.4xlarge": (130, 220), "m5.2xlarge": (50, 100)}[kind]
    sizes = load(r, r.randint(*n_pods))
    return sizes, kind, 2 * sizes if kind == "m5.2xlarge" else sizes


# ---- recording ----


def settle(server):
    """Each pod's node, or None, once the scheduler has tried all of them."""
    while True:
        time.sleep(0.5)
        items = server.call("GET", server.PODS)["items"]
        if all(p["spec"].get("nodeName") or p["status"].get("conditions") for p in items):
            return {int(p["metadata"]["name"][6:]): p["spec"].get("nodeName") for p in items}


def outages(server, kind, count, sizes, r):
    """The Pending pods of each zone's outage, after the pods have arrived in a random order."""

    def taint(names, is_down):
        down = [{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}] * is_down
        for name in names:
            server.call("PATCH", "/api/v1/nodes/" + name, {"spec": {"taints": down}})

    def renew(pods, is_old=True):
        for i in pods if is_old else ():
            server.call("DELETE", f"{server.PODS}/apps-p{i}?gracePeriodSeconds=0")
        time.sleep(0.5)
        for i in r.sample(sorted(pods), len(pods)):
            server.call("POST", server.PODS, pod("apps", i, sizes[i], pods[i]))

    for i in range(count):
        server.call("POST", "/api/v1/nodes", node("apps", i, kind))
    taint([f"apps-{i}" for i in range(count)], False)
    renew(dict.fromkeys(range(len(sizes))), False)
    placed, pending = settle(server), []
    for zone in range(3):
        lost = [f"apps-{i}" for i in range(zone, count, 3)]
        moved = {i: on for i, on in placed.items() if on in lost}
        taint(lost, True)
        renew(dict.fromkeys(moved))
        pending.append(sum(on is None for on in settle(server).values()))
        renew(moved)
        taint(lost, False)
    server.call("DELETE", server.PODS + "?gracePeriodSeconds=0")
    server.call("DELETE", "/api/v1/nodes")
    return pending


def record(folder, port, first, count):
    server = Server(pathlib.Path(folder), int(port))
    for seed in range(int(first), int(first) + int(count)):
        _, kind, sizes = question(seed)
        r, n, pending = random.Random(seed), filled_by(sizes, kind), {}
        while any(any(pending.get(fewer, [1])) for fewer in (n - 3, n - 6)):
            pending[n] = outages(server, kind, n, sizes, r) + outages(server, kind, n, sizes, r)
            n += 3
        print(json.dumps({"seed": seed, "pending": pending}), flush=True)


# ---- checking ----


def order_of(nines, seed):
    sizes, kind, _ = question(seed)
    items = spread("apps", "m5.2xlarge", filled_by(sizes, "m5.2xlarge") + 3, sizes)
    if kind == "m5.2xlarge":
        size = fleet(nines, items, "--growth", GROWTH)["growth"]["months"][-1]
        return size["nodes_needed"]["zone_loss"]
    size = fleet(nines, items, "--node-sizes", kind)["sizes"][0]["node_sizes"][0]
    return size["capacity"]["zone_loss"]["nodes"]


def check(nines, path):
    cases = [json.loads(line) for line in pathlib.Path(path).read_text().splitlines()]
    n_right = 0
    for case in cases:
        holds = {int(n): sum(map(bool, pods)) <= 1 for n, pods in case["pending"].items()}
        least, order = min(n for n in holds if holds[n]), order_of(nines, case["seed"])
        is_right = holds.get(order, False) and order <= least + 3
        n_right += is_right
        print(f"seed {case['seed']}: {order} ordered, {least} hold", "" if is_right else "WRONG")
    assert len(cases) >= 10 and n_right >= 0.9 * len(cases), f"{n_right} of {len(cases)} are right"


if __name__ == "__main__":
    {"check": check, "record": record}[sys.argv[1]](*sys.argv[2:])
