# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the files that the questions of the census name.

A file's name is a generator and a seed, as in vcluster-17.yaml. So a command says all that is
needed to ask its question again. Most generators start from those of the laws, and add what is
common in real clusters: every store, one or two members, uneven zones and small pods.
"""
import random
import re
import sys
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/laws"))

import followed_advice  # noqa: E402
import long_answer  # noqa: E402
import printed_schedule  # noqa: E402
import standalone_etcd  # noqa: E402

ZONE, NODE = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
# The CPUs and the GiB of each type.
SIZES = {"m6i.large": (2, 8), "m6i.xlarge": (4, 16), "m6a.2xlarge": (8, 32),
         "c6i.2xlarge": (8, 16), "r6i.xlarge": (4, 32)}
POOLS = ["apps", "search", "batch"]


def some_zones(rng):
    return ["eu-west-1a", "eu-west-1b", "eu-west-1c"][:rng.choice([1, 2, 3, 3])]


def placement(rng, app):
    term = {"labelSelector": {"matchLabels": {"app": app}},
            "topologyKey": rng.choice([NODE, NODE, ZONE])}
    rule = rng.choice([
        None, None, {"requiredDuringSchedulingIgnoredDuringExecution": [term]},
        {"preferredDuringSchedulingIgnoredDuringExecution":
         [{"weight": 100, "podAffinityTerm": term}]}])
    return {"affinity": {"podAntiAffinity": rule}} if rule else followed_advice.scheduling(rng, app)


def vcluster(rng):
    values, = followed_advice.random_vcluster(rng)
    plane, replicas = values["controlPlane"], rng.choice([1, 2, 3, 3, 3, 5])
    plane["backingStore"] = rng.choice([plane["backingStore"]] * 4 + [
        {}, {"etcd": {"deploy": {"enabled": True}}},
        {"etcd": {"external": {"enabled": True, "endpoint": "etcd.example.org:2379"}}},
        {"database": {"external": {"enabled": True, "dataSource": "postgres://db.example.org/v"}}}])
    plane["statefulSet"]["highAvailability"]["replicas"] = replicas if plane["backingStore"] else 1
    plane["statefulSet"]["scheduling"] = placement(rng, "vcluster")
    plane["coredns"] = {"deployment": {"replicas": rng.choice([1, 2])}}
    return [values]


def etcd(rng):
    n = rng.choice([1, 2, 3, 3, 3, 5])
    members = ",".join(f"etcd-{i}=http://etcd-{i}.etcd:2380" for i in range(n))
    objects = followed_advice.workload(rng, "etcd", "StatefulSet", n, {
        "image": "etcd:v3.5.17", "args": ["--data-dir=/data", f"--initial-cluster={members}"],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}]})
    spec = objects[0]["spec"]
    spec["template"]["spec"].update(placement(rng, "etcd"))
    if rng.random() < 0.15:
        del spec["volumeClaimTemplates"]
        spec["template"]["spec"]["volumes"] = [{"name": "data", "emptyDir": {}}]
    budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
              "metadata": {"name": "etcd"},
              "spec": {"selector": spec["selector"],
                       **rng.choice([{"maxUnavailable": 1}, {"minAvailable": n // 2 + 1}])}}
    return objects + rng.choice([[], [budget]])


def machines(rng):
    plane, = long_answer.random_machines(rng)
    return [{**plane, **rng.choice([{}, {"nodes": 2, "zones": ["a", "b"], "witness": "c"},
                                    {"nodes": rng.choice([2, 3, 4]), "zones": ["a", "b"]}])}]


def talos(rng):
    n, zones = rng.choice([1, 2, 3, 3, 5]), some_zones(rng)
    address = rng.choice([{}, {"vip": {"ip": "10.0.10.10"}}])
    return [{"clusterName": "metal", "talosVersion": "v1.9.5",
             "endpoint": f"https://10.0.10.{10 if address else 11}:6443",
             "nodes": [{"hostname": f"m{i}", "ipAddress": f"10.0.10.{11 + i}",
                        "controlPlane": i < n, "nodeLabels": {ZONE: zones[i % len(zones)]},
                        "networkInterfaces": [{"interface": "eth0", **(address if i < n else {})}]}
                       for i in range(n + rng.randint(2, 4))]}]


def k0s(rng):
    roles = rng.choice([["single"], ["controller", "worker"], ["controller"] * 3 + ["worker"] * 3])
    endpoint = rng.choice([{}, {"api": {"externalAddress": "api.example.org"}},
                           {"network": {"controlPlaneLoadBalancing": {"enabled": True}}}])
    hosts = [{"role": role, "ssh": {"address": f"10.0.10.{11 + i}"}}
             for i, role in enumerate(roles)]
    return [{"apiVersion": "k0sctl.k0sproject.io/v1beta1", "kind": "Cluster",
             "spec": {"hosts": hosts, "k0s": {"config": {"spec": endpoint}}}}]


def eksctl(rng):
    zones, groups = some_zones(rng), []
    for name in POOLS[:rng.randint(1, 3)]:
        n = rng.choice([1, 2, 3, 3, 4, 6, 10])
        group = {"name": name, "instanceType": rng.choice(list(SIZES)), "desiredCapacity": n,
                 **rng.choice([{}, {"minSize": rng.randint(1, n), "maxSize": n + 4}])}
        special = rng.choice([{}, {"spot": True}, {"availabilityZones": zones[:1]},
                              {"taints": [{"key": name, "effect": "NoSchedule"}]}])
        groups.append({**group, **special} if groups else group)
    return [{"apiVersion": "eksctl.io/v1alpha5", "kind": "ClusterConfig",
             "metadata": {"name": "prod", "region": "eu-west-1"},
             "availabilityZones": zones, "managedNodeGroups": groups}]


def pod(name, node, owner, milli, mib, selector):
    return {"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "ownerReferences": [
                {"kind": owner, "name": name.rpartition("-")[0], "controller": True}]},
            "spec": {"nodeName": node, "nodeSelector": selector, "containers": [{
                "name": "main", "image": "app",
                "resources": {"requests": {"cpu": f"{milli}m", "memory": f"{mib}Mi"}}}]}}


def dump(rng):
    zones, items = some_zones(rng), []
    for pool in POOLS[:rng.choice([1, 1, 2, 3])]:
        kind, own = rng.choice(list(SIZES)), {"eks.amazonaws.com/nodegroup": pool}
        cpus, gib = SIZES[kind]
        size = {"cpu": f"{cpus * 1000 - 80}m", "memory": f"{gib * 920}Mi", "pods": 58,
                "ephemeral-storage": "80Gi"}
        owner = rng.choice(["ReplicaSet"] * 4 + ["StatefulSet"])
        selector = rng.choice([own, {}])
        per_node, full = rng.choice([3, 6, 10]), rng.choice([0.2, 0.5, 0.7, 0.9])
        asked = (cpus * rng.choice([500, 900]) // per_node,
                 gib * rng.choice([400, 880]) // per_node)
        for i in range(rng.choice([2, 3, 3, 4, 5, 6, 9])):
            labels = {**own, ZONE: zones[i % len(zones)], NODE: f"{pool}{i}",
                      "node.kubernetes.io/instance-type": kind}
            items.append({"apiVersion": "v1", "kind": "Node",
                          "metadata": {"name": f"{pool}{i}", "labels": labels},
                          "spec": {"providerID": f"aws:///{labels[ZONE]}/i-{pool}{i}"},
                          "status": {"allocatable": size, "capacity": size}})
            items.append(pod(f"agent-{pool}{i}", f"{pool}{i}", "DaemonSet", 100, 128, {}))
            items += [pod(f"{pool}-{i * per_node + k}", f"{pool}{i}", owner, *asked, selector)
                      for k in range(per_node) if rng.random() < full]
    return [{"apiVersion": "v1", "kind": "List", "items": items}]


GENERATORS = {
    "vcluster": vcluster, "etcd": etcd, "machines": machines, "talos": talos, "eksctl": eksctl,
    "standalone": standalone_etcd.random_etcd, "k0s": k0s,
    "dump": dump, "app": followed_advice.random_application, "host": followed_advice.random_host,
    "pools": lambda rng: [printed_schedule.random_host(rng)[0]]}


class Dumper(yaml.CSafeDumper):
    def ignore_aliases(self, data):
        return True


def write_inputs(question, folder):
    """Writes the question's generated files, and links the folders of the samples."""
    for name, generator in re.findall(rf" (({'|'.join(GENERATORS)})-\d+\.yaml)", question):
        documents = GENERATORS[generator](random.Random(name))
        (folder / name).write_text(yaml.dump_all(documents, Dumper=Dumper, sort_keys=False,
                                                 default_flow_style=None))
    for name in ("configs", "tests"):
        (folder / name).symlink_to(ROOT / name)
