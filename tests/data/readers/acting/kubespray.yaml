# SPDX-License-Identifier: GPL-3.0-or-later
all:
  vars: {ansible_user: ops}
  children: {kube_control_plane: {hosts: {"m[1:3]": {}}}, etcd: {hosts: {"m[1:3]": {}}}}
#> kubespray etcd_heartbeat_interval: ansible_user: ops => etcd_heartbeat_interval: 100
#> kubespray etcd_election_timeout: ansible_user: ops => etcd_election_timeout: 2500
#> kubespray kube_vip_controlplane_enabled: ansible_user: ops => kube_vip_enabled: true, kube_vip_controlplane_enabled: true
#> kubespray loadbalancer_apiserver: ansible_user: ops => loadbalancer_apiserver: {address: 192.0.2.9}
