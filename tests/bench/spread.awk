# SPDX-License-Identifier: GPL-3.0-or-later
# Writes a shop of 16 services. Each but the last eight calls two others.
#
#   spread   1: all Deployments share one soft spread constraint, as a chart's common
#            template gives it to them
#   changed  1: one service in the middle gets a third replica and a larger request
BEGIN {
    print "{kind: Host, catalog: aws, zones: [a, b, c], nodePools: [{count: 2, capacity: {cpu: 8, memory: 32Gi}}]}"
    for (i = 1; i <= 16; i++) {
        name = "s" i
        is_changed = changed && i == 6
        print "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: " name ", namespace: shop}"
        print "spec:\n  replicas: " 2 + is_changed "\n  selector: {matchLabels: {app: " name "}}"
        print "  template:\n    metadata: {labels: {app: " name ", part-of: shop}}\n    spec:"
        if (spread) {
            print "      topologySpreadConstraints:\n      - {maxSkew: 1, topologyKey: kubernetes.io/hostname,"
            print "         whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {part-of: shop}}}"
        }
        print "      containers:\n      - name: main\n        image: example.com/" name ":1"
        print "        ports: [{containerPort: 8080}]\n        readinessProbe: {tcpSocket: {port: 8080}}"
        print "        resources: {requests: {cpu: " 100 + 100 * is_changed "m, memory: " 64 * (1 + i % 4) "Mi}}"
        if (i < 8) {
            print "        env: [{name: LEFT_URL, value: 'http://s" 2 * i ":8080'}, {name: RIGHT_URL, value: 'http://s" 2 * i + 1 ":8080'}]"
        }
        print "---\napiVersion: v1\nkind: Service\nmetadata: {name: " name ", namespace: shop}"
        print "spec: {selector: {app: " name "}, ports: [{port: 8080}]}"
    }
}
