# SPDX-License-Identifier: GPL-3.0-or-later
# The files of operators name it.
apiVersion: nines/v1
kind: Product
name: pooler
title: PgBouncer
behaviour: replicas
traits: [mayBeDeployment]
source: its pods share no state; pgbouncer.org
