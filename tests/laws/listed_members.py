#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A member without a pod is no better than one whose pod is down.

    listed_members.py NINES

Each product's settings list some members, in each way in which people write them. With a pod for
each member, the store must pass `--survive node`. With fewer pods, it may pass only if `trace`
shows that the complete store stays up without the missing pods and one more.
"""
import json
import subprocess
import sys

import yaml

SIZES = [(5, 3), (4, 3), (5, 2)]  # members, pods
UNKNOWN = "example/store"  # Only the user says that it has a quorum.


def each(form, gap, n):
    return gap.join(form.format(i=i, id=i + 1, pod=f"kv-{i}.kv") for i in range(n))


def kafka(roles, n):
    return {"KAFKA_PROCESS_ROLES": roles, "KAFKA_DEFAULT_REPLICATION_FACTOR": str(n),
            "KAFKA_CONTROLLER_QUORUM_VOTERS": each("{id}@{pod}:9093", ",", n)}


def products(n):
    """Returns the image, the arguments and the variables of each store with n members."""
    return [
        ("zookeeper", [], {"ZOO_SERVERS": each("server.{id}={pod}:2888:3888;2181", " ", n)}),
        ("bitnami/zookeeper", [], {"ZOO_SERVERS": each("kv-{i}:2888:3888::{id}", ",", n)}),
        ("cp-zookeeper", [], {"ZOOKEEPER_SERVERS": each("{pod}:2888:3888", ";", n)}),
        ("etcd", ["--initial-cluster", each("kv-{i}=http://{pod}:2380", ",", n)], {}),
        (UNKNOWN, [], {"PEERS": each("{pod}:7000", ",", n)}),
        ("consul", ["agent", "-server", f"-bootstrap-expect={n}", "-retry-join=kv"], {}),
        ("apache/kafka", [], kafka("controller", n)),
        ("apache/kafka", [], kafka("broker,controller", n)),
        ("minio/minio", ["server", f"http://kv-{{0...{n - 1}}}.kv/data"], {}),
        ("minio/minio", ["server", *each("http://{pod}/data", " ", n).split()], {})]


def store(product, pods):
    image, args, env = product
    labels = {"app": "kv"}
    main = {"name": "main", "image": image, "args": args,
            "env": [{"name": name, "value": value} for name, value in env.items()]}
    apart = {"requiredDuringSchedulingIgnoredDuringExecution": [
        {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": labels}}]}
    return yaml.safe_dump_all([
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "kv"}, "spec": {
            "replicas": pods, "serviceName": "kv", "selector": {"matchLabels": labels},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
            "template": {"metadata": {"labels": labels},
                         "spec": {"containers": [main], "affinity": {"podAntiAffinity": apart}}}}},
        {"apiVersion": "nines/v1", "kind": "Host", "zones": ["a"], "nodes": [
            {"name": f"n{i}", "zone": "a", "capacity": {"cpu": 8, "memory": "32Gi"}}
            for i in range(pods)]}])


def nines(text, *words):
    told = ["--set", "workloads.kv.behaviour=quorum"] if UNKNOWN in text else []
    return subprocess.run([sys.argv[1], *words, *told, "-f", "-", "-o", "json"], input=text,
                          capture_output=True, text=True, check=False)


def passes(text):
    done = nines(text, "run", "--survive", "node", "--years", "0.1", "--method", "crude", "-j", "1")
    assert done.returncode in (0, 3, 4), done.stderr
    return done.returncode == 0


def stays_up(text, n_down):
    """Each node has one pod. An outage of less than two minutes is a failover."""
    done = nines(text, "trace", "--for", "10m", *(f"--lose=node=n{i}" for i in range(n_down)))
    assert done.returncode == 0, done.stderr
    return all(outage["duration_s"] < 120 for outage in json.loads(done.stdout)["outages"])


def main():
    n_wrong = n_down = 0
    for members, pods in SIZES:
        for product in products(members):
            whole = store(product, members)
            is_down = not stays_up(whole, members - pods + 1)
            n_down += is_down
            if not passes(whole):
                n_wrong += 1
                print(f"no pass with all {members} pods: {product}")
            if is_down and passes(store(product, pods)):
                n_wrong += 1
                print(f"a false pass with {pods} of {members} pods: {product}")
    print(f"{n_down} stores cannot spare a further pod; {n_wrong} answers are wrong")
    return n_wrong > 0 or n_down == 0


if __name__ == "__main__":
    sys.exit(main())
