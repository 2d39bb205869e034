# SPDX-License-Identifier: GPL-3.0-or-later
# The files of operators name it.
apiVersion: nines/v1
kind: Product
name: pooler
title: PgBouncer
behaviour: replicas
traits: [mayBeDeployment, disposableData]
scaling: {safe: true, source: 'cloudnative-pg docs/src/connection_pooling.md'}
source: its pods share no state; pgbouncer.org
