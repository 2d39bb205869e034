# SPDX-License-Identifier: GPL-3.0-or-later
# One Deployment for each member. Those with the same list of peers vote together.
apiVersion: nines/v1
kind: Product
name: etcd-member
title: etcd
like: etcd-deployment
priority: -1
recognise:
  mainImages: ["*etcd", etcd-amd64, etcd-arm64, etcd-arm, etcd-ppc64le, etcd-s390x]
  marks: ["initial-cluster=*,*="]
  unless: [grpc-proxy, gateway start]
store: etcd
cluster: [initial-cluster=]
failover: {range: [1s, 2s]}
source: one to two election timeouts of 1 s; etcd-io/raft
