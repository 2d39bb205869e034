# yaml-language-server: $schema=../schema/nines-scenario-v1.schema.json
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Members of etcd that lose one another. What happens when they are back depends on one
# flag of etcd. `nines explain link-failure` and docs/reference/failure-modes.md say why.
apiVersion: nines/v1
kind: Scenario
name: one etcd member is cut off for six minutes, with pre-vote
about: >-
  Pre-vote is on by default since etcd 3.5. The member asks before it campaigns, gets no
  answer, and simply joins again.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: zone-partition, target: etcd follower, for: 6m}
measure:
  - {downtime: api-read, expect: never}
---
apiVersion: nines/v1
kind: Scenario
name: one etcd member is cut off for six minutes, without pre-vote
about: >-
  The member campaigns in vain and raises its term. When it is back, its first answer
  deposes a healthy leader, and the others elect again.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set: ["controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs={--pre-vote=false}"]
steps:
  - {do: zone-partition, target: etcd follower, for: 6m}
measure:
  - {downtime: api-read, expect: {atLeast: 800ms, atMost: 6s}}
---
apiVersion: nines/v1
kind: Scenario
name: one link of etcd fails for six minutes, with pre-vote
about: >-
  The follower cannot reach the leader; the third member reaches both. The leader keeps its
  majority, and the follower joins again afterwards. A link that fails in one direction
  has the same effect.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: link-failure, target: etcd leader/etcd follower, for: 6m}
measure:
  - {downtime: api-read, expect: never}
---
apiVersion: nines/v1
kind: Scenario
name: one link of etcd fails for six minutes, without pre-vote
about: >-
  Nothing happens while the link is down: members that hear the leader ignore the
  follower's campaigns. Its return deposes the leader.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set: ["controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs={--pre-vote=false}"]
steps:
  - {do: link-failure, target: etcd leader/etcd follower, for: 6m}
measure:
  - {downtime: api-read, expect: {atLeast: 800ms, atMost: 6s}}
---
apiVersion: nines/v1
kind: Scenario
name: a link of etcd fails again and again for six minutes, without pre-vote
about: >-
  A switch works in part, as at Cloudflare on 2 November 2020. Each return costs an election,
  so etcd never has a leader for long.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set: ["controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs={--pre-vote=false}"]
steps:
  - {at: 0s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
  - {at: 40s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
  - {at: 80s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
  - {at: 120s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
  - {at: 160s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
  - {at: 200s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
  - {at: 240s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
  - {at: 280s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
  - {at: 320s, do: link-failure, target: etcd leader/etcd follower, for: 20s}
measure:
  - {downtime: api-read, expect: {atLeast: 12s, atMost: 45s}}
---
apiVersion: nines/v1
kind: Scenario
name: the leader loses both its links
about: >-
  Every member runs, but the leader reaches no majority. It steps down, and the two others
  elect a new leader.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: link-failure, target: etcd-0/etcd-1, for: 6m}
  - {do: link-failure, target: etcd-0/etcd-2, for: 6m}
measure:
  - {downtime: api-read, expect: {atLeast: 800ms, atMost: 3s}}
---
apiVersion: nines/v1
kind: Scenario
name: the leader freezes for ten seconds
about: >-
  Its machine is paused, or its disk hangs. The others elect a new leader as if it were dead.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: node-pause, target: etcd leader, for: 10s}
measure:
  - {until: etcd-leader, expect: {atLeast: 800ms, atMost: 3s}}
