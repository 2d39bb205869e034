#!/usr/bin/env -S python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order in which a host file lists its zones changes no verdict.

    zone_order.py PROGRAM FIRST_SEED LAST_SEED

A random vCluster runs on three zones of unequal sizes. It is judged three times, so that each zone
comes first once; with an odd seed, the zones are also renamed to a, b and c in their new order.
The exit codes must be equal, and so must the share of zone outages that take the API down.
That share shows a dependence on the order long before it tips a verdict.
"""
import json
import random
import subprocess
import sys

from followed_advice import main

SIZES = [(1, 2, 2), (1, 2, 2), (1, 1, 2), (1, 1, 3), (1, 2, 3), (2, 2, 3)]
EMBEDDED = {"etcd": {"embedded": {"enabled": True}}}
DATABASE = {"database": {"external": {"enabled": True, "connector": "shared"}}}


def random_values(rng):
    store, replicas = rng.choice([(EMBEDDED, 3), (EMBEDDED, 3), (EMBEDDED, 5), (DATABASE, 2)])
    selector = {"matchLabels": {"app": "vcluster"}}
    keys = rng.sample(["kubernetes.io/hostname", "topology.kubernetes.io/zone"],
                      rng.choice([0, 0, 1, 2]))
    rules = {"topologySpreadConstraints": [
        {"maxSkew": 1, "topologyKey": key, "labelSelector": selector,
         "whenUnsatisfiable": rng.choice(["DoNotSchedule", "ScheduleAnyway"])} for key in keys]}
    if replicas < 5 and rng.random() < 0.3:
        rules["affinity"] = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
            {"topologyKey": "kubernetes.io/hostname", "labelSelector": selector}]}}
    return {"controlPlane": {"backingStore": store, "statefulSet": {
        "highAvailability": {"replicas": replicas}, "scheduling": rules}}}


def judge(program, failure, settings, zones):
    host = {"apiVersion": "nines/v1", "kind": "Host", **settings,
            "zones": [name for name, _ in zones],
            "nodePools": [{"name": f"pool-{name}", "zones": [name], "count": count}
                          for name, count in zones]}
    run = subprocess.run([program, "run", "values.yaml", "-f", "-", "--survive", failure,
                          "--years", "0.1", "--method", "crude", "-j", "1", "-o", "json"],
                         capture_output=True, text=True, input=json.dumps(host), check=False)
    assert run.returncode in (0, 3, 4), run.stderr
    row = json.loads(run.stdout)["advice"]["summary"]["rows"][0]
    return run.returncode, row["if_a_zone_fails"]["down_share"]


def check(program, seed):
    rng = random.Random(seed)
    with open("values.yaml", "w") as stream:
        json.dump(random_values(rng), stream)
    zones = list(zip("abc", rng.choice(SIZES)))
    failure = rng.choice(["node", "zone", "zone", "drain"])
    settings = {"catalog": rng.choice(["aws", "aws", "on-prem", "homelab"]),
                **rng.choice([{}, {"usage": "30%"}, {"usage": "50%"}])}
    orders = [zones[i:] + zones[:i] for i in range(3)]
    if seed % 2 == 1:
        orders = [[(name, count) for name, (_, count) in zip("abc", order)] for order in orders]
    answers = [judge(program, failure, settings, order) for order in orders]
    print(f"seed {seed}: {dict(zones)}, {settings}, {failure}: {answers}", flush=True)
    assert len(set(answers)) == 1, "the order of the zones decides"


if __name__ == "__main__":
    sys.exit(main(check))
