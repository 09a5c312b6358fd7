# Grades a class with an Indexed Job, on a volume that all pods can write to (ReadWriteMany). The volume must contain
# kit/ (run `npm ci` there) and class/ (one folder per submission). The job creates shards/.
#
#   kubectl create secret generic raftlab --from-file=salt=COURSE/salt.txt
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
  # A pod that was killed, or left a submission without a grade (exit code 2), is retried and resumes its shard.
  backoffLimit: 24
  template:
    spec:
      restartPolicy: Never
      # Submissions must not reach the cluster's API.
      automountServiceAccountToken: false
      containers:
        - name: grade
          image: node:26-bookworm
          workingDir: /course
          env:
            - name: SHARDS
              value: "8"
            - name: RAFTLAB_SALT
              valueFrom:
                secretKeyRef:
                  name: raftlab
                  key: salt
          # The index counts from 0, and --shard from 1. exec lets signals reach the grader.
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
