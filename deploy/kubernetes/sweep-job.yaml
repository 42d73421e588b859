# A sweep in ten shards, as an Indexed Job: each pod does every tenth run and writes its own file into a volume that all share.
#
#   1. Build the image (deploy/image/build), push it to a registry of yours, and put its name below.
#   2. Put the scenario into a ConfigMap:   kubectl create configmap hearsay-scenario --from-file=scenario.yaml=mine.yaml
#   3. Give the claim a storage class that many nodes can write to (ReadWriteMany), and enough room: about 3 kB a run.
#   4. kubectl apply -f deploy/kubernetes/sweep-job.yaml
#   5. kubectl wait --for=condition=complete --timeout=24h job/hearsay-sweep
#   6. In a pod with the same volume:       hearsay sim merge /data/sweep
#
# "completions" and the N of "--shard=env/N" are one number: change both. "parallelism" is how many run at the same time.
# A pod that is evicted or crashes is started anew and goes on with what its file has. A shard ends with 2 if runs did not come
# out as expected: that is a result, and no reason to repeat it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: hearsay-sweep
spec:
  accessModes:
    - ReadWriteMany
  resources:
    requests:
      storage: 1Gi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: hearsay-sweep
spec:
  completionMode: Indexed
  completions: 10
  parallelism: 10
  backoffLimit: 60
  podFailurePolicy:
    rules:
      # Bad input stays bad: the whole job ends, and the log says what is wrong.
      - action: FailJob
        onExitCodes:
          containerName: sweep
          operator: In
          values: [1]
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
  template:
    spec:
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: sweep
          image: registry.example.com/hearsay:latest
          # The shell only makes a success of exit code 2.
          command: ["/bin/sh", "-c"]
          args:
            - |
              java -XX:+UseParallelGC -XX:MaxRAMPercentage=70 -jar /opt/hearsay/hearsay.jar sim sweep /scenario/scenario.yaml \
                --vary=network.loss=0%,5%,10% --seeds=100 --threads=2 --shard=env/10 --out=/data/sweep
              code=$?
              [ "$code" -eq 2 ] || exit "$code"
          resources:
            requests:
              cpu: "2"
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: scenario
              mountPath: /scenario
              readOnly: true
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: hearsay-sweep
        - name: scenario
          configMap:
            name: hearsay-scenario
