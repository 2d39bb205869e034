#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Laws that set two counts of `fleet` side by side: equal_placement.py NINES FIRST_SEED LAST_SEED

Each seed gives a dump with small and large pods, in one to three pools that share no pods.

type    A type of equal size and price gets the count of today's type, and does not win.
follow  An order for another type, or for month 12, is followed: this script spreads that load
        over those nodes, and asks again. Nine of ten orders pass, and none lacks more than one
        node in each zone.
pools   A pool's counts do not change with the load of another pool.
"""

import collections
import pathlib
import random
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "oracle"))
from least_nodes import GROWTH, filled_by, fleet, load, spread  # noqa: E402

NINES, TODAY, EQUAL = sys.argv[1], "m5.2xlarge", "m6i.2xlarge"


def ask(pools, *flags):
    """`pools` has the type, the number of nodes and the pods' requests of each pool."""
    items = [item for name, pool in pools.items() for item in spread(name, *pool)]
    return fleet(NINES, items, "-j", "1", *flags)


def cluster(r):
    """Some pools have too few nodes for a zone outage, and others too many."""
    pools = {}
    for name in ["apps", "ops", "batch"][: r.randint(1, 3)]:
        sizes = load(r, r.randint(60, 260) if name == "apps" else r.randint(6, 60))
        pools[name] = (TODAY, filled_by(sizes, TODAY) + r.choice([0, 0, 3, 6]), sizes)
    return pools


def counts(size):
    return {pool["name"]: pool["nodes_needed"] for pool in size["pools"]}


def is_equal_type(pools):
    answer = ask(pools, "--node-sizes", EQUAL)
    rows = {row["name"]: row for row in answer["decision"]["alternatives"]}
    size = answer["sizes"][0]
    return rows[TODAY]["chosen"] and counts(size) == counts(size["node_sizes"][0])


def lack_of(r, kind, n_nodes, sizes):
    """How many more nodes an order needs, once its pods have arrived in a random order."""
    size = ask({"apps": (kind, n_nodes, r.sample(sizes, len(sizes)))})["sizes"][0]
    return size["pools"][0]["nodes_to_add"]


def lacks(r, pools):
    kind, sizes = r.choice(["m5.xlarge", "m5.4xlarge"]), pools["apps"][2]
    resized = ask(pools, "--node-sizes", kind)["sizes"][0]["node_sizes"][0]
    grown = ask(pools, "--growth", GROWTH)["sizes"][-1]
    return [
        lack_of(r, kind, counts(resized)["apps"]["zone_loss"], sizes),
        lack_of(r, TODAY, counts(grown)["apps"]["zone_loss"], 2 * sizes),
    ]


def are_apart(r, pools):
    changed = r.choice(sorted(pools))
    kind, n_nodes, sizes = pools[changed]
    sizes = sizes + load(r, r.randint(200, 500))
    more = pools | {changed: (kind, max(n_nodes, filled_by(sizes, kind)), sizes)}
    before, after = (counts(ask(p)["sizes"][0]) for p in (pools, more))
    return all(before[name] == after[name] for name in pools if name != changed)


def main():
    tried, broken = collections.Counter(), collections.Counter()

    def note(law, seed, holds):
        tried[law] += 1
        broken[law] += not holds
        if not holds:
            print(f"seed {seed}: {law}")

    for seed in range(int(sys.argv[2]), int(sys.argv[3]) + 1):
        r = random.Random(seed)
        pools = cluster(r)
        note("type", seed, is_equal_type(pools))
        for lack in lacks(r, pools):
            note("follow", seed, lack == 0)
            note("follow closely", seed, lack <= 3)
        if len(pools) > 1:
            note("pools", seed, are_apart(r, pools))
    print(", ".join(f"{law}: {broken[law]} of {tried[law]} broken" for law in tried))
    assert broken["type"] == broken["follow closely"] == broken["pools"] == 0
    assert broken["follow"] <= tried["follow"] / 10


main()
