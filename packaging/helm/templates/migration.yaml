{{- $migration := list . "migration" }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "phat.name" . }}-migrate
  labels: {{- include "phat.labels" $migration | nindent 4 }}
  annotations:
    # Before a rollback, the job fails if the database is newer than the image, and the running pods are left alone.
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    # A failed job stays, so that its log can be read.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  template:
    metadata:
      labels: {{- include "phat.labels" $migration | nindent 8 }}
      {{- with .Values.migration.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "phat.pod" $migration | nindent 6 }}
      restartPolicy: Never
      containers:
        - {{- include "phat.container" $migration | nindent 10 }}
          command: [phat, migrate, --connections, {{ include "phat.connections" . | quote }}]
          env: {{- include "phat.env" (dict "root" . "component" "migration" "plain" dict "required" (list "DATABASE_URL") "optional" (list "WORKERS_DATABASE_URL")) | trim | nindent 12 }}
