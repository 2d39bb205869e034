# SPDX-License-Identifier: GPL-3.0-or-later
# Three machines in two rooms: 5 nodes help only if a machine may outlive its room.
apiVersion: nines/v1
kind: ControlPlane
distribution: kubeadm
catalog: on-prem
nodes: 3
zones: [room-a, room-b]
