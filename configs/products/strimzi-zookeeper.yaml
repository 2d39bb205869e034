# SPDX-License-Identifier: GPL-3.0-or-later
# It runs from the image of Kafka, and is a part of that store.
apiVersion: nines/v1
kind: Product
name: strimzi-zookeeper
like: zookeeper
priority: 2
recognise: {images: [kafka], marks: ["strimzi.io/name=*zookeeper "]}
store: kafka
cluster: [strimzi.io/cluster=]
scaling: {safe: true, source: 'strimzi/strimzi-kafka-operator 0.45.0 ZookeeperScaler.java'}
