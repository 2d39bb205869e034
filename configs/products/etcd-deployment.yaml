# SPDX-License-Identifier: GPL-3.0-or-later
# etcd in a Deployment or DaemonSet. As a sidecar, it is only a part of another program.
apiVersion: nines/v1
kind: Product
name: etcd-deployment
title: etcd
like: etcd
priority: -2
recognise:
  mainImages: ["*etcd", etcd-amd64, etcd-arm64, etcd-arm, etcd-ppc64le, etcd-s390x]
  unless: [grpc-proxy, gateway start]
traits: [holdsState, readinessNeedsPeers, noRejoin, etcdStore, opensAlone, mayBeDeployment]
