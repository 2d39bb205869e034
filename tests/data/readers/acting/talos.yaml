# SPDX-License-Identifier: GPL-3.0-or-later
clusterName: shop
endpoint: https://192.0.2.9:6443
domain: cluster.local
nodes:
  - {hostname: head, ipAddress: "192.0.2.1, 192.0.2.2, 192.0.2.3", controlPlane: true}
#> talconfig endpoint: https://192.0.2.9 => https://192.0.2.1
#> TalosNode networkInterfaces: controlPlane: true => controlPlane: true, networkInterfaces: [{addresses: [192.0.2.9/24]}]
#> TalosPatch cluster.etcd.extraArgs: domain: cluster.local => patches: ["cluster: {etcd: {extraArgs: {election-timeout: 4000}}}"]
#> Flags election-timeout: domain: cluster.local => patches: ["cluster: {etcd: {extraArgs: {election-timeout: 4000}}}"]
#> Flags heartbeat-interval: domain: cluster.local => patches: ["cluster: {etcd: {extraArgs: {heartbeat-interval: 150}}}"]
