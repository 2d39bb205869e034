#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real kube-apiserver judges the patch of every rule of lint.

    admitted_patches.py NINES PRINT_OBJECTS [RULE...]

In a namespace of its own, the server must accept each sample, the update to the patched
sample, and a pod of each template before and after it. An update may be refused only for an
immutable field of a StatefulSet, and only if the patch has a migration; that StatefulSet is
then created anew. For vCluster values, the objects are those that nines renders.
The exception is an object with a removed API version, which the server must reject at first.

A pod inside a vCluster meets two API servers. So the pod that the server returns is sent to it
again, as the syncer sends it to the host cluster.

The rules are those that NINES lists, so a rule without a sample fails the check.

No patch may lower a request or a limit of a pod as the server admits it. Generated designs under
a LimitRange test that too, and that nines refuses exactly those that the server rejects.
"""
import collections
import copy
import json
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

from api_server import api_server
from rule_samples import PATCHED, SYNC_NAMESPACES, SYNCED, TEMPTING, WITHOUT_OBJECTS

sys.path.append(str(Path(__file__).parents[1] / "laws"))
from patch_laws import check_not_lowered, under_limit_range  # noqa: E402

NINES, PRINT_OBJECTS, *CHOSEN = sys.argv[1:]
WORKLOADS = ("Deployment", "StatefulSet")
POLICIES = ("PriorityClass", "ResourceQuota", "LimitRange", "PodDisruptionBudget")
N_SEEDS = 60
IMMUTABLE = "updates to statefulset spec for fields other than"
UNKNOWN_VERSION = "no matches for kind"


def output(*command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def complete(workload, objects):
    """nines renders pods, but no templates and no images. The first pod gives the template."""
    name = workload["metadata"]["name"]
    pod = next(thing for thing in objects if thing["kind"] == "Pod" and
               thing["metadata"]["name"] == f"{name}-0")
    spec = pod["spec"]
    for container in spec["containers"] + spec.get("initContainers", []):
        container["image"] = "example.com/image:1"
    del spec["priority"]
    spec.pop("volumes", None)
    workload["spec"]["template"] = {"metadata": {"labels": pod["metadata"]["labels"]}, "spec": spec}
    for claim in objects:
        if claim["metadata"]["name"] == f"data-{name}-0":
            workload["spec"]["volumeClaimTemplates"] = [
                {"metadata": {"name": "data"}, "spec": claim["spec"]}]


def objects_of(path):
    documents = list(yaml.safe_load_all(path.read_text()))
    if "controlPlane" not in documents[0]:
        objects = [doc for doc in documents
                   if doc.get("kind") not in ("Host", "Node", "Workloads", None)]
    else:
        rendered = list(yaml.safe_load_all(output(PRINT_OBJECTS, path)))
        objects = [thing for thing in rendered if thing["kind"] in POLICIES + WORKLOADS]
        for thing in objects:
            if thing["kind"] in WORKLOADS:
                complete(thing, rendered)
    for thing in objects:
        thing["metadata"].pop("namespace", None)
    return objects


def pod_of(workload):
    template = copy.deepcopy(workload["spec"]["template"])
    template["metadata"]["name"] = workload["metadata"]["name"]
    if workload["kind"] == "Deployment":
        template["metadata"]["labels"]["pod-template-hash"] = "1"
    for claim in workload["spec"].get("volumeClaimTemplates", []):
        name = claim["metadata"]["name"]
        template["spec"].setdefault("volumes", []).append(
            {"name": name, "persistentVolumeClaim": {"claimName": name}})
    return {"apiVersion": "v1", "kind": "Pod", **template}


def is_synced(path, pod):
    return "runsIn: vcluster" in path.read_text() or "coredns" in pod["metadata"]["name"]


def create_pods(kubectl, space, pods, when):
    """Returns the pods as the server has admitted them."""
    done = kubectl("create", "--dry-run=server", "-n", space, "-f", "-",
                   "-o", "jsonpath={@}{'\\n'}", objects=pods)
    assert done.returncode == 0, f"a pod {when}: {done.stderr}"
    return [json.loads(line) for line in done.stdout.splitlines()]


def drop_label_keys(pod):
    """Unless namespaces are synced, the syncer builds each affinity term anew from its selector
    and its topology key (vCluster's translatePodAffinityTerm)."""
    for kind in "podAffinity", "podAntiAffinity":
        for terms in pod["spec"].get("affinity", {}).get(kind, {}).values():
            for term in terms:
                for key in "matchLabelKeys", "mismatchLabelKeys":
                    term.get("podAffinityTerm", term).pop(key, None)


def admit_copies(kubectl, space, path, when, syncs_namespaces):
    pods = [pod_of(thing) for thing in objects_of(path) if thing["kind"] in WORKLOADS]
    synced = [pod for pod in pods if is_synced(path, pod)]
    if synced:
        copies = [{**pod, "metadata": {key: pod["metadata"][key] for key in ("name", "labels")},
                   "status": {}} for pod in create_pods(kubectl, space, synced, when)]
        if not syncs_namespaces:
            for pod in copies:
                drop_label_keys(pod)
        create_pods(kubectl, space, copies, f"that is synced {when}")


def admit(kubectl, space, objects, when, has_migration=False):
    """Returns the resources of the admitted containers, by pod and container."""
    done = kubectl("apply", "-n", space, "-f", "-", objects=objects)
    if has_migration and IMMUTABLE in done.stderr:
        kubectl("delete", "statefulsets", "--all", "-n", space)
        done = kubectl("apply", "-n", space, "-f", "-", objects=objects)
    assert done.returncode == 0, f"{when}: {done.stderr}"
    pods = [pod_of(thing) for thing in objects if thing["kind"] in WORKLOADS]
    return {(pod["metadata"]["name"], container["name"]): container["resources"]
            for pod in create_pods(kubectl, space, pods, when)
            for container in pod["spec"]["containers"]}


def admit_patched(kubectl, space, path, before, has_migration=False):
    after = admit(kubectl, space, objects_of(path), "after the patch", has_migration)
    # A patch must also work where the syncer copies the most.
    admit_copies(kubectl, space, path, "after the patch", syncs_namespaces=True)
    assert before, "the server has returned no pod"
    check_not_lowered(before.values(), [after[key] for key in before])


def findings_of(rule, path):
    findings = json.loads(output(NINES, "lint", path, "--rules", rule, "--no-price",
                                 "--fail-on", "never", "-o", "json"))["findings"]
    assert findings, "the sample lacks the finding"
    return findings


def settings_of(findings):
    return [setting for finding in findings for setting in finding["set"]
            if not setting.startswith(("host.", "workloads."))]


def write_fix(rule, path, findings):
    """A fix that is left to the user, such as the removal of a pin, is named by its settings."""
    before = path.read_text()
    for steps in [rule], settings_of(findings):
        if steps and path.read_text() == before:
            flags = [f"--step={step}" for step in steps]
            subprocess.run([NINES, "lint", path, "--no-price", "--write", *flags],
                           capture_output=True, check=False)
    return path.read_text() != before


def without_removed(kubectl, space, objects):
    """The server confirms the finding removed-api: it does not know some object's version."""
    known = [thing for thing in objects if UNKNOWN_VERSION not in
             kubectl("apply", "--dry-run=server", "-n", space, "-f", "-", objects=[thing]).stderr]
    assert known != objects, "the server still has the API version"
    return known


def judge(kubectl, space, rule, path, must_change):
    findings = findings_of(rule, path)
    assert kubectl("create", "namespace", space).returncode == 0
    objects = objects_of(path)
    if rule == "removed-api":
        objects = without_removed(kubectl, space, objects)
    before = admit(kubectl, space, objects, "before the patch")
    if not write_fix(rule, path, findings):
        assert not must_change, "the fix is not written"
        return "left out"
    admit_patched(kubectl, space, path, before,
                  any(finding["needs_migration"] for finding in findings))
    return "admitted"


def judge_generated(kubectl, space, path):
    assert kubectl("create", "namespace", space).returncode == 0
    objects = objects_of(path)
    done = subprocess.run([NINES, "lint", path, "--no-price", "--write"], capture_output=True,
                          text=True, check=False)
    try:
        before = admit(kubectl, space, objects, "before the patch")
    except AssertionError as rejection:
        assert done.returncode == 2, f"only the server rejects {rejection}"
        return "rejected by both"
    assert done.returncode != 2, f"only nines refuses it: {done.stderr}"
    admit_patched(kubectl, space, path, before)
    return "not lowered"


def judge_synced(kubectl, space, path):
    assert kubectl("create", "namespace", space).returncode == 0
    answer = output(NINES, "run", path, "--service", "web", "--years", "0.1", "--method", "crude")
    is_doubted = "rejects a synced pod" in " ".join(answer.split())
    try:
        admit_copies(kubectl, space, path, "as written", SYNC_NAMESPACES in path.read_text())
    except AssertionError as rejection:
        assert is_doubted and "that is synced" in str(rejection), \
            f"only the server rejects {rejection}"
        return "doubted and rejected"
    assert not is_doubted, "nines doubts a pod whose copy the server admits"
    return "synced"


def judge_without_objects(rule, path):
    settings = settings_of(findings_of(rule, path))
    assert not settings or "ControlPlane" in path.read_text(), f"its fix sets {settings}"
    return "without objects"


def main(folder):
    rules = [line.split()[0] for line in output(NINES, "explain", "findings").splitlines()
             if line.split()[1:2] in (["error"], ["warning"], ["note"])]
    assert set(rules) == {*PATCHED, *WITHOUT_OBJECTS}, \
        f"rules and samples differ in {set(rules) ^ {*PATCHED, *WITHOUT_OBJECTS}}"
    cases = [(rule, table, text) for rule in CHOSEN or rules
             for table in (PATCHED, TEMPTING, WITHOUT_OBJECTS) for text in table.get(rule, [])]
    if not CHOSEN:
        cases += [(f"seed {seed}", None, under_limit_range(seed)) for seed in range(N_SEEDS)]
        cases += [("a synced pod", SYNCED, text) for text in SYNCED]
    counts = collections.Counter()
    with api_server(folder) as kubectl:
        version = json.loads(kubectl("version", "-o", "json").stdout)["serverVersion"]["gitVersion"]
        for i, (rule, table, text) in enumerate(cases):
            path = folder / "sample.yaml"
            path.write_text(text)
            try:
                counts[judge_without_objects(rule, path) if table is WITHOUT_OBJECTS else
                       judge_synced(kubectl, f"case-{i}", path) if table is SYNCED else
                       judge_generated(kubectl, f"case-{i}", path) if table is None else
                       judge(kubectl, f"case-{i}", rule, path, table is PATCHED)] += 1
            except AssertionError as error:
                counts["WRONG"] += 1
                print(f"{rule}: {str(error).strip()}\n    {' '.join(text.split())}", flush=True)
    print(f"kube-apiserver {version}, {len(CHOSEN or rules)} rules: {dict(counts)}")
    return "WRONG" in counts


with tempfile.TemporaryDirectory() as name:
    sys.exit(main(Path(name)))
