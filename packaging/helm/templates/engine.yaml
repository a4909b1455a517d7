{{- include "phat.checkEnv" . }}
{{- $engine := list . "engine" }}
{{- $files := list . (list "keys.json" "contracts.json") }}
{{- $plain := dict "ENGINE_HOST" "0.0.0.0" "ENGINE_PORT" 9464 "PHAT_THREADS" .Values.engine.threads }}
{{- $optional := list "WORKERS_DATABASE_URL" "PHAT_RELAYER_KEY" "PHAT_RELAYER_SIGNER" "PHAT_MONITOR_URL" }}
{{- if .Values.temporal.address }}
{{- $plain = merge $plain (dict "TEMPORAL_ADDRESS" .Values.temporal.address "TEMPORAL_NAMESPACE" .Values.temporal.namespace) }}
{{- $optional = append $optional "TEMPORAL_API_KEY" }}
{{- end }}
{{- $required := list "DATABASE_URL" "CHAIN_RPC_URL" "PHAT_SECRETS_KEY" }}
{{- $scrape := dict "prometheus.io/scrape" "true" "prometheus.io/port" "9464" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "phat.name" . }}-engine
  labels: {{- include "phat.labels" $engine | nindent 4 }}
spec:
  {{- /* The autoscaler owns this field. If the chart set it too, every upgrade would conflict with the autoscaler. */}}
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ int .Values.engine.replicas }}
  {{- end }}
  strategy: {{- include "phat.strategy" $engine | nindent 4 }}
  selector:
    matchLabels: {{- include "phat.selector" $engine | nindent 6 }}
  template:
    metadata:
      labels: {{- include "phat.labels" $engine | nindent 8 }}
      annotations: {{- merge (dict) (.Values.engine.podAnnotations | default dict) $scrape | toYaml | nindent 8 }}
    spec:
      {{- include "phat.pod" $engine | nindent 6 }}
      terminationGracePeriodSeconds: {{ int .Values.engine.drainSeconds }}
      containers:
        - {{- include "phat.container" $engine | nindent 10 }}
          command: [phat, engine, --follow-migrations]
          env: {{- include "phat.env" (dict "root" . "component" "engine" "plain" $plain "required" $required "optional" $optional) | trim | nindent 12 }}
          ports:
            - { name: http, containerPort: 9464 }
          {{- include "phat.probes" "" | nindent 10 }}
          volumeMounts: {{- include "phat.volumeMounts" $files | nindent 12 }}
      volumes: {{- include "phat.volumes" $files | nindent 8 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "phat.name" . }}-engine
  labels: {{- include "phat.labels" $engine | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "phat.selector" $engine | nindent 6 }}
