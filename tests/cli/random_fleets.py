#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows the advice of `nines fleet` on seeded random hosts and fleets.

    random_fleets.py NINES FOLDER FIRST_SEED LAST_SEED

Each advised count is written into a host file, as a user would. That host has the reserve,
and one with a node less in each zone has not. `place --headroom` and `trace` say the same.
"""
import json
import math
import pathlib
import random
import subprocess
import sys

NINES, FOLDER = sys.argv[1], pathlib.Path(sys.argv[2])
DESIGNS = [
    ["configs/designs/guide-corrected.yaml"],
    ["configs/designs/embedded-etcd.yaml"],
    ["configs/designs/guide-corrected.yaml", "--set",
     "controlPlane.statefulSet.scheduling.priorityClassName=system-cluster-critical"],
]


def nines(*words):
    done = subprocess.run([NINES, *words], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 3), (words, done.stderr)
    return done


class Case:
    def __init__(self, seed):
        draw = random.Random(seed)
        self.seed = seed
        self.design = draw.choice(DESIGNS)
        self.zones = list("abcd"[:draw.choice([3, 3, 4])])
        self.count = draw.randint(2, 6)
        self.cpu = draw.choice([4, 8, 16])
        self.usage = draw.choice([0, 20, 45, 60, 75, 90])
        self.host = {"apiVersion": "nines/v1", "kind": "Host", "zones": self.zones,
                     "tenants": draw.randint(2, 40),
                     "storageClasses": [{"name": "fast-ssd", "default": True,
                                         "provisioner": "ebs.csi.aws.com"}]}
        if draw.random() < 0.4:
            self.host["tenantWorkload"] = {
                "requests": {"cpu": draw.randint(1, 3), "memory": f"{draw.randint(1, 8)}Gi"}}

    def files(self, count):
        """The flags for a host with `count` nodes in each zone, and today's load."""
        usage = math.ceil(self.usage * self.count * 100 / count) / 100
        pool = {"count": count, "capacity": {"cpu": self.cpu, "memory": f"{4 * self.cpu}Gi"}}
        path = FOLDER / f"{self.seed}-{count}.yaml"
        path.write_text(json.dumps({**self.host, "usage": f"{usage}%", "nodePools": [pool]}))
        return [*self.design, "-f", str(path)]

    def fleet(self, count):
        done = nines("fleet", *self.files(count), "--method", "crude", "--years", "1", "-j", "1",
                     "-o", "json")
        size = json.loads(done.stdout)["sizes"][0]
        assert (done.returncode == 0) == size["reserves"]["zone_loss"], self.seed
        return size

    def check_others(self, count, size):
        place = json.loads(nines("place", *self.files(count), "--headroom", "--max-sets", "1",
                                 "-o", "json").stdout)
        trace = subprocess.run([NINES, "trace", *self.files(count), "--lose", "zone=a"],
                               capture_output=True, text=True, check=False)
        lacks_room = size["placed"] < size["virtual_clusters"] or any(
            zone["pods_without_room"] > 0 for zone in size["zones"])
        assert place["headroom"]["reserves"] == size["reserves"], (self.seed, count)
        objects = "warning: the host" in trace.stdout or "cannot be placed" in trace.stderr
        assert objects == lacks_room, (self.seed, count, trace.stderr)

    def check(self):
        today = self.fleet(self.count)
        sizes = {self.count: today}
        for reserve, total in today["nodes_needed"].items():
            count, rest = divmod(total, len(self.zones))
            assert rest == 0, self.seed
            assert today["reserves"][reserve] == (count <= self.count), self.seed
            for tried, holds in ((count, True), (count - 1, False)):
                if self.usage * self.count > 100 * tried or tried == 0:
                    assert not holds, self.seed  # no host file can say this
                    continue
                if tried not in sizes:
                    sizes[tried] = self.fleet(tried)
                assert sizes[tried]["reserves"][reserve] == holds, (self.seed, reserve, tried)
                if reserve == "zone_loss":
                    self.check_others(tried, sizes[tried])
        print(self.seed, today["nodes"], today["nodes_needed"])


for number in range(int(sys.argv[3]), int(sys.argv[4]) + 1):
    Case(number).check()
