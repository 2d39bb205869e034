# SPDX-License-Identifier: GPL-3.0-or-later
# These releases have no pre-vote, so the first round of votes fails.
apiVersion: nines/v1
kind: Product
name: consul-old
title: Consul before 1.10
like: consul
priority: 1
recognise:
  images: [consul, consul-enterprise]
  marks: [server=true, bootstrap_expect, " -server="]
  moreMarks: [image=consul tag=1.4., image=consul tag=1.5., image=consul tag=1.6.,
              image=consul tag=1.7., image=consul tag=1.8., image=consul tag=1.9.]
failover: {range: [11.7s, 20.2s], mean: 15.6s, meanOfFive: 15.6s}
source: 15 failovers of Consul 1.7.3, measured; by raft_multiplier
