# 2 control-plane nodes, 3 etcd members on other machines, 3 workers.
all:
  hosts:
    w01: {ansible_host: 192.0.2.1, node_labels: {disk: ssd}}
  children:
    kube_control_plane: {hosts: {m1: , m2: }}
    etcd:
      hosts:
        e[1:3]:
    kube_node: {children: {rack1: }}
rack1:
  hosts:
    w[01:03]:
  vars:
    node_labels: {topology.kubernetes.io/rack: r1}
