#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds the drills of random applications to their laws.

    drill_laws.py NINES FOLDER N

Each of N seeded designs is a chain: web needs api, and api needs a store.
  1. No service tolerates more than one that it needs, whichever one is judged.
  2. A failure during a drain is at least as bad as the failure alone.
  3. The steps of the longest outage repeat it in `nines trace`.
"""
import json
import pathlib
import random
import subprocess
import sys

from joined_stores import container_of

CHAIN = ["web", "api", "store"]
HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
MAINTENANCE_S = 7200


def placement_rule(rng, own):
    term = {"topologyKey": rng.choice([HOSTNAME, ZONE]), "labelSelector": own}
    return rng.choice([{}, *({"topologySpreadConstraints": [
        {**term, "maxSkew": 1, "whenUnsatisfiable": when}]}
        for when in ("DoNotSchedule", "ScheduleAnyway"))])


def objects_of(rng, name, needed):
    def thing(api, kind, spec):
        return {"apiVersion": api, "kind": kind, "metadata": {"name": name},
                "spec": spec}

    own = {"matchLabels": {"app": name}}
    box = {"name": "main", "image": f"example.com/{name}:1",
           "ports": [{"containerPort": 2181}]}
    spec = {"selector": own, "replicas": rng.choice([1, 2, 3, 3, 5, 7]),
            "template": {"metadata": {"labels": {"app": name}},
                         "spec": {"containers": [box], **placement_rule(rng, own)}}}
    if needed:
        box["env"] = [{"name": "UPSTREAM", "value": f"{needed}:2181"}]
    else:
        box.update(container_of("zookeeper:3.9"))
        box["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
        spec.update(replicas=rng.choice([3, 5, 7]), serviceName=name,
                    volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": {
                        "accessModes": ["ReadWriteOnce"],
                        "resources": {"requests": {"storage": "1Gi"}}}}])
    found = [thing("apps/v1", "Deployment" if needed else "StatefulSet", spec),
             thing("v1", "Service", {"selector": {"app": name},
                                     "ports": [{"port": 2181}]})]
    allowed = rng.choice([None, 0, 1, 1])
    if allowed is not None:
        found.append(thing("policy/v1", "PodDisruptionBudget",
                           {"selector": own, "maxUnavailable": allowed}))
    return found


def design_of(rng):
    docs = [{"apiVersion": "nines/v1", "kind": "Host",
             "catalog": rng.choice(["aws", "on-prem"]),
             "zones": ["a", "b", "c"][:rng.choice([1, 2, 3, 3])],
             "drain": {"surge": rng.random() < 0.3},
             "nodePools": [{"count": rng.choice([1, 2, 3, 4]),
                            "capacity": {"cpu": 16, "memory": "64Gi"}}]}]
    for name, needed in zip(CHAIN, [*CHAIN[1:], None]):
        docs += objects_of(rng, name, needed)
    return "".join(f"---\n{json.dumps(doc)}\n" for doc in docs)


def trace(*flags):
    return json.loads(subprocess.run([sys.argv[1], "trace", *flags, "-o", "json"],
                                     stdout=subprocess.PIPE, check=True).stdout)


def figures(loss, name):
    return next(service for service in loss["services"] if service["name"] == name)


def check_replay(file, loss):
    longest_s = figures(loss, "web")["longest_s"]
    orders = [word for step in loss["longest_steps"] for word in ("--do", step)]
    again = trace(file, *orders, "--seed", str(loss["longest_seed"]))
    # The history ends at the last multiple of MAINTENANCE_S before the failure.
    failure_s = int(loss["longest_steps"][-1].rpartition("@")[2].removesuffix("s"))
    lengths = [outage["duration_s"] for outage in again["outages"]
               if outage["service"] == "web"
               and outage["began_s"] >= failure_s - failure_s % MAINTENANCE_S]
    if longest_s is None:
        assert None in lengths, (file, loss, lengths)
    else:
        assert abs(sum(lengths) - longest_s) < 1e-3, (file, loss, lengths)


def check(file):
    """Returns the numbers of placements in which the store is down."""
    losses = {name: trace(file, "--lose", "node", "--lose", "zone", "--repeat", "12",
                          "--service", name)["losses"] for name in CHAIN}
    for key in ("down", "stops"):
        for user, needed in zip(CHAIN, CHAIN[1:]):
            for above, below in zip(losses[user], losses[needed]):
                assert figures(above, user)[key] >= figures(below, needed)[key], (
                    file, above, below)
        for name in CHAIN:
            alone, in_drain = losses[name][:2]
            assert figures(in_drain, name)[key] >= figures(alone, name)[key], file
    for loss in losses["web"][:3]:
        check_replay(file, loss)
    return [figures(loss, "store")["down"] for loss in losses["store"]]


def main():
    counts = []
    for seed in range(int(sys.argv[3])):
        file = pathlib.Path(sys.argv[2]) / f"design-{seed}.yaml"
        file.write_text(design_of(random.Random(seed)))
        counts += check(file)
    assert 0 in counts and 12 in counts, "the designs do not test the laws"


if __name__ == "__main__":
    main()
