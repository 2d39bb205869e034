#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds `nines fleet` to what the real kube-scheduler does when a zone or a node fails.

    zone_room.py check NINES RECORDING
    zone_room.py record FOLDER PORT FIRST_SEED COUNT > RECORDING

Each seed gives a cluster with pools, priorities, zonal volumes and placement rules, which the
scheduler fills. Then each zone fails in turn, and the fullest node: the nodes get the taint
`unreachable`, and their pods are created again. So are the victims of preemption, as their
ReplicaSet would do.

Recording needs an empty kube-apiserver on 127.0.0.1:PORT without the admission plugin
ServiceAccount, and a kube-scheduler with podMaxBackoffSeconds: 1. No controller-manager may run.
FOLDER holds the files ca.crt and token.

The scheduler chooses at random among equal nodes, and so does nines. So the verdicts must be equal
wherever no pod or more than one lacks room, and the numbers of Pending pods may differ by 3.
zone_room.json was recorded with Kubernetes 1.34.3, from seed 101 on.
"""

import http.client
import json
import pathlib
import random
import ssl
import subprocess
import sys
import tempfile
import time

ZONE, HOST = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
PLANE = "node-role.kubernetes.io/control-plane"
TAINT = {"batch": "batch", "plane": PLANE}
CLASSES = {
    "low": (-5, "Never"),
    "high": (1000, "PreemptLowerPriority"),
    "top": (100000, "PreemptLowerPriority"),
    "polite": (5000, "Never"),
}

# ---- a cluster ----


def generate(seed):
    r = random.Random(seed)
    cpu = r.choice([4, 8, 16])
    pools = {"main": r.randint(2, 4)}
    if r.random() < 0.3:
        pools["batch"] = r.randint(1, 2)
    nodes = [
        {
            "name": f"{pool}-{z}{i}",
            "zone": z,
            "pool": pool,
            "cpu": cpu * 1000 - 100,
            "memory": cpu * 3600,
        }
        for pool, n in pools.items()
        for z in "abc"
        for i in range(n)
    ]
    apps = []
    for pool, n in pools.items():
        left = 3 * n * (cpu * 1000 - 300) * r.uniform(0.5, 0.82)
        while left > 0:
            rule = r.choice(["", "", "", "", "apart", "zones", "volume", "volume"])
            app = {
                "name": f"app{len(apps)}",
                "pool": pool,
                "rule": rule,
                "sidecar": r.choice([0, 0, 200]),
                "replicas": r.randint(1, 2 * n if rule in ("apart", "volume") else 8),
                "cpu": r.choice([250, 250, 500, 500, 1000, 1000, 2000]) * max(1, cpu // 8),
                "class": r.choice([None, None, None, *CLASSES]),
            }
            app["memory"] = app["cpu"] * r.choice([1, 2, 2, 4])
            apps.append(app)
            left -= app["replicas"] * (app["cpu"] + app["sidecar"])
    if r.random() < 0.5:
        nodes += [
            {"name": f"plane-{z}0", "zone": z, "pool": "plane", "cpu": 1900, "memory": 7200}
            for z in "abc"
        ]
        apps.append(
            {
                "name": "auth",
                "pool": "plane",
                "rule": "apart",
                "replicas": 3,
                "cpu": 100,
                "sidecar": 0,
                "memory": 128,
            }
        )
    return {"seed": seed, "nodes": nodes, "apps": apps}


def app_of(case, pod_name):
    return next(app for app in case["apps"] if app["name"] == pod_name.split("-")[0])


def node(n):
    room = {
        "cpu": f"{n['cpu']}m",
        "memory": f"{n['memory']}Mi",
        "pods": "110",
        "ephemeral-storage": "90Gi",
    }
    labels = {HOST: n["name"], ZONE: n["zone"], "pool": n["pool"]} | (
        {PLANE: ""} if n["pool"] == "plane" else {}
    )
    taints = [{"key": TAINT[n["pool"]], "effect": "NoSchedule"}] if n["pool"] in TAINT else []
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": n["name"], "labels": labels},
        "spec": {"taints": taints},
        "status": {
            "capacity": room,
            "allocatable": room,
            "conditions": [{"type": "Ready", "status": "True"}],
        },
    }


def container(name, mcpu, mib):
    return {
        "name": name,
        "image": f"example/{name}:1",
        "resources": {"requests": {"cpu": f"{mcpu}m", "memory": f"{mib}Mi"}},
    }


def template(app):
    """The pod spec of the Deployment. Admission adds the sidecar and the value of the priority."""
    own = {"matchLabels": {"app": app["name"]}}
    spec = {
        "terminationGracePeriodSeconds": 0,
        "containers": [container(app["name"], app["cpu"], app["memory"])],
    }
    if app["pool"] in TAINT:
        spec |= {
            "nodeSelector": {"pool": app["pool"]},
            "tolerations": [{"key": TAINT[app["pool"]], "operator": "Exists"}],
        }
    if app["rule"] == "apart":
        terms = [{"topologyKey": HOST, "labelSelector": own}]
        spec["affinity"] = {
            "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}
        }
    if app["rule"] == "zones":
        spec["topologySpreadConstraints"] = [
            {
                "maxSkew": 1,
                "topologyKey": ZONE,
                "whenUnsatisfiable": "DoNotSchedule",
                "labelSelector": own,
            }
        ]
    if app.get("class"):
        spec["priorityClassName"] = app["class"]
    return spec


def pod(case, name, on):
    app = app_of(case, name)
    spec = template(app)
    if app["sidecar"] > 0:
        spec["containers"].append(container("mesh", app["sidecar"], 64))
    if app.get("class"):
        spec["priority"], spec["preemptionPolicy"] = CLASSES[app["class"]]
    if app["rule"] == "volume":
        spec["volumes"] = [
            {"name": "data", "persistentVolumeClaim": {"claimName": f"s{case['seed']}-{name}"}}
        ]
    if on:
        spec["nodeName"] = on
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "spec": spec,
        "metadata": {"name": name, "namespace": "default", "labels": {"app": app["name"]}},
    }


def volume_zone(name):
    app, number = name.removeprefix("app").split("-")
    return "abc"[(int(app) + int(number)) % 3]


def storage(case, name):
    """The bound claim of a pod, and its zonal volume."""
    own = f"s{case['seed']}-{name}"
    terms = [{"matchExpressions": [{"key": ZONE, "operator": "In", "values": [volume_zone(name)]}]}]
    modes = {"accessModes": ["ReadWriteOnce"], "storageClassName": ""}
    return [
        {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {
                "name": own,
                "namespace": "default",
                "annotations": {"pv.kubernetes.io/bind-completed": "yes"},
            },
            "spec": modes | {"volumeName": own, "resources": {"requests": {"storage": "1Gi"}}},
        },
        {
            "apiVersion": "v1",
            "kind": "PersistentVolume",
            "metadata": {"name": own},
            "spec": modes
            | {
                "capacity": {"storage": "1Gi"},
                "csi": {"driver": "ebs.csi.aws.com", "volumeHandle": own},
                "claimRef": {"namespace": "default", "name": own},
                "nodeAffinity": {"required": {"nodeSelectorTerms": terms}},
            },
        },
    ]


def owned(item, kind, name):
    item["metadata"]["ownerReferences"] = [
        {"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": True}
    ]
    return item


def owners(app, replicas):
    labels = {"app": app["name"]}
    spec = {
        "replicas": replicas,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": template(app)},
    }
    meta = {"name": app["name"], "namespace": "default"}
    replica_set = {
        "apiVersion": "apps/v1",
        "kind": "ReplicaSet",
        "metadata": meta | {"name": app["name"] + "-5d8f"},
        "spec": spec,
    }
    return [
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": spec},
        owned(replica_set, "Deployment", app["name"]),
        {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": meta,
            "spec": {"selector": labels, "ports": [{"port": 80}]},
        },
    ]


def dump(case, with_owners):
    """What `kubectl get` prints of the cluster."""
    items = [node(n) for n in case["nodes"]]
    for app in case["apps"]:
        names = [name for name in case["placed"] if app_of(case, name) is app]
        for name in names:
            item = owned(pod(case, name, case["placed"][name]), "ReplicaSet", app["name"] + "-5d8f")
            items.append(item | {"status": {"phase": "Running"}})
            items += storage(case, name) if app["rule"] == "volume" else []
        items += owners(app, len(names)) if with_owners and names else []
    return {"apiVersion": "v1", "kind": "List", "items": items}


# ---- recording ----


class Server:
    PODS = "/api/v1/namespaces/default/pods"

    def __init__(self, folder, port):
        self.token = (folder / "token").read_text().strip()
        self.link = http.client.HTTPSConnection(
            "127.0.0.1", port, context=ssl.create_default_context(cafile=folder / "ca.crt")
        )
        for name, (value, policy) in CLASSES.items():
            self.call(
                "POST",
                "/apis/scheduling.k8s.io/v1/priorityclasses",
                {"metadata": {"name": name}, "value": value, "preemptionPolicy": policy},
            )

    def call(self, verb, path, body=None):
        kind = "merge-patch+json" if verb == "PATCH" else "json"
        self.link.request(
            verb,
            path,
            body and json.dumps(body),
            {"Authorization": "Bearer " + self.token, "Content-Type": "application/" + kind},
        )
        answer = self.link.getresponse()
        text = answer.read()
        assert answer.status < 400, text
        return json.loads(text)

    def taint(self, n, is_down):
        more = [{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}] * is_down
        self.call(
            "PATCH",
            "/api/v1/nodes/" + n["name"],
            {"spec": {"taints": node(n)["spec"]["taints"] + more}},
        )

    def settle(self, case, names):
        """Creates missing pods until nothing changes for 3 s. Returns each one's node, or None."""
        before, since = None, time.time()
        while time.time() - since < 3:
            items = self.call("GET", self.PODS)["items"]
            now = {p["metadata"]["name"]: p["spec"].get("nodeName") for p in items}
            is_tried = all(
                p["spec"].get("nodeName") or p["status"].get("conditions") for p in items
            )
            for name in names:
                if name not in now:
                    self.call("POST", self.PODS, pod(case, name, None))
            if now != before or not is_tried or len(now) < len(names):
                before, since = now, time.time()
            time.sleep(0.5)
        return before

    def fail(self, case, lost):
        """Returns the pods that stay Pending without these nodes."""
        self.call("DELETE", self.PODS + "?gracePeriodSeconds=0")
        for n in case["nodes"]:
            self.taint(n, n["name"] in lost)
        for name, on in case["placed"].items():
            if on not in lost:
                self.call("POST", self.PODS, pod(case, name, on))
        time.sleep(1)
        names = random.Random(case["seed"]).sample(sorted(case["placed"]), len(case["placed"]))
        return sorted(name for name, on in self.settle(case, names).items() if not on)

    def play(self, case):
        for n in case["nodes"]:
            self.call("POST", "/api/v1/nodes", node(n))
            self.taint(n, False)
        names = [
            f"{app['name']}-{i}"
            for app in sorted(case["apps"], key=lambda a: -a["cpu"])
            for i in range(app["replicas"])
        ]
        for name in names:
            if app_of(case, name)["rule"] == "volume":
                claim, volume = storage(case, name)
                self.call("POST", "/api/v1/persistentvolumes", volume)
                self.call("POST", "/api/v1/namespaces/default/persistentvolumeclaims", claim)
        case["placed"] = {name: on for name, on in self.settle(case, names).items() if on}
        fullest = max(
            case["nodes"],
            key=lambda n: sum(
                app_of(case, p)["cpu"] for p, on in case["placed"].items() if on == n["name"]
            ),
        )
        case["pending"] = {
            z: self.fail(case, {n["name"] for n in case["nodes"] if n["zone"] == z}) for z in "abc"
        }
        case["pending_without_node"] = {fullest["name"]: self.fail(case, {fullest["name"]})}
        self.call("DELETE", self.PODS + "?gracePeriodSeconds=0")
        self.call("DELETE", "/api/v1/nodes")
        return case


# ---- checking ----


def lack_room(case, pending, zone):
    """How many Pending pods one more worker would take. `zone` is the failed one, or None."""

    def counts(name):
        app = app_of(case, name)
        if app["rule"] == "volume":
            return volume_zone(name) != zone
        return app["pool"] != "plane" and (app["rule"] != "zones" or zone is None)

    return sum(map(counts, pending))


def ask(nines, items, *words):
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(items, file)
        file.flush()
        done = subprocess.run(
            [nines, words[0], file.name, *words[1:], "-o", "json"], capture_output=True, text=True
        )
    assert done.returncode in (0, 3), done.stderr
    return json.loads(done.stdout)


def disagreements(nines, case, with_owners):
    size = ask(nines, dump(case, with_owners), "fleet", "-j", "1")["sizes"][0]
    real = max(lack_room(case, pending, zone) for zone, pending in case["pending"].items())
    found = max(zone["pods_without_room"] for zone in size["zones"])
    if real != 1 and (real > 0) != (found > 0):
        yield f"{real} pods lack room in the worst zone outage, and nines finds {found}"
    for zone in size["zones"]:
        real = len(case["pending"][zone["name"]])
        found = zone["pods_without_room"] + zone["pods_waiting"] + zone["pods_refused_by_rules"]
        if abs(found - real) > 3:
            yield f"zone {zone['name']}: {real} pods stay Pending, and nines finds {found}"
    for name, pending in case.get("pending_without_node", {}).items():
        if lack_room(case, pending, None) > 1 and size["reserves"]["node_loss"]:
            yield f"node {name}: {len(pending)} pods stay Pending, and nines finds room for all"


def check(nines, path):
    faults = [
        f"seed {case['seed']}, owners {with_owners}: {fault}"
        for case in json.loads(pathlib.Path(path).read_text())
        for with_owners in (False, True)
        for fault in disagreements(nines, case, with_owners)
    ]
    sys.exit("\n".join(faults) or None)


def record(folder, port, first, count):
    server = Server(pathlib.Path(folder), int(port))
    cases = [server.play(generate(seed)) for seed in range(int(first), int(first) + int(count))]
    print("[" + ",\n".join(json.dumps(case, separators=(",", ":")) for case in cases) + "]")


if __name__ == "__main__":
    {"check": check, "record": record}[sys.argv[1]](*sys.argv[2:])
