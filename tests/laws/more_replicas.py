#!/usr/bin/env -S python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""A law: among rows with fixes, five replicas on enough nodes never tolerate less than three.

    more_replicas.py PROGRAM FIRST_SEED LAST_SEED

Odd seeds give an application that needs a single pod, whose second replica is a paid fix.
"""
import pathlib
import random
import sys

from comparison_rows import FAILURES, ask
from followed_advice import block_yaml, main, random_host, random_vcluster, workload
from joined_stores import container_of


def application(rng):
    """Returns the manifests, and the workload to vary."""
    links = [{"name": "API_URL", "value": "http://api:80"}]
    parts = workload(rng, "api", "Deployment", 1, {"image": "example.org/api:1"})
    varied = rng.choice(["front", "zk"])
    if varied == "zk":
        links.append({"name": "ZK_HOSTS", "value": "zk:80"})
        parts += workload(rng, "zk", "StatefulSet", 3, container_of("zookeeper:3.9"))
    front = workload(rng, "front", "Deployment", 3, {"image": "example.org/front:1", "env": links})
    return front + parts, f"{varied}="


def check(program, seed):
    rng = random.Random(seed)
    design, varied = application(rng) if seed % 2 else (random_vcluster(rng), "")
    host = [{**random_host(rng)[0], "zones": ["a", "b", "c"], "usage": "0%"}]
    for name, documents in (("design.yaml", design), ("host.yaml", host)):
        texts = ("".join(block_yaml(tree)) for tree in documents)
        pathlib.Path(name).write_text("---\n".join(texts), encoding="utf-8")
    summary = ask(program, "compare", "design.yaml", "--replicas", f"{varied}3,5")[1]["summary"]
    print(seed, summary["headline"], flush=True)
    last = {row["design"].split()[0]: row for row in summary["rows"]}
    three, five = last["3"], last["5"]
    assert FAILURES.index(five["survives"]) >= FAILURES.index(three["survives"]), \
        f"five survive {five['survives']}, and three {three['survives']}"
    for failure in ("if_a_zone_fails", "if_a_node_fails_in_a_drain"):
        assert five[failure]["stays_up"] or not three[failure]["stays_up"], f"five lose {failure}"


if __name__ == "__main__":
    sys.exit(main(check))
