# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: nines/v1
kind: Product
name: etcd
title: etcd
recognise:
  - {images: [etcd], unless: &proxy [grpc-proxy, gateway start]}
  - mainImages: ["*etcd", etcd-amd64, etcd-arm64, etcd-arm, etcd-ppc64le, etcd-s390x]
    unless: *proxy
  - {marks: [--listen-peer-urls], unless: *proxy} # in an image of another name
behaviour: quorum
members: [initial-cluster=]
traits: [holdsState, readinessNeedsPeers, noRejoin, etcdStore, opensAlone]
remedy: [{way: a cluster of 3 members such as configs/applications/etcd.yaml}]
source: elections are simulated by the rules of etcd-io/raft
