# SPDX-License-Identifier: GPL-3.0-or-later
# Its pods gossip to avoid double notifications. One pod is enough.
# A longer list of peers replaces the pods, which keep their silences only on a claim.
apiVersion: nines/v1
kind: Product
name: alertmanager
title: Alertmanager
recognise: {mainImages: [alertmanager]}
behaviour: replicas
traits: [optional, mayBeDeployment, ownData]
scaling:
  safe: {marks: &peers [cluster.peer=, managed-by=prometheus-operator], unless: [" claims=0 "]}
  fixed: {unless: *peers}
  because: pods without --cluster.peer share no silences, and send notifications twice
  source: Alertmanager's README, "High Availability"
source: prometheus/alertmanager README.md, "High Availability"
