#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A patch takes nothing away. Each seed gives one generated design.

    patch_laws.py NINES LAW FIRST_SEED LAST_SEED

    resources  No request or limit of an admitted pod is lower after --write. This file works out
               the defaults by itself; tests/admission asks a real API server instead.
    drains     Each drain that ended before --write still ends, at an HPA's minimum and maximum.
    rollouts   If --write changes a pod template, `trace` shows no longer outage in its rollout than
               with a readiness probe. A change that waits for that reason has its risk above it
               when --step names it, and is written once the user has followed the hint.
    names      The name of the file changes no selector in a patch. Each new selector matches the
               chart's pods under every release name that the input allows.
"""
import collections
import copy
import hashlib
import json
import math
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

from harmless_patches import amount
from joined_stores import container_of

AMOUNTS = {"cpu": ["50m", "250m", "1", "3", "6"], "memory": ["64Mi", "256Mi", "1Gi", "3Gi", "8Gi"]}
FULL_HOST = {"apiVersion": "nines/v1", "kind": "Host", "usage": "75%", "zones": ["a", "b", "c"],
             "nodePools": [{"count": 2, "capacity": {"cpu": 96, "memory": "384Gi"}}]}


def nines(program, *words):
    return subprocess.run([program, *words], capture_output=True, text=True, check=False)


def kube(version, kind, spec):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "web"}, "spec": spec}


def web(*resources, **spec):
    containers = [{"name": f"c{i}", "image": "nginx", "resources": own,
                   "readinessProbe": {"tcpSocket": {"port": 80}}}
                  for i, own in enumerate(resources)]
    return [kube("apps/v1", "Deployment", {
        "selector": {"matchLabels": {"app": "web"}}, **spec,
        "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": containers}}}),
        kube("v1", "Service", {"selector": {"app": "web"}, "ports": [{"port": 80}]})]


def rising(rng, keys, share):
    """Gives this share of the keys an amount of each resource, in rising order."""
    chosen = {}
    for name, amounts in AMOUNTS.items():
        for key, value in zip(keys, sorted(rng.choices(amounts, k=len(keys)), key=amount)):
            if rng.random() < share:
                chosen.setdefault(key, {})[name] = value
    return chosen


def under_limit_range(seed):
    """Returns a design whose pods a LimitRange completes, or sometimes rejects."""
    rng = random.Random(seed)
    if seed % 3 == 0:
        defaults = {name: rng.choice(amounts[1:]) for name, amounts in AMOUNTS.items()}
        return yaml.safe_dump({
            "controlPlane": {"backingStore": {"etcd": {"deploy": {"enabled": True}}}},
            "policies": {"limitRange": {"enabled": True, "default": defaults},
                         "resourceQuota": {"enabled": False}}})
    items = [{"type": "Container",
              **rising(rng, ["min", "defaultRequest", "default", "max"], 0.25)},
             {"type": "Pod", **rising(rng, ["min", "max"], 0.1)}]
    if rng.random() < 0.15:
        items[1] = {"type": "Pod", "maxLimitRequestRatio": {"cpu": 4}}
    own = [rising(rng, ["requests", "limits"], 0.15) for _ in range(rng.choice([1, 2]))]
    return yaml.safe_dump_all(
        [*web(*own, replicas=2), kube("v1", "LimitRange", {"limits": items}), FULL_HOST])


def admitted(program, path):
    """Returns the resources of each container, with the LimitRange's defaults."""
    documents = list(yaml.safe_load_all(path.read_text()))
    if "controlPlane" in documents[0]:
        values = yaml.safe_load(nines(program, "show", path, "--reveal", "--defaults").stdout)
        plane, item = values["controlPlane"], values["policies"]["limitRange"]
        containers = [plane["statefulSet"], plane["backingStore"]["etcd"]["deploy"]["statefulSet"]]
    else:
        containers = documents[0]["spec"]["template"]["spec"]["containers"]
        item = next(doc for doc in documents if doc["kind"] == "LimitRange")["spec"]["limits"][0]
    limits = item.get("max", {}) | item.get("default", {})
    requests = item.get("min", {}) | limits | item.get("defaultRequest", {})
    return [{"limits": limits | own.get("limits", {}),
             "requests": requests | own.get("limits", {}) | own.get("requests", {})}
            for own in (container["resources"] for container in containers)]


def check_not_lowered(before, after):
    for old, new in zip(before, after, strict=True):
        for side, unset in ("requests", 0), ("limits", math.inf):
            for name in AMOUNTS:
                was, now = (amount(own[side][name]) if name in own.get(side, {}) else unset
                            for own in (old, new))
                assert now >= was, f"{side}.{name} falls from {was} to {now}"


def resources(program, seed, path):
    path.write_text(under_limit_range(seed))
    before = admitted(program, path)
    if nines(program, "lint", path, "--no-price", "--write").returncode == 2:
        return "refused"
    after = admitted(program, path)
    check_not_lowered(before, after)
    return "unchanged" if after == before else "patched"


def ending_drains(program, path, nodes, sizes):
    """A drain has ended if its node is back within an hour, so no engineer has forced it."""
    def ends(node, size):
        done = nines(program, "trace", path, "--replicas", str(size), "--drain", node, "-o", "json")
        return done.returncode == 0 and any(
            f"{node} has rebooted" in event["text"] and event["time_s"] < 3600
            for event in json.loads(done.stdout)["events"])

    return {(node, size) for node in nodes for size in sizes if ends(node, size)}


def drains(program, seed, path):
    rng = random.Random(seed)
    sizes = rng.choice([2, 2, 3]), rng.choice([3, 4, 6, 10])
    zones = rng.choice(["a", "aa", "aa", "aaa", "ab", "aab", "abc", "aabb"])
    nodes = {f"n{i}": zone for i, zone in enumerate(zones)}
    text = yaml.safe_dump_all([
        *web({"requests": {"cpu": "200m", "memory": "256Mi"}}),
        kube("autoscaling/v2", "HorizontalPodAutoscaler", {
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
            "minReplicas": sizes[0], "maxReplicas": sizes[1]}),
        {"apiVersion": "nines/v1", "kind": "Host", "zones": sorted(set(zones)),
         "drain": {"forced": False, "surge": False},
         "nodes": [{"name": name, "zone": zone, "capacity": {"cpu": 8, "memory": "32Gi"}}
                   for name, zone in nodes.items()]}])
    path.write_text(text)
    before = ending_drains(program, path, nodes, sizes)
    assert before, "no drain ends without a PodDisruptionBudget"
    nines(program, "lint", path, "--no-price", "--write")
    hanging = before - ending_drains(program, path, nodes, sizes)
    assert not hanging, f"in the zones {zones}, these (node, replicas) hang: {sorted(hanging)}"
    return "unchanged" if path.read_text() == text else "patched"


def slow_starters(seed):
    """Returns three pods without placement rules that take a while to serve, and their Service."""
    rng = random.Random(seed)
    images = ["zookeeper:3.9", "hashicorp/consul:1.20", "elasticsearch:8.15.0",
              "quay.io/coreos/etcd:v3.5.21", "example.com/shop"]
    image = images[seed % len(images)]
    pods, service = web({"requests": {"cpu": "200m", "memory": "256Mi"}}, replicas=3,
                        minReadySeconds=rng.choice([0, 0, 0, 3, 300]))
    main = pods["spec"]["template"]["spec"]["containers"][0]
    main.update({"env": [], **container_of(image)})
    main["env"].append({"name": "JAVA_OPTS", "value": "-Xmx1g"})
    if rng.random() < 0.9:
        del main["readinessProbe"]
    if "shop" not in image:
        pods["kind"] = "StatefulSet"
        pods["spec"].update(
            serviceName="web", volumeClaimTemplates=[{"metadata": {"name": "data"}}],
            podManagementPolicy=rng.choice(["OrderedReady", "Parallel"]),
            updateStrategy={"type": rng.choice(["RollingUpdate"] * 5 + ["OnDelete"])})
        service["spec"].update(clusterIP="None", publishNotReadyAddresses=rng.random() < 0.4)
    return [pods, service, {**FULL_HOST, "usage": "0%"}]


def rollouts(program, seed, path):
    def template(documents):
        return documents[0]["spec"]["template"]["spec"]

    def with_probe(documents):
        documents = copy.deepcopy(documents)
        main = template(documents)["containers"][0]
        main.setdefault("readinessProbe", {"tcpSocket": {"port": 80}})
        if "etcd" in main["image"]:  # Its port is open before it has rejoined.
            main["readinessProbe"] = {"httpGet": {"path": "/health", "port": 80}}
        return documents

    def outage_s(documents):
        path.write_text(yaml.safe_dump_all(documents))
        done = nines(program, "trace", path, "--do", "planned-roll-out", "-o", "json")
        assert done.returncode == 0, done.stderr
        return sum(outage["duration_s"] for outage in json.loads(done.stdout)["outages"]
                   if outage["service"] == "web")

    def write(documents, *flags):
        path.write_text(yaml.safe_dump_all(documents))
        said = nines(program, "lint", path, "--no-price", "--write", *flags).stderr
        return list(yaml.safe_load_all(path.read_text())), said

    def check_rollout(after):
        is_s, least_s = outage_s(after), outage_s(with_probe(after))
        assert is_s <= least_s + 1, f"down for {is_s:.0f} s, but {least_s:.0f} s with a probe"

    before = slow_starters(seed)
    rules = ["--rules", "shared-zone"] if seed % 3 == 1 else []
    after, said = write(before, *rules)
    if template(after) != template(before):
        check_rollout(after)
        return "patched"
    hint = re.search(r"shared-zone of web .* First add the probe(?:.*minReadySeconds: (\d+))?",
                     said)
    assert hint, f"no patch: {said}"
    write(before, "--step", "shared-zone:web")
    assert "# Risk: without a readiness probe" in path.read_text(), "--step hides the risk"
    if hint[1]:
        before[0]["spec"]["minReadySeconds"] = int(hint[1])
    after, said = write(before if hint[1] else with_probe(before), *rules)
    assert "topologySpreadConstraints" in template(after), f"the hint does not help: {said}"
    check_rollout(after)
    return "patched after the hint"


def installation(rng):
    """Returns a vCluster as one of its tools has it, the flags, and the release and namespace
    that these give. Either is None if it is left open."""
    def pods():
        rule = {"maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone",
                "whenUnsatisfiable": rng.choice(["DoNotSchedule", "ScheduleAnyway"]),
                **rng.choice([{}, {"labelSelector": {"matchLabels": {"app": "other"}}}])}
        return {"highAvailability": {"replicas": rng.choice([3, 5])},
                "scheduling": {"topologySpreadConstraints": rng.choice([[], [rule]])}}

    values = {"controlPlane": {"statefulSet": pods(), "backingStore": {
        "etcd": {"deploy": {"enabled": True, "statefulSet": pods()}}}}}
    name = rng.choice(["blue", "a-tenant-with-a-name-that-is-rather-long-for-helm"])
    target = rng.choice([None, "tenants"])
    spec = {"targetNamespace": target} if target else {}
    meta = {"name": name, "namespace": "tools"}
    joined = f"{target}-{name}" if target else name
    if len(joined) > 53:
        joined = f"{joined[:40]}-{hashlib.sha256(joined.encode()).hexdigest()[:12]}"
    return rng.choice([
        (values, [], None, None), (values, [], None, None),
        (values, ["--release", name], name, None),
        ({"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": meta,
          "spec": {**spec, "chart": {"spec": {"chart": "vcluster"}}, "values": values}},
         [], joined, target or "tools"),
        ({"apiVersion": "helm.cattle.io/v1", "kind": "HelmChart", "metadata": meta,
          "spec": {**spec, "chart": "vcluster", "valuesContent": yaml.safe_dump(values)}},
         [], name, target or "tools")])


def new_labels(program, path, flags):
    """Returns what the fixes select, as (is it for etcd, key, value), and the printed PDB."""
    words = ["lint", path, *flags, "--no-price", "--fail-on", "never"]
    findings = json.loads(nines(program, *words, "-o", "json").stdout)["findings"]
    found = [re.fullmatch(r"(.*)\.matchLabels\.(.*)=(.*)", setting)
             for finding in findings for setting in finding["set"]]
    printed = re.search(r"apiVersion: policy/v1\n.*?app: vcluster-etcd\n( +release: [^\n]*)?",
                        nines(program, *words, "--fix").stderr, re.DOTALL)
    assert printed, "no PDB is printed"
    return sorted(("etcd" in m[1], m[2], m[3]) for m in found if m), yaml.safe_load(printed[0])


def names(program, seed, path):
    rng = random.Random(seed)
    document, flags, release, space = installation(rng)
    answers = []
    for name in rng.sample(["values", "prod", "vcluster", "Team_B.ha"], 2):
        own = path.with_name(f"{name}.yaml")
        own.write_text(yaml.safe_dump_all([document, {**FULL_HOST, "usage": "0%"}]))
        labels, pdb = new_labels(program, own, flags)
        assert pdb["metadata"].get("namespace") == space, f"not in {space}: {pdb}"
        answers.append(labels + [(True, *pair)
                                 for pair in pdb["spec"]["selector"]["matchLabels"].items()])
    assert answers[0] == answers[1], f"the file's name matters: {answers}"
    for is_etcd, key, value in answers[0]:
        of_pods = {"app": "vcluster-etcd" if is_etcd else "vcluster", "release": release}
        assert of_pods.get(key) == value, f"no pod is sure to have {key}: {value}"
    return "patched"


def main(program, name, first, last):
    law = {"resources": resources, "drains": drains, "rollouts": rollouts, "names": names}[name]
    counts = collections.Counter()
    for seed in range(int(first), int(last) + 1):
        with tempfile.TemporaryDirectory() as folder:
            try:
                counts[law(program, seed, Path(folder) / "design.yaml")] += 1
            except AssertionError as error:
                counts["BROKEN"] += 1
                print(f"seed {seed}: {error}", flush=True)
    print(dict(counts))
    return "BROKEN" in counts or "patched" not in counts


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
