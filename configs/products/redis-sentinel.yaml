# SPDX-License-Identifier: GPL-3.0-or-later
# A takeover needs the configured quorum and a majority of the sentinels:
# redis.io/topics/sentinel. Measured with 8.8.0: median 31.8 s.
apiVersion: nines/v1
kind: Product
name: redis-sentinel
title: Redis Sentinel
recognise:
  images: [redis, valkey]
  marks: [redis-sentinel, valkey-sentinel, --sentinel=]
  moreMarks: [image=redis-sentinel, image=valkey-sentinel, redis-server, valkey-server]
behaviour: leader
traits: [holdsState, opensAlone]
releases: {marks: [preStop=]}
voters:
  setting: [SENTINEL_QUORUM=, "sentinel monitor * * * ", " QUORUM="]
  default: majority
needs:
  if: {marks: [min-replicas-to-write, min-slaves-to-write], unless: ["to-write 0"]}
  setting: [min-replicas-to-write, min-slaves-to-write]
  plus: 1
failover:
  range: [29s, 33s]
  resume: [0.5s, 2s]
  timeout: 30s
  timeoutSettings:
    - {setting: [down-after-milliseconds, "down-after-milliseconds * "], default: 30000}
scaling: {safe: true, source: 'Redis, "Adding or removing Sentinels"'}
source: down-after-milliseconds; redis/redis src/sentinel.c
