# A sweep in four shards, as a Kubernetes Indexed Job. Build an image (see Containerfile),
# and put its name and your parameters here and in merge-job.yaml. Then:
#
#   kubectl create configmap nines-design --from-file=vcluster.yaml
#   kubectl apply -f sweep-job.yaml
#   kubectl wait --for=condition=complete --timeout=24h job/nines-sweep
#   kubectl apply -f merge-job.yaml
#   kubectl wait --for=condition=complete --timeout=24h job/nines-merge
#   kubectl logs job/nines-merge
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: nines-stores
spec:
  # Pods on several nodes write to it, each to its own file. If the default class cannot
  # do that, add the storageClassName of one that can (NFS, EFS, Filestore, Azure Files).
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: nines-sweep
spec:
  completionMode: Indexed
  completions: 4 # also in --shard below
  parallelism: 4
  backoffLimit: 8 # a new pod goes on where the last one stopped
  podFailurePolicy:
    rules:
      - action: Ignore # a drain or a preemption does not count as a failure
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
      - action: FailJob # a wrong flag or design stays wrong
        onExitCodes: {operator: In, values: [2]}
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: nines
          image: example.com/nines:1 # not 'latest': all pods need the same build
          command: [nines, sweep]
          args:
            - /design/vcluster.yaml
            - replicas=1,3,5
            - zones=2,3
            - lease=30,60
            - --shard=auto/4
            - --store=/stores/shard-{shard}.db
            - --jobs=2 # as many as the CPUs below
          resources:
            requests: {cpu: "2", memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: design, mountPath: /design, readOnly: true}
            - {name: stores, mountPath: /stores}
      volumes:
        - {name: design, configMap: {name: nines-design}}
        - {name: stores, persistentVolumeClaim: {claimName: nines-stores}}
