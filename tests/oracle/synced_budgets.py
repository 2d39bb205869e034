#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds the PodDisruptionBudgets inside a vCluster to what a real host cluster does with them.

    synced_budgets.py check NINES     compares nines with the recording
    synced_budgets.py record NINES    writes the recording anew

Recording needs kubectl, and a KUBECONFIG that leads to a control plane made for tests, with
the disruption controller and without kubelets. Each case gets three Ready pods that belong
to a Service, as the syncer's copies do, and a budget. Then one pod's node is drained.
The first case has the budget that nines writes.
"""
import json
import os
import subprocess
import sys
import tempfile
import time

import yaml

RECORDING = os.path.join(os.path.dirname(__file__), "..", "data", "synced_budgets.json")
AMOUNTS = [{"maxUnavailable": 1}, {"maxUnavailable": "50%"}, {"minAvailable": "50%"},
           {"minAvailable": 1}, {"minAvailable": 3}]
LABELS = {"app": "web"}
POD = {"containers": [{"name": "web", "image": "example.com/web:1"}],
       "terminationGracePeriodSeconds": 0}
TENANT = [
    {"controlPlane": {}, "sync": {"toHost": {"podDisruptionBudgets": {"enabled": True}}}},
    {"apiVersion": "nines/v1", "kind": "Workloads", "runsIn": "vcluster"},
    {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {
        "replicas": 3, "selector": {"matchLabels": dict(LABELS)},
        "template": {"metadata": {"labels": dict(LABELS)}, "spec": POD}}}]


def budget(amount):
    return {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "web"},
            "spec": {**amount, "selector": {"matchLabels": dict(LABELS)}}}


def lint(program, documents, *flags):
    """Returns the exit code, and the documents of the file afterwards."""
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "tenant.yaml")
        with open(path, "w") as out:
            yaml.safe_dump_all(documents, out)
        code = subprocess.run([program, "lint", path, "--no-price", *flags],
                              capture_output=True).returncode
        assert code in (0, 3), f"lint ends with {code}"
        with open(path) as source:
            return code, list(yaml.safe_load_all(source))


def written_budget(program, *existing):
    return lint(program, TENANT + list(existing), "--rules", "no-budget,blocked-drains",
                "--write")[1][-1]


def kubectl(*words, thing=None, check=True):
    return subprocess.run(["kubectl", *words], input=thing and json.dumps(thing),
                          capture_output=True, text=True, check=check)


def drain(space, pdb):
    def create(kind, name, metadata=None, **fields):
        thing = {"apiVersion": "v1", "kind": kind,
                 "metadata": {"name": name, **(metadata or {})}, **fields}
        return json.loads(kubectl("create", "-n", space, "-f-", "-ojson", thing=thing).stdout)

    create("Namespace", space)
    uid = create("Service", "vcluster", spec={"ports": [{"port": 443}]})["metadata"]["uid"]
    owner = {"apiVersion": "v1", "kind": "Service", "name": "vcluster", "uid": uid,
             "controller": True}
    ready = {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
    for i in range(3):
        create("Node", f"{space}-{i}")
        create("Pod", f"web-{i}", {"labels": LABELS, "ownerReferences": [owner]},
               spec={**POD, "nodeName": f"{space}-{i}"})
        kubectl("patch", "-n", space, "pod", f"web-{i}", "--subresource=status",
                "-p", json.dumps(ready))
    kubectl("create", "-n", space, "-f-", thing=pdb)
    time.sleep(3)  # for the disruption controller
    finishes = kubectl("drain", f"{space}-0", "--timeout=12s", check=False).returncode == 0
    status = json.loads(kubectl("get", "-n", space, "pdb", "web", "-ojson").stdout)["status"]
    return {"budget": pdb, "drain_finishes": finishes,
            "message": status["conditions"][0]["message"]}


def record(program):
    budgets = [written_budget(program)] + [budget(amount) for amount in AMOUNTS]
    version = json.loads(kubectl("version", "-ojson").stdout)["serverVersion"]["gitVersion"]
    cases = [drain(f"synced-{i}", pdb) for i, pdb in enumerate(budgets)]
    with open(RECORDING, "w") as out:
        out.write(f'{{"kubernetes": "{version}", "cases": [\n')
        out.write(",\n".join(map(json.dumps, cases)) + "]}\n")


def check(program):
    with open(RECORDING) as source:
        cases = json.load(source)["cases"]
    working = [case["budget"] for case in cases if case["drain_finishes"]]
    assert written_budget(program) in working, "the new budget is not known to work"
    for case in cases:
        code, _ = lint(program, TENANT + [case["budget"]], "--rules", "blocked-drains")
        assert (code == 0) == case["drain_finishes"], case
        assert written_budget(program, case["budget"]) in working, case


if __name__ == "__main__":
    {"record": record, "check": check}[sys.argv[1]](sys.argv[2])
