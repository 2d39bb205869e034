#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# What follows from a storage class that is known only by its name.

load ../helpers

# Members that are kept apart may use local disks.
one=(--set controlPlane.statefulSet.highAvailability.replicas=1)

# with_class CLASS COMMAND FLAG...: runs the command on an embedded etcd with this class.
with_class() {
    file class.yaml <<<"controlPlane: {statefulSet: {persistence: {volumeClaim: {storageClass: $1}}}}"
    nines "$2" configs/designs/embedded-etcd.yaml -f "$BATS_TEST_TMPDIR/class.yaml" "${@:3}"
}

@test "a class that is named after NFS leaves a node failure undecided" {
    with_class nfs-client run --survive node --years 1 --method crude
    expect_code 4
    out_has "nfs-client is an NFS server"
    with_class nfs-client run --survive node --years 1 --method crude --set host.nfsServer=single
    expect_code 3
    with_class efs-sc run --survive node --years 1 --method crude
    expect_code 0
}

@test "the word lvm alone does not make a class local" {
    with_class linstor-csi-lvm-thin-r3 lint "${one[@]}" --no-price -o json
    out_has '"findings"'
    refute out_has node-local-data
}

@test "lint warns of a class by its name, but no patch rests on that" {
    for pair in slow-hdd:slow-disk {local-path,openebs-lvm,openebs-lvmpv,lvms-vg1,csi-driver-lvm-striped}:node-local-data; do
        with_class "${pair%:*}" lint "${one[@]}" --no-price -o json
        out_has "\"${pair#*:}\""
        with_class "${pair%:*}" lint "${one[@]}" --no-price --fix --step "${pair#*:}"
        refute grep '^+.*gp3' <<<"$out"
    done
}
