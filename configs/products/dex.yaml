# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: nines/v1
kind: Product
name: dex
title: Dex
priority: -1
recognise: {mainImages: [dex], unless: [type=kubernetes, type=postgres, type=mysql, type=etcd]}
traits: [singleton, mayBeDeployment, mayStayClosed]
source: its state is in memory; argoproj/argo-cd docs/operator-manual/high_availability.md. Argo CD starts it only with a dex.config; cmd/argocd-dex/commands/argocd_dex.go
