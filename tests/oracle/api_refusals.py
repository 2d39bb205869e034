#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds the check on pull requests to what a real API server refuses and accepts.

    api_refusals.py check NINES    compares nines with the recording
    api_refusals.py record         writes the recording anew

Recording needs kubectl, and a KUBECONFIG that leads to a control plane made for tests. Each
case gets its own namespace there: the old object is applied, and then the new one.
"""
import copy
import json
import os
import subprocess
import sys
import tempfile

RECORDING = os.path.join(os.path.dirname(__file__), "..", "data", "api_refusals.json")
CLAIM = "spec.volumeClaimTemplates.0."
POD = "spec.template.spec."
MAIN = POD + "containers.0."
MOUNT = {"name": "data", "mountPath": "/data"}
REMOVED = object()


def workload(kind, **spec):
    main = {"name": "main", "image": "example.com/a:1", "volumeMounts": [MOUNT],
            "resources": {"requests": {"cpu": "250m", "memory": "512Mi"},
                          "limits": {"cpu": "1", "memory": "1Gi"}}}
    pod = {"containers": [main], "volumes": [{"name": "data", "emptyDir": {}}]}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "a"}, "spec": {
        "selector": {"matchLabels": {"app": "a"}},
        "template": {"metadata": {"labels": {"app": "a", "tier": "b"}}, "spec": pod}, **spec}}


def changed(thing, changes):
    thing = copy.deepcopy(thing)
    for path, value in changes.items():
        *steps, last = [int(key) if key.isdigit() else key for key in path.split(".")]
        owner = thing
        for key in steps:
            owner = owner[key]
        if value is REMOVED:
            del owner[last]
        else:
            owner[last] = value
    return thing


WEB = workload("Deployment")
TEMPLATE = {"metadata": {"name": "data"}, "spec": {
    "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
STORE = changed(workload("StatefulSet", serviceName="a", volumeClaimTemplates=[TEMPLATE]),
                {POD + "volumes": REMOVED})
LABELLED = changed(STORE, {CLAIM + "metadata.labels": {"chart": "a-1", "tag": "1"}})
JOB = {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "job"}, "spec": {
    "schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": {
        **WEB["spec"]["template"]["spec"], "restartPolicy": "Never"}}}}}}
JOB_POD = "spec.jobTemplate." + POD
OVER = {"requests": {"memory": "2Gi"}, "limits": {"memory": "1Gi"}}

CASES = {
    "claim: a new label": (STORE, {CLAIM + "metadata.labels": {"team": "a"}}),
    "claim: another value of a label": (LABELLED, {CLAIM + "metadata.labels.chart": "a-2"}),
    "claim: another value of the label tag": (LABELLED, {CLAIM + "metadata.labels.tag": "2"}),
    "claim: labels in another order": (LABELLED, {CLAIM + "metadata.labels":
                                                  {"tag": "1", "chart": "a-1"}}),
    "claim: a new annotation": (STORE, {CLAIM + "metadata.annotations": {"a": "b"}}),
    "claim: empty labels": (STORE, {CLAIM + "metadata.labels": {}}),
    "claim: a null time": (STORE, {CLAIM + "metadata.creationTimestamp": None}),
    "claim: its kind": (STORE, {CLAIM + "apiVersion": "v1",
                                CLAIM + "kind": "PersistentVolumeClaim"}),
    "claim: the default status": (STORE, {CLAIM + "status": {"phase": "Pending"}}),
    "claim: the default mode": (STORE, {CLAIM + "spec.volumeMode": "Filesystem"}),
    "claim: block mode": (STORE, {CLAIM + "spec.volumeMode": "Block"}),
    "claim: the size in another unit": (STORE, {
        CLAIM + "spec.resources.requests.storage": "1024Mi"}),
    "claim: a larger size": (STORE, {CLAIM + "spec.resources.requests.storage": "2Gi"}),
    "claim: a named class": (STORE, {CLAIM + "spec.storageClassName": "gp3"}),
    "claim: an empty class": (STORE, {CLAIM + "spec.storageClassName": ""}),
    "claim: a null class": (STORE, {CLAIM + "spec.storageClassName": None}),
    "claim: another access mode": (STORE, {CLAIM + "spec.accessModes": ["ReadWriteOncePod"]}),
    "claim: a second template": (STORE, {"spec.volumeClaimTemplates": [
        TEMPLATE, changed(TEMPLATE, {"metadata.name": "logs"})]}),
    "set: its own labels": (STORE, {"metadata.labels": {"team": "a"}}),
    "set: another Service": (STORE, {"spec.serviceName": "b"}),
    "set: the default policy": (STORE, {"spec.podManagementPolicy": "OrderedReady"}),
    "set: another policy": (STORE, {"spec.podManagementPolicy": "Parallel"}),
    "set: another selector": (STORE, {"spec.selector.matchLabels.tier": "b"}),
    "deployment: another selector": (WEB, {"spec.selector.matchLabels.tier": "b"}),
    "request: memory above its limit": (WEB, {MAIN + "resources.requests.memory": "2Gi"}),
    "request: memory at its limit": (WEB, {MAIN + "resources.requests.memory": "1024Mi"}),
    "request: a limit of 1G below 1Gi": (WEB, {MAIN + "resources.requests.memory": "1Gi",
                                               MAIN + "resources.limits.memory": "1G"}),
    "request: a lower limit of CPU": (WEB, {MAIN + "resources.limits.cpu": 0.2}),
    "request: a limit of 0": (WEB, {MAIN + "resources.limits.cpu": "0"}),
    "request: CPU at its limit": (WEB, {MAIN + "resources.limits.cpu": 0.25}),
    "request: no limit": (WEB, {MAIN + "resources.limits": REMOVED}),
    "request: of ephemeral storage": (WEB, {MAIN + "resources.requests.ephemeral-storage": "2Gi",
                                            MAIN + "resources.limits.ephemeral-storage": "1Gi"}),
    "request: of an init container": (WEB, {POD + "initContainers": [
        {"name": "init", "image": "example.com/b:1", "resources": OVER}]}),
    "request: of a StatefulSet": (STORE, {MAIN + "resources": OVER}),
    "request: of a CronJob": (JOB, {JOB_POD + "containers.0.resources": OVER}),
    "mount: the volume is renamed": (WEB, {POD + "volumes.0.name": "files"}),
    "mount: both are renamed": (WEB, {POD + "volumes.0.name": "files",
                                      MAIN + "volumeMounts.0.name": "files"}),
    "mount: the volume is removed": (WEB, {POD + "volumes": REMOVED}),
    "mount: the mount is removed": (WEB, {MAIN + "volumeMounts": REMOVED}),
    "mount: of an init container": (WEB, {POD + "initContainers": [
        {"name": "init", "image": "example.com/b:1", "volumeMounts": [{**MOUNT, "name": "b"}]}]}),
    "mount: of a claim template": (STORE, {POD + "initContainers": [
        {"name": "init", "image": "example.com/b:1", "volumeMounts": [MOUNT]}]}),
    "mount: of a StatefulSet": (STORE, {MAIN + "volumeMounts": [
        MOUNT, {"name": "b", "mountPath": "/b"}]}),
}


def kubectl(*words, thing=None):
    return subprocess.run(["kubectl", *words], input=json.dumps(thing), capture_output=True,
                          text=True, check=False)


def apply(space, thing, *flags):
    """Returns the server's refusal, or None."""
    done = kubectl("apply", "-n", space, "-f", "-", *flags, thing=thing)
    return " ".join(done.stderr.split()) if done.returncode != 0 else None


def try_recreate(space):
    """The steps that nines prints for a change to the strategy Recreate."""
    new = changed(WEB, {"spec.strategy": {"type": "Recreate"}})
    assert apply(space, WEB, "--server-side") is None
    return [apply(space, new, *flags) for flags in (["--server-side"], [], ["--server-side"])]


def record():
    spaces = [f"refusals-{os.getpid()}-{i}" for i in range(len(CASES) + 1)]
    for space in spaces:
        assert kubectl("create", "namespace", space).returncode == 0
    refusals = {}
    for space, (name, (old, changes)) in zip(spaces, CASES.items()):
        new = changed(old, changes)
        assert apply(space, old) is None, name
        refusals[name] = apply(space, new)
    version = json.loads(kubectl("version", "-o", "json").stdout)["serverVersion"]["gitVersion"]
    with open(RECORDING, "w") as stream:
        json.dump({"server": version, "refusals": refusals, "recreate": try_recreate(spaces[-1])},
                  stream, indent=1)
        stream.write("\n")


def harms_of(program, folder, old, new):
    """A CronJob is no service, so it gets a workload beside it."""
    paths = [os.path.join(folder, name) for name in ("old.json", "new.json")]
    for path, thing in zip(paths, (old, new)):
        with open(path, "w") as stream:
            json.dump({"apiVersion": "v1", "kind": "List",
                       "items": [thing, WEB] if thing["kind"] == "CronJob" else [thing]}, stream)
    flags = [*paths, "--fail-on", "worse", "-j", "1", "--years", "1", "--method", "crude", "-o"]
    # With markdown, services whose models are equal take a shorter way.
    tree, page = (subprocess.run([program, "audit", *flags, form], capture_output=True, text=True,
                                 check=False) for form in ("json", "markdown"))
    harms = [harm["why"] for harm in json.loads(tree.stdout)["gate"]["harms"]]
    return {tree.returncode, page.returncode}, harms


def check(program):
    with open(RECORDING) as stream:
        recorded = json.load(stream)
    assert list(recorded["refusals"]) == list(CASES), "record the cases again"
    assert [refusal is None for refusal in recorded["recreate"]] == [False, True, True]
    faults = []
    with tempfile.TemporaryDirectory() as folder:
        for name, (old, changes) in CASES.items():
            codes, harms = harms_of(program, folder, old, changed(old, changes))
            refusal = recorded["refusals"][name]
            says_refused = codes <= {3, 4} and any("API server refuses" in why for why in harms)
            if not (says_refused if refusal is not None else codes == {0}):
                faults.append(f"{name}: exit codes {codes}, {harms}; the server: {refusal}")
    if faults:
        sys.exit("\n".join(faults))
    print(f"nines and the API server agree on {len(CASES)} changes")


if __name__ == "__main__":
    record() if sys.argv[1] == "record" else check(sys.argv[2])
