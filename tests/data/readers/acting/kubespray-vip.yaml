# SPDX-License-Identifier: GPL-3.0-or-later
all:
  vars: {ansible_user: ops, kube_vip_enabled: true, kube_vip_controlplane_enabled: true}
  children: {kube_control_plane: {hosts: {"m[1:3]": {}}}, etcd: {hosts: {"m[1:3]": {}}}}
#> kubespray kube_vip_leaseduration: ansible_user: ops => kube_vip_leaseduration: 30
