# Prints the result of sweep-job.yaml, and computes what its pods have left out. Image,
# design and parameters must be equal in both files.
apiVersion: batch/v1
kind: Job
metadata:
  name: nines-merge
spec:
  backoffLimit: 0 # with --slo, the exit codes 3 and 4 are answers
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
          image: example.com/nines:1 # as in sweep-job.yaml
          command: [nines, sweep]
          args:
            - /design/vcluster.yaml
            - replicas=1,3,5
            - zones=2,3
            - lease=30,60
            - --merge=/stores/shard-*.db
            - --export=csv=/stores/result.csv
            - --jobs=2 # as many as the CPUs below
          resources:
            requests: {cpu: "2", memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: design, mountPath: /design, readOnly: true}
            - {name: stores, mountPath: /stores}
            - {name: tmp, mountPath: /tmp} # to restore the store of a killed pod
      volumes:
        - {name: design, configMap: {name: nines-design}}
        - {name: stores, persistentVolumeClaim: {claimName: nines-stores}}
        - {name: tmp, emptyDir: {}}
