apiVersion: apps/v1
kind: StatefulSet
metadata: {name: t}
spec: {replicas: 3, template: {spec: {containers: [{name: k0s, image: k0sproject/k0s:1}]}}}
