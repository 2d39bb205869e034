# SPDX-License-Identifier: GPL-3.0-or-later
# Catalogue azure: how often things break and how long they stay broken.
# Azure Kubernetes Service with zones, Premium SSD volumes.
#
# Only the entries that differ from aws.yaml, which also explains the fields.
apiVersion: nines/v1
kind: Catalog
name: azure
extends: aws
entries:

  # ---- Nodes ----

  # the machine under a node fails or loses power
  node.host_fail.rate:
    value: 0.4
    range: [0.12, 1.2]
    unit: 1/node-yr
    distribution: exponential
    confidence: M
    source: >-
      No cloud publishes host failures. Chosen so that a VM loses 20-30 min a year,
      zone events included, as Azure measured for 2018-07 to 2019-06 (99.995%, M.
      Russinovich, Azure blog, July 2019); shape and bounds from B. Schroeder, G.
      Gibson, DSN 2006 and D. Ford et al., OSDI 2010, Table 2.

  # how long until the node runs again after its machine failed
  node.host_fail.recover:
    value: 600
    range: [300, 1800]
    unit: s
    distribution: lognormal
    sigma: 0.9
    confidence: L
    source: >-
      Azure documentation, service healing: minutes, tail to about 15 min; judgement
      within that.

  # how long until the node runs again after its operating system crashed
  node.guest_crash.recover:
    value: 240
    range: [90, 900]
    unit: s
    distribution: lognormal
    sigma: 0.9
    confidence: L
    source: >-
      Engineering estimate; no published figure. A panic or a health check triggers a
      reboot: the time of node.reboot and of the provider's checks.

  # kubelet or container runtime hangs: the node turns NotReady
  node.notready.rate:
    value: 2
    range: [0.5, 8]
    unit: 1/node-yr
    distribution: exponential
    confidence: L
    source: >-
      Engineering estimate; we found no published rate of NotReady nodes.

  # automatic repair replaces a node after it has been NotReady for this long
  node.autorepair.delay:
    value: 600
    range: [600, 1200]
    unit: s
    distribution: fixed
    confidence: M
    source: >-
      Azure Kubernetes Service documentation, node auto-repair: NotReady in checks
      within 10 min, then reboot, reimage, redeploy.

  # planned maintenance drains a node (patches, image and version upgrades)
  node.drain.rate:
    value: 18
    range: [6, 52]
    unit: 1/node-yr
    distribution: periodic
    confidence: M
    source: >-
      Azure Kubernetes Service documentation: weekly node images, applied monthly to
      twice a month.

  # how long a drained node is down (reboot in place or replacement)
  node.drain.node_down:
    value: 300
    range: [90, 900]
    unit: s
    distribution: lognormal
    sigma: 0.7
    confidence: L
    source: >-
      Engineering estimate; no published figure. From node.reboot and node.provision,
      without the time to evict pods.

  # how long a reboot takes until the kubelet is Ready
  node.reboot:
    value: 90
    range: [40, 240]
    unit: s
    distribution: lognormal
    sigma: 0.5
    confidence: M
    source: >-
      Field reports of 1-2 min for Linux VMs; judgement within that.

  # the hypervisor freezes a node for a moment (live migration, host update)
  node.pause.rate:
    value: 12
    range: [4, 26]
    unit: 1/node-yr
    distribution: exponential
    confidence: M
    source: >-
      Azure documentation, Maintenance for virtual machines (2026-08): memory-preserving
      updates; frequency by judgement.

  # how long the hypervisor freezes a node
  node.pause.duration:
    value: 3
    range: [0.5, 9]
    unit: s
    distribution: lognormal
    sigma: 0.9
    confidence: M
    source: >-
      Azure documentation, Maintenance for virtual machines: mostly under 10 s, a rare
      mechanism about 30 s.

  # how long a new node takes from request to Ready
  node.provision:
    value: 180
    range: [78, 350]
    unit: s
    distribution: lognormal
    sigma: 0.6
    confidence: M
    source: >-
      A 340-pod burst on AKS: Cluster Autoscaler 5 min 48 s, node auto-provisioning 1
      min 23 s, Karpenter 1 min 18 s (one blog).

  # probability that a request for a new node fails
  node.provision.fail_prob:
    value: 0.02
    range: [0.002, 0.08]
    unit: prob
    distribution: bernoulli
    confidence: L
    source: >-
      Engineering estimate; no published figure. Capacity errors are rare outside zone
      events and common during them.

  # the provider reclaims a spot node (only if the host has spot nodes)
  node.spot_evict.rate:
    value: 24
    range: [4, 400]
    unit: 1/node-yr
    distribution: exponential
    confidence: L
    source: >-
      Azure portal eviction-rate buckets starting at 0-5% an hour; judgement.

  # ---- Pods and processes ----

  # how long it takes to pull an image that is not on the node
  image.pull:
    value: 7
    range: [2, 25]
    unit: s
    distribution: lognormal
    sigma: 0.9
    confidence: L
    source: >-
      T. Harter et al., FAST 2016 (Slacker: median image 117 MB, pulling is 76% of
      container start); 50-200 MB/s inside a region.

  # ---- Storage ----

  # a volume and its data are lost
  volume.loss.afr:
    value: 1e-5
    range: [1e-7, 0.001]
    unit: 1/volume-yr
    distribution: exponential
    confidence: L
    source: >-
      Azure documentation: managed disks marketed with eleven nines of durability and
      0% AFR; taken with doubt.

  # a volume answers so slowly that a leader on it loses its role
  volume.stall.rate:
    value: 3
    range: [0.3, 20]
    unit: 1/volume-yr
    distribution: exponential
    confidence: L
    source: >-
      By comparison with EBS and Red Hat's fio survey of about 20 regions; judgement.

  # how long a volume stalls
  volume.stall.duration:
    value: 180
    range: [60, 600]
    unit: s
    distribution: lognormal
    sigma: 0.7
    confidence: L
    source: >-
      PlanetScale blog, 2025-03 (typically 1-10 min).

  # how long it takes to detach a volume from a healthy node
  volume.detach:
    value: 16
    range: [8, 60]
    unit: s
    distribution: lognormal
    sigma: 0.8
    confidence: M
    source: >-
      kubernetes-sigs/azuredisk-csi-driver: about 15 s normal (2019), most detaches
      30-120 s in 2026-07.

  # how long it takes to attach a volume
  volume.attach:
    value: 14
    range: [8, 60]
    unit: s
    distribution: lognormal
    sigma: 0.9
    confidence: M
    source: >-
      kubernetes-sigs/azuredisk-csi-driver: about 15 s normal (2019).

  # probability that an attach hangs and takes 6 to 30 min longer
  volume.attach.stuck_prob:
    value: 0.02
    range: [0.003, 0.08]
    unit: prob
    distribution: bernoulli
    confidence: M
    source: >-
      Azure/AKS issue 2936 (7-20 min and more during busy scale-set upgrades); other
      providers by comparison.

  # fsync of etcd's write-ahead log: median
  fsync.p50:
    value: 2.7
    range: [2, 4]
    unit: ms
    distribution: lognormal
    confidence: H
    source: >-
      Premium SSD P10-P30: Red Hat knowledge base, about 20 regions (mean 2.5-4.2 ms).

  # fsync of etcd's write-ahead log: 99th percentile
  fsync.p99:
    value: 7.5
    range: [5.6, 15]
    unit: ms
    distribution: lognormal
    confidence: H
    source: >-
      Red Hat knowledge base, about 20 regions (p99 5.6-8.2 ms in the better half).

  # ---- Zones ----

  # a major event takes down a large part of a zone
  zone.major.rate:
    value: 0.025
    range: [0.01, 0.07]
    unit: 1/zone-yr
    distribution: exponential
    confidence: M
    source: >-
      Public post-incident reports, own count: 9 events in about 660 zone-years
      2018-2026 (Azure status history), times 1.5 for unreported events.

  # how long a major zone event lasts
  zone.major.duration:
    value: 14
    range: [8, 22]
    unit: h
    distribution: lognormal
    sigma: 0.9
    confidence: M
    source: >-
      Lognormal fit to the events of zone.major.rate (10: median 17.2 h, sigma 0.76),
      drawn towards the pooled fit.

  # mean share of a zone's nodes that a major zone event takes down
  zone.major.node_frac:
    value: 0.5
    range: [0.1, 1]
    unit: prob
    distribution: bernoulli
    confidence: L
    source: >-
      Public figures of the part hit: 7.5%, 13%, 20%, 60% of a zone, one hall, one
      building, everything.

  # how long a minor zone event lasts
  zone.minor.duration:
    value: 1.5
    range: [0.6, 4]
    unit: h
    distribution: lognormal
    sigma: 1
    confidence: M
    source: >-
      A. Hill, Cloud Insight Index 2025 (all status-page incidents of 2024: medians 1.9
      h AWS, 3.9 h GCP, 5.3 h Azure), shorter for undisclosed events.

  # a zone loses the network to the other zones but keeps running
  zone.partition.rate:
    value: 0.015
    range: [0.004, 0.06]
    unit: 1/zone-yr
    distribution: exponential
    confidence: L
    source: >-
      J. Meza et al., IMC 2018 (no whole-data-centre partition in seven years); A.
      Alquraan et al., OSDI 2018 (partial partitions are common); judgement within
      that.

  # two members of a quorum lose the connection to each other, and to nobody else
  link.failure.rate:
    value: 0
    range: [0, 0.03]
    unit: 1/link-yr
    distribution: exponential
    confidence: L
    source: >-
      Off by default: one failed link stops no healthy cluster
      (docs/reference/failure-modes.md). Upper end assumed: half that of zone partitions. A.
      Alquraan et al., OSDI 2018: a third of 136 failures by partitions had partial ones.

  # probability that a major zone event takes down the whole region
  zone.escalate_prob:
    value: 0.1
    range: [0.02, 0.25]
    unit: prob
    distribution: bernoulli
    confidence: L
    source: >-
      Own count of about 32 major zone events: one took down the whole region
      (europe-west9 2023), five a part of it (europe-west2 2022, us-east-1 2011,
      me-central-1 2026, West Europe 2025 and others).

  # ---- Region ----

  # the whole region cannot be reached
  region.dataplane.rate:
    value: 0.02
    range: [0.005, 0.08]
    unit: 1/region-yr
    distribution: exponential
    confidence: L
    source: >-
      Own count of public post-incident reports: 2-5 events world-wide that stopped
      running VMs of a region.

  # how long the region cannot be reached
  region.dataplane.duration:
    value: 3
    range: [1, 8]
    unit: h
    distribution: lognormal
    sigma: 1
    confidence: L
    source: >-
      Lognormal fits to region-wide events 2011-2025 (31: median 4.35 h, sigma 1.11),
      shorter for the data plane.

  # the network between the zones of a region fails
  region.net_incident.rate:
    value: 0.12
    range: [0.02, 0.6]
    unit: 1/region-yr
    distribution: exponential
    confidence: L
    source: >-
      M. Burrows, OSDI 2006 (Chubby: about 3.1 network-caused outages a cell-year in
      2006), ten times lower today; R. Govindan et al., SIGCOMM 2016.

  # probability that a region outage or network incident hits all regions
  region.shared_prob:
    value: 0.5
    range: [0.2, 0.9]
    unit: prob
    distribution: bernoulli
    confidence: L
    source: >-
      An estimate. Most hours that one region lost in public post-incident reports were
      world-wide events, such as 2025-10-29. Such lists favour famous events.

  # the provider's control plane fails: no new nodes, no attach, no detach
  region.cloud_api.rate:
    value: 0.4
    range: [0.15, 1.2]
    unit: 1/region-yr
    distribution: exponential
    confidence: M
    source: >-
      Own count: about 9 global-class events in 14 years, 0.6 a year as seen by a
      region.

  # how long the provider's control plane is down
  region.cloud_api.duration:
    value: 5.7
    range: [3.5, 9]
    unit: h
    distribution: lognormal
    sigma: 0.9
    confidence: M
    source: >-
      Lognormal fit to 11 events (median 5.7 h, sigma 0.89).

  # ---- Control plane of the host cluster ----

  # the API server of the host cluster is down
  hostcp.outage.rate:
    value: 1.5
    range: [0.4, 6]
    unit: 1/cluster-yr
    distribution: exponential
    confidence: L
    source: >-
      No provider publishes observed availability (searched). One outage of 6 min
      gives 99.998%, above the EKS (99.95%), GKE regional (99.95%) and AKS (99.95
      %) agreements.

  # how long the API server of the host cluster is down
  hostcp.outage.duration:
    value: 8
    range: [3, 25]
    unit: min
    distribution: lognormal
    sigma: 1.2
    confidence: L
    source: >-
      Judgement, from the sources of hostcp.outage.rate.

  # the control plane of the host cluster is upgraded
  hostcp.upgrade.rate:
    value: 8
    range: [3, 16]
    unit: 1/cluster-yr
    distribution: periodic
    confidence: M
    source: >-
      Azure Kubernetes Service release calendar: three minor versions and their
      patches.

  # how long the host's API server is down during an upgrade
  hostcp.upgrade.api_gap:
    value: 10
    range: [0.5, 120]
    unit: s
    distribution: lognormal
    sigma: 0.8
    confidence: L
    source: >-
      Regional and replicated control planes stay up except for a reconnection (GKE
      documentation: zonal clusters cannot serve API changes during the upgrade);
      judgement for the length.

  # ---- Network ----

  # network round trip inside a zone: median
  net.rtt.intra_zone:
    value: 0.2
    range: [0.05, 0.5]
    unit: ms
    distribution: lognormal
    sigma: 0.4
    confidence: M
    source: >-
      C. Guo et al., SIGCOMM 2015 (Pingmesh: 0.2-0.3 ms median inside a data centre).

  # network round trip between zones: median
  net.rtt.inter_zone:
    value: 1
    range: [0.4, 2]
    unit: ms
    distribution: lognormal
    sigma: 0.4
    confidence: M
    source: >-
      Azure documentation: below 2 ms between zones by design.
