# The shop has three pods in three zones. All its requests pass one ingress pod.
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, namespace: shop}
spec:
  replicas: 3
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: main
        image: example/shop:1
        readinessProbe:
          tcpSocket: {port: 8080}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: shop}
---
apiVersion: v1
kind: Service
metadata: {name: shop, namespace: shop}
spec:
  selector: {app: shop}
  ports:
  - {port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop, namespace: shop}
spec:
  ingressClassName: nginx
  rules:
  - host: shop.example.org
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: shop
            port: {number: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: controller, namespace: ingress}
spec:
  replicas: 1
  selector:
    matchLabels: {app: controller}
  template:
    metadata:
      labels: {app: controller}
    spec:
      containers:
      - name: main
        image: registry.k8s.io/ingress-nginx/controller:v1.12.1
        readinessProbe:
          tcpSocket: {port: 8080}
        args: [/nginx-ingress-controller, --ingress-class=nginx]
---
apiVersion: v1
kind: Service
metadata: {name: controller, namespace: ingress}
spec:
  type: LoadBalancer
  selector: {app: controller}
  ports:
  - {port: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: renewer, namespace: tools}
spec:
  replicas: 2
  selector:
    matchLabels: {app: renewer}
  template:
    metadata:
      labels: {app: renewer}
    spec:
      containers:
      - name: main
        image: example/renewer:1
        readinessProbe:
          tcpSocket: {port: 8080}
        args: [--leader-elect=true]
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: renewer}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: syncer, namespace: tools}
spec:
  replicas: 1
  selector:
    matchLabels: {app: syncer}
  template:
    metadata:
      labels: {app: syncer}
    spec:
      containers:
      - name: main
        image: example/syncer:1
        readinessProbe:
          tcpSocket: {port: 8080}
        args: [--leader-elect=true]
