#!/usr/bin/env -S python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""Leaving out the StorageClass of a well-known name never turns a miss into a pass.

    named_storage.py PROGRAM FIRST_SEED LAST_SEED

A random workload has volumes of its own, or shares one. It is judged with its StorageClass, and
again with only the name of that class. The second verdict may be a pass only if the first is one.
"""
import json
import random
import subprocess
import sys

from followed_advice import main
from laws import kube
from weaker_storage import BEST_FIRST, random_objects

CLASSES = [("synology-iscsi-storage", "csi.san.synology.com"),
           ("freenas-iscsi-csi", "org.democratic-csi.iscsi"),
           ("smb", "smb.csi.k8s.io"),
           ("azurefile-csi", "file.csi.azure.com"),
           ("rook-ceph-block", "rook-ceph.rbd.csi.ceph.com"),
           ("longhorn", "driver.longhorn.io"),
           ("standard-rwx", "filestore.csi.storage.gke.io"),
           ("thin-csi", "csi.vsphere.vmware.com"),
           ("ontap-nas", "csi.trident.netapp.io"),
           ("nfs-client", "k8s-sigs.io/nfs-subdir-external-provisioner"),
           ("ceph-rbd", "rbd.csi.ceph.com"),
           ("ocs-storagecluster-cephfs", "openshift-storage.cephfs.csi.ceph.com"),
           ("azureblob-fuse-premium", "blob.csi.azure.com"),
           ("fsx-sc", "fsx.csi.aws.com"),
           ("efs-sc", "efs.csi.aws.com"),
           ("local-path", "rancher.io/local-path"),
           ("openebs-hostpath", "openebs.io/local"),
           ("linstor-lvm", "linstor.csi.linbit.com"),
           ("px-db", "pxd.portworx.com"),
           ("mayastor-1", "io.openebs.csi-mayastor")]


def judge(program, objects, name, flags):
    text = "\n---\n".join(map(json.dumps, objects)).replace('"disks"', json.dumps(name))
    run = subprocess.run([program, "run", "-f", "-", *flags, "--years", "0.1", "--method", "crude",
                          "-j", "1"], capture_output=True, text=True, input=text, check=False)
    assert run.returncode in BEST_FIRST, run.stderr
    return run.returncode


def check(program, seed):
    rng = random.Random(seed)
    objects = random_objects(rng)
    name, driver = CLASSES[seed % len(CLASSES)]
    flags = ["--survive", rng.choice(["node", "zone"]),
             *rng.choice([[], ["--set", "host.nfsServer=single"]])]
    disks = kube("StorageClass", "disks", "storage.k8s.io/v1", provisioner=driver,
                 volumeBindingMode="WaitForFirstConsumer")
    described = judge(program, objects + [disks], name, flags)
    named = judge(program, objects, name, flags)
    print(f"seed {seed}: {name}, {' '.join(flags)}: {described}, by name {named}", flush=True)
    assert named != 0 or described == 0, "it passes only without its StorageClass"


if __name__ == "__main__":
    sys.exit(main(check))
