# A class, graded by the pods of an Indexed Job, on a volume that all of them can write to (ReadWriteMany). In it:
# kit/, after `npm ci` there; class/, a folder a submission; and shards/, which is made here.
#
#   kubectl create secret generic raftlab --from-literal=salt=...
#   kubectl apply -f kubernetes-job.yaml
#   kubectl wait --for=condition=complete --timeout=8h job/raftlab
#
# Then, where that volume is mounted: node kit/.raftlab/cli.js merge shards/* --out grades
apiVersion: batch/v1
kind: Job
metadata:
  name: raftlab
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A pod that was ended in the middle, or left a submission without a grade (exit code 2), goes on where it was.
  backoffLimit: 24
  template:
    spec:
      restartPolicy: Never
      # Submissions have no business with the cluster.
      automountServiceAccountToken: false
      containers:
        - name: grade
          image: node:24-bookworm
          workingDir: /course
          env:
            - name: SHARDS
              value: "8"
            - name: RAFTLAB_SALT
              valueFrom:
                secretKeyRef:
                  name: raftlab
                  key: salt
          # The index counts from 0, and --shard from 1. By exec, so that a signal reaches the grader.
          command:
            - bash
            - -c
            - |
              exec node kit/.raftlab/cli.js grade class --out "shards/$JOB_COMPLETION_INDEX" \
                --shard "$((JOB_COMPLETION_INDEX + 1))/$SHARDS" --jobs 2
          resources:
            requests:
              cpu: "2"
              memory: 3Gi
            limits:
              memory: 4Gi
          volumeMounts:
            - name: course
              mountPath: /course
      volumes:
        - name: course
          persistentVolumeClaim:
            claimName: raftlab
