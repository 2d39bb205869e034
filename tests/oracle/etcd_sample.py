#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs configs/applications/etcd.yaml on a real etcd, without Kubernetes.

Each DNS name that the sample's headless Service would give a pod becomes a pair of free ports
on 127.0.0.1. The members must form one cluster, pass their readiness probe, and take a write
while one of them is down. They start once with empty volumes, and once as the Migration line
says: from the snapshot of a standalone etcd.
"""
import contextlib
import json
import pathlib
import shutil
import socket
import subprocess
import tempfile
import time
import urllib.request

import yaml

SAMPLE = pathlib.Path(__file__).resolve().parents[2] / "configs/applications/etcd.yaml"
WORKLOAD, *OTHERS = yaml.safe_load_all(SAMPLE.read_text())
CONTAINER = WORKLOAD["spec"]["template"]["spec"]["containers"][0]
PODS = [f"{WORKLOAD['metadata']['name']}-{i}" for i in range(WORKLOAD["spec"]["replicas"])]
DOMAIN, = (other["metadata"]["name"] for other in OTHERS
           if other["spec"].get("publishNotReadyAddresses"))
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def free_addresses():
    """Maps each pod and port to an address on loopback."""
    with contextlib.ExitStack() as stack:
        return {(pod, port): "%s:%d" % stack.enter_context(
            socket.create_server(("127.0.0.1", 0))).getsockname()
            for pod in PODS for port in (2379, 2380)}


def flags_of(pod, addresses, folder):
    text = " ".join(CONTAINER["args"]).replace("$(POD_NAME)", pod)
    text = text.replace("0.0.0.0", f"{pod}.{DOMAIN}")
    text = text.replace(CONTAINER["volumeMounts"][0]["mountPath"], f"{folder}/{pod}")
    for (name, port), address in addresses.items():
        text = text.replace(f"{name}.{DOMAIN}:{port}", address)
    assert text.count("//") == text.count("//127.0.0.1:"), "a URL names no pod of the sample"
    assert folder in text, "the data are not on the volume"
    return text.split()


def start(stack, flags):
    process = stack.enter_context(subprocess.Popen(["etcd", *flags], stderr=subprocess.DEVNULL))
    stack.callback(process.kill)
    return process


def patiently(action):
    for _ in range(100):
        with contextlib.suppress(OSError, subprocess.CalledProcessError):
            return action()
        time.sleep(0.2)
    return action()


def ctl(address, *words):
    command = ["etcdctl", "--command-timeout=2s", f"--endpoints=http://{address}", *words]
    return patiently(lambda: subprocess.check_output(command, text=True))


def save_standalone(folder):
    addresses = free_addresses()
    client = addresses[PODS[0], 2379]
    flags = [flag.split(",")[0] for flag in flags_of(PODS[0], addresses, folder)]
    with contextlib.ExitStack() as stack:
        start(stack, flags)
        ctl(client, "put", "old", "kept")
        ctl(client, "snapshot", "save", f"{folder}/snapshot")
    return f"{folder}/snapshot"


def restore(snapshot, flags):
    own = [flag for flag in flags if flag.startswith(("--name", "--data-dir", "--initial"))]
    subprocess.run([shutil.which("etcdutl") or "etcdctl", "snapshot", "restore", snapshot, *own],
                   check=True, capture_output=True)


def check_cluster(folder, snapshot):
    addresses = free_addresses()
    probe = CONTAINER["readinessProbe"]["httpGet"]
    with contextlib.ExitStack() as stack:
        members = []
        for pod in PODS:
            flags = flags_of(pod, addresses, folder)
            if snapshot:
                restore(snapshot, flags)
            members.append(start(stack, flags))
        for pod in PODS:
            url = f"http://{addresses[pod, probe['port']]}{probe['path']}"
            assert json.load(patiently(lambda: DIRECT.open(url, timeout=5)))["health"] == "true"
        members[0].kill()
        ctl(addresses[PODS[1], 2379], "put", "new", "shared")
        values = ctl(addresses[PODS[2], 2379], "get", "", "--prefix", "--print-value-only")
        assert values.split() == (["shared", "kept"] if snapshot else ["shared"]), values


if __name__ == "__main__":
    assert DOMAIN == WORKLOAD["spec"]["serviceName"]
    with tempfile.TemporaryDirectory() as work:
        check_cluster(f"{work}/new", None)
        check_cluster(f"{work}/restored", save_standalone(f"{work}/old"))
