# SPDX-License-Identifier: GPL-3.0-or-later
# The leader renews its lock every loop_wait, 10 s, so the lock expires 20 to 30 s after
# its death. Measured with 3.0.2: 22.7 to 31.6 s, median 26.7 s.
# Strict mode: patroni.readthedocs.io/en/latest/replication_modes.html
apiVersion: nines/v1
kind: Product
name: patroni
title: Patroni
recognise:
  marks: [PATRONI_SCOPE=, PATRONI_KUBERNETES, PATRONI_NAME=, application=patroni,
          application=spilo, "image=patroni ", image=spilo]
behaviour: leader
traits: [holdsState, anyPodServes, needsApi]
releases: true
needs:
  if:
    marks: [synchronous_mode_strict=true, synchronous_mode_strict=on]
    moreMarks: [synchronous_mode=true, synchronous_mode=on, synchronous_mode=quorum]
  setting: [synchronous_node_count=]
  default: 1
  plus: 1
failover:
  range: [20s, 30s]
  resume: [1s, 3s]
  timeout: 30s
  timeoutSettings: [{setting: [" ttl=", patroni.ttl=], default: 30}]
scaling: {safe: true, source: 'patroni docs/README.rst, "Running and Configuring"'}
source: ttl, less up to loop_wait; patroni docs/dynamic_configuration.rst
