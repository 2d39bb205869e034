# SPDX-License-Identifier: GPL-3.0-or-later
# An application of n services with one pod each. The first one calls three chains.
#     awk -v n=12 -v replicas=1 -f tests/bench/chains.awk
BEGIN {
    for (i = 1; i <= n; i++) {
        name = i == 1 ? "front" : "s" i
        print "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: " name "}"
        print "spec:\n  replicas: " (replicas ? replicas : 1)
        print "  selector:\n    matchLabels: {app: " name "}\n  template:"
        print "    metadata:\n      labels: {app: " name "}\n    spec:\n      containers:"
        print "        - name: main\n          image: example.com/" name ":1"
        print "          ports: [{containerPort: 8080}]"
        print "          resources:\n            requests: {cpu: 100m, memory: 128Mi}"
        print "          env:\n            - {name: PORT, value: \"8080\"}"
        for (k = i == 1 ? 2 : i + 3; k <= (i == 1 ? 4 : i + 3) && k <= n; k++)
            print "            - {name: S" k "_URL, value: \"http://s" k ":8080\"}"
        print "---\napiVersion: v1\nkind: Service\nmetadata: {name: " name "}"
        print "spec:\n  type: " (i == 1 ? "LoadBalancer" : "ClusterIP")
        print "  selector: {app: " name "}\n  ports: [{port: 8080}]"
    }
}
