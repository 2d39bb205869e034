#!/usr/bin/env -S python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares 3, 5 and 7 replicas of ten designs under many seeds.

    choice_across_seeds.py PROGRAM FIRST_SEED LAST_SEED [FLAG...]

All answers for a design recommend one size, except those whose JSON calls the choice undecided.
Most designs have one zone on own servers, where the noise is largest beside the differences.
"""
import collections
import json
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
KUBEADM = "configs/designs/kubeadm-3-nodes-1-zone.yaml"
DESIGNS = [
    [KUBEADM],
    [KUBEADM, "--set", "nodes=1"],
    [KUBEADM, "--set", "zones={a,b}"],
    [KUBEADM, "--catalog", "aws"],
    ["configs/designs/kubeadm-3-nodes-3-zones.yaml"],
    ["configs/reviews/talconfig.yaml"],
    ["configs/designs/embedded-etcd.yaml"],
    ["configs/designs/single-replica.yaml"],
    ["configs/applications/zookeeper.yaml"],
    ["configs/applications/web.yaml"]]


def choice_of(program, design, seed, flags):
    done = subprocess.run([program, "compare", *design, "--replicas", "3,5,7", "--seed", str(seed),
                           "-j", "1", "-o", "json", *flags],
                          capture_output=True, text=True, check=True, cwd=ROOT)
    advice = json.loads(done.stdout)["advice"]
    return advice["design"], advice["undecided_against"] is not None


def main():
    program = pathlib.Path(sys.argv[1]).resolve()
    seeds = range(int(sys.argv[2]), int(sys.argv[3]) + 1)
    n_failed = 0
    for design in DESIGNS:
        counts = collections.Counter(choice_of(program, design, seed, sys.argv[4:])
                                     for seed in seeds)
        is_steady = sum(not is_open for _, is_open in counts) <= 1
        words = [f"{name}{' (undecided)' * is_open}: {n}" for (name, is_open), n in counts.items()]
        print("ok" if is_steady else "FAILED", *design, "->", "; ".join(words), flush=True)
        n_failed += not is_steady
    return 1 if n_failed else 0


if __name__ == "__main__":
    sys.exit(main())
