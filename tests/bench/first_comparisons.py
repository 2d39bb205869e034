# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates the comparisons that a new user is likely to try first.

Each of eight designs meets each of the five catalogues. The number of a comparison is the
seed of the rest: one to three zones, 3 to 12 nodes, and a requirement or none.
"""
import json
import random

CATALOGS = ["aws", "gcp", "azure", "on-prem", "homelab"]
ON = {"enabled": True}
LOW_MEMORY = {"statefulSet": {"resources": {"limits": {"memory": "480Mi"}}}}
STORES = {
    "SQLite": {"database": {"embedded": ON}},
    "embedded etcd": {"etcd": {"embedded": ON}},
    "deployed etcd": {"etcd": {"deploy": ON}},
    "etcd with 480Mi": {"etcd": {"deploy": ON | LOW_MEMORY}},
    "external etcd": {"etcd": {"external": ON | {"endpoint": "etcd.example.org:2379"}}},
    "external database": {"database": {"external": ON | {"dataSource": "postgres://db/a"}}},
}
DESIGNS = [*STORES, "ControlPlane", "application"]
APPLICATIONS = ["web", "zookeeper", "patroni"]
COUNT = len(DESIGNS) * len(CATALOGS)


def write(path, tree):
    path.write_text(json.dumps(tree) + "\n")
    return str(path)


def generate(number, folder):
    """Writes the files of one comparison to the folder. Returns its title and its arguments."""
    draw = random.Random(number)
    design, catalog = DESIGNS[number // len(CATALOGS)], CATALOGS[number % len(CATALOGS)]
    zones = 1 if catalog == "homelab" else draw.randint(1, 3)
    count = draw.choice([n for n in (1, 2, 3, 4, 8) if 3 <= n * zones <= 12])
    slo = {"homelab": "99", "on-prem": "99.9"}.get(catalog, "99.95")
    requirement = draw.choice([[], [], [], ["--slo", slo], ["--slo", slo], ["--survive", "node"],
                               ["--survive", "zone"]])
    site = {"apiVersion": "nines/v1", "catalog": catalog, "zones": list("abc"[:zones])}
    path = folder / f"design-{number}.yaml"
    if design == "ControlPlane":
        files = [write(path, site | {"kind": "ControlPlane"})]
        size = f"{zones} zones"
    else:
        if design == "application":
            design = APPLICATIONS[number % len(APPLICATIONS)]
            path = f"configs/applications/{design}.yaml"
        else:
            write(path, {"controlPlane": {"backingStore": STORES[design]}})
        pools = [{"count": count, "capacity": {"cpu": 8, "memory": "32Gi"}}]
        host = write(folder / f"host-{number}.yaml", site | {"kind": "Host", "nodePools": pools})
        files = [str(path), "-f", host]
        size = f"{zones}x{count} nodes"
    title = " ".join([f"{number}. {design}, {catalog}, {size}", *requirement])
    return title, ["compare", *files, "--replicas", "3,5,7", *requirement]
