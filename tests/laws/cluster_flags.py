#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Law: the flags that describe a cluster give the answer of the equal host file.

    cluster_flags.py NINES FIRST_SEED LAST_SEED

Each seed draws a cluster, and asks `fleet`, `compare` and `run` about it in three ways: with
the flags, with the file that `import` prints for them, and with a file that is written here.
That one deals out the nodes like cards, and states the size of their type. Only the name
of the input may differ in the JSON.
"""
import copy
import json
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

DESIGN = str(Path(__file__).resolve().parents[2] / "configs/reviews/vcluster.yaml")
QUICK = ["--years", "1", "--method", "crude", "-j", "1", "-o", "json"]
# Only a file has lines that an answer can name.
LINES = re.compile(r"(?<=INPUT):\d+:\d+| \(cluster\.yaml:\d+\)")
# The type, its cloud, and its CPUs and memory as the cloud advertises them.
TYPES = [("m6i.2xlarge", "aws", 8, "32Gi"), ("r6i.xlarge", "aws", 4, "32Gi"),
         ("n2-standard-8", "gcp", 8, "32Gi"), ("Standard_D4s_v5", "azure", 4, "16Gi"),
         ("6x24Gi", None, 6, "24Gi"), ("12x40Gi=0.41/h", None, 12, "40Gi")]


def draw(rng):
    """Returns the flags and the host file of a random cluster."""
    name, cloud, cpus, memory = rng.choice(TYPES)
    zones = list("abcd"[:rng.randint(1, 4)])
    dealt = [zones[i % len(zones)] for i in range(rng.randint(max(3, len(zones)), 11))]
    flags = ["--nodes", str(len(dealt)), "--node-type", name, "--zones", str(len(zones))]
    host = {"apiVersion": "nines/v1", "kind": "Host", "zones": zones, "nodePools": []}
    node = {"capacity": {"cpu": cpus, "memory": memory}}
    if cloud:
        host["catalog"] = cloud
        node["labels"] = {"node.kubernetes.io/instance-type": name}
    if "=" in name:
        node["price"] = name.split("=")[1]
    if rng.random() < 0.25:
        host["catalog"] = "on-prem"
        flags += ["--catalog", "on-prem"]
    if rng.random() < 0.8:
        host["usage"] = f"{rng.randint(5, 70)}%"
        flags += ["--usage", host["usage"]]
    elif cloud == "aws" and host["catalog"] == "aws":
        node["labels"]["nines/daemonsets"] = "eks"
    for count in sorted({dealt.count(zone) for zone in zones}, reverse=True):
        own = [zone for zone in zones if dealt.count(zone) == count]
        host["nodePools"].append(copy.deepcopy(
            {"count": count, **node, **({} if own == zones else {"zones": own})}))
    return flags, host


def ask(nines, words, name):
    """Returns the exit code and the answer, without the input's name and the time taken."""
    done = subprocess.run([nines, *words], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 3, 4), (words, done.stderr)
    return done.returncode, json.loads(
        LINES.sub("", done.stdout.replace(name, "INPUT")),
        object_hook=lambda o: {k: v for k, v in o.items() if k not in ("cpu_s", "wall_s")})


def differences(a, b, path=""):
    """Returns the paths at which two answers differ."""
    if isinstance(a, dict) and isinstance(b, dict) and a.keys() == b.keys():
        return [d for key in a for d in differences(a[key], b[key], f"{path}.{key}")]
    if isinstance(a, (list, tuple)) and type(a) is type(b) and len(a) == len(b):
        return [d for i, pair in enumerate(zip(a, b)) for d in differences(*pair, f"{path}[{i}]")]
    return [] if a == b else [f"{path}: {a!r:.80} != {b!r:.80}"]


def check(nines, seed, folder):
    """Returns the breaches of the law for one seed."""
    flags, host = draw(random.Random(seed))
    written, imported = folder / "written/cluster.yaml", folder / "imported/cluster.yaml"
    # A design's hash follows the order of the labels, so the file keeps that of the flags.
    texts = {written: yaml.safe_dump(host, sort_keys=False),
             imported: subprocess.check_output([nines, "import", *flags], text=True)}
    for path, text in texts.items():
        path.parent.mkdir(exist_ok=True)
        path.write_text(text)
    breaches = []
    for question in (["fleet", "--growth", "4%/month"], ["run", DESIGN],
                     ["compare", DESIGN, "--replicas", "3,5"]):
        by_flags = ask(nines, question + QUICK + flags, "<flags>")
        for path in (written, imported):
            by_file = ask(nines, question + QUICK + ["-f", str(path)], str(path))
            breaches += [f"seed {seed}: {question[0]} {' '.join(flags)}, {path.parent.name}: {d}"
                         for d in differences(by_flags, by_file)]
    return breaches


def main(nines, first, last):
    with tempfile.TemporaryDirectory() as folder:
        breaches = [breach for seed in range(int(first), int(last) + 1)
                    for breach in check(nines, seed, Path(folder))]
    print("\n".join(breaches) or f"the law holds for the seeds {first} to {last}")
    return bool(breaches)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
