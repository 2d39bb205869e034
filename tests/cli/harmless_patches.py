#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What holds after `--write` of any command.

    harmless_patches.py NINES FIRST_SEED LAST_SEED    one generated application for each seed
    harmless_patches.py NINES SAMPLE...               each sample with each command

The check on pull requests never calls the edit worse. If the pods found nodes at their
autoscalers' maximum before the edit, they still do. A single pod without a Service stays
single. The seed chooses the application, its weaknesses, the nodes and the command.
"""
import collections
import os
import random
import subprocess
import sys
import tempfile

import yaml

import laws

ROUGH = ["--precision", "20%", "-j", "1"]
COMMANDS = [["lint", "--no-price"], ["run", *ROUGH], ["lint", "-j", "1"], ["audit", *ROUGH],
            ["compare", "--replicas", "3,5", *ROUGH], ["run", "--years", "2", "-j", "1"],
            ["plan", "--slo", "99.9", "--vary", "replicas=3", *ROUGH]]
HOSTS = [[], ["-f", "configs/hosts/three-zones.yaml"], ["-f", "configs/hosts/one-zone.yaml"],
         ["-f", "configs/hosts/uneven-zones.yaml"]]


def weaken(rng, thing):
    """Gives a workload some findings. Returns its autoscaler, if it gets one."""
    name, pod = thing["metadata"]["name"], laws.pod_of(thing)
    thing["spec"]["replicas"] = rng.choice([1, 1, 2, 3])
    pod["containers"][0]["resources"] = {"requests": {"cpu": rng.choice(["100m", "500m"])}}
    if rng.random() < 0.8:
        del pod["topologySpreadConstraints"]
    if rng.random() < 0.25:  # it has no selector, so it has no effect yet
        pod["affinity"] = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
            {"topologyKey": "kubernetes.io/hostname"}]}}
    if rng.random() < 0.5:
        return []
    scaler = laws.kube("HorizontalPodAutoscaler", name, "autoscaling/v2", spec={
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": name},
        "minReplicas": thing["spec"].pop("replicas"), "maxReplicas": rng.choice([4, 12, 30])})
    scaler["metadata"]["namespace"] = thing["metadata"]["namespace"]
    return [scaler]


def generate(rng):
    objects, _ = laws.application(rng)
    for thing in list(filter(laws.is_workload, objects)):
        objects += weaken(rng, thing)
    poller = laws.workload("poller", "example.com/poller")
    poller["spec"]["replicas"] = 1
    return yaml.safe_dump_all(objects + [poller])


def documents(text):
    return [doc for doc in yaml.safe_load_all(text) if doc]


def at_maximum(text):
    objects = documents(text)
    for thing in objects:
        if thing.get("kind") == "HorizontalPodAutoscaler":
            thing["spec"]["minReplicas"] = thing["spec"]["maxReplicas"]
    return yaml.safe_dump_all(objects)


def judge(program, folder, before, command, host):
    def nines(name, text, *words):
        path = os.path.join(folder, name)
        with open(path, "w") as out:
            out.write(text)
        return subprocess.run([program, *words, path, *host], capture_output=True, text=True)

    def fits(text):
        return nines("peak.yaml", at_maximum(text), "lint", "--no-price",
                     "--rules", "unplaced").returncode == 0

    done = nines("new/app.yaml", before, *command, "--write")
    assert done.returncode in (0, 2, 3, 4), done.stderr
    with open(os.path.join(folder, "new/app.yaml")) as source:
        after = source.read()
    if after == before:
        return "refused" if done.returncode == 2 else "unchanged"
    old = os.path.join(folder, "old/app.yaml")
    with open(old, "w") as out:
        out.write(before)
    kinds = {doc.get("kind") for doc in documents(before)}
    has_objects = bool(kinds & {"Deployment", "StatefulSet"})
    verdict = nines("new/app.yaml", after, "audit" if has_objects else "compare", *ROUGH,
                    "--fail-on", "worse", old)
    assert verdict.returncode in (0, 4), verdict.stdout + verdict.stderr
    if "maxReplicas" in before:
        assert fits(after) or not fits(before), "the maximum does not fit"
    pollers = [doc for doc in documents(after)
               if doc.get("kind") == "Deployment" and doc["metadata"]["name"] == "poller"]
    assert all(doc["spec"]["replicas"] == 1 for doc in pollers), "two pollers"
    return "edited"


def cases(words):
    if words[0].isdigit():
        for seed in range(int(words[0]), int(words[1]) + 1):
            rng = random.Random(seed)
            yield f"seed {seed}", generate(rng), COMMANDS[seed % len(COMMANDS)], rng.choice(HOSTS)
        return
    for sample in words:
        with open(sample) as source:
            text = source.read()
        for command in COMMANDS:
            yield sample, text, command, []


def main():
    counts = collections.Counter()
    for name, text, command, host in cases(sys.argv[2:]):
        with tempfile.TemporaryDirectory() as folder:
            for revision in ("old", "new"):
                os.mkdir(os.path.join(folder, revision))
            try:
                counts[judge(sys.argv[1], folder, text, command, host)] += 1
            except AssertionError as error:
                counts["wrong"] += 1
                print(f"{name}, {' '.join(command + host)}: {error}", flush=True)
    print(dict(counts))
    return counts["wrong"] > 0 or counts["edited"] == 0


if __name__ == "__main__":
    sys.exit(main())
