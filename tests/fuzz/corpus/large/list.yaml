apiVersion: v1
values: |
  a: &v {b: yes, c: 010, d: null}
  e: {<<: *v, b: 0x1_f}
items:
- {kind: Event, note: &a {cpu: "4"}}
- &n {kind: Node, metadata: {name: a, name: a}, status: {capacity: *a}}
- {<<: *n, spec: {}}
- spec: {containers: [{name: c, env: [1]}], nodeName: a}
kind: List
---
kind: Pod
