{{/* The prefix of every resource’s name. It leaves room for “-migrate” within 63 characters. */}}
{{- define "phat.name" -}}
{{ .Release.Name | trunc 55 | trimSuffix "-" }}
{{- end }}

{{/* The templates below take (list $ COMPONENT), where COMPONENT is web, engine or migration. */}}
{{- define "phat.selector" -}}
{{- $root := first . -}}
app.kubernetes.io/name: {{ $root.Chart.Name }}
app.kubernetes.io/instance: {{ $root.Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "phat.labels" -}}
{{ include "phat.selector" . }}
app.kubernetes.io/managed-by: {{ (first .).Release.Service }}
{{- end }}

{{- define "phat.strategy" -}}
{{- $surge := int (get (first .).Values (last .)).maxSurge -}}
type: RollingUpdate
rollingUpdate:
  maxSurge: {{ $surge }}
  maxUnavailable: {{ eq $surge 0 | ternary 1 0 }}
{{- end }}

{{- define "phat.pod" -}}
{{- $values := (first .).Values -}}
automountServiceAccountToken: false
enableServiceLinks: false
# Node.js must not be process 1, which ignores SIGTERM until it has a handler, and would have to reap orphans.
shareProcessNamespace: true
{{- with $values.serviceAccountName }}
serviceAccountName: {{ quote . }}
{{- end }}
{{- with $values.podSecurityContext }}
securityContext: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $field, $value := pick (get $values (last .)) "nodeSelector" "tolerations" "affinity" }}
{{- with $value }}
{{ $field }}: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{- define "phat.container" -}}
{{- $root := first . -}}
{{- $image := $root.Values.image -}}
name: {{ last . }}
image: "{{ required "Set image.repository to an image that you built from packaging/Dockerfile." $image.repository }}:{{ $image.tag | default $root.Chart.AppVersion }}"
imagePullPolicy: {{ $image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- with (get $root.Values (last .)).resources }}
resources: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/*
Takes the path prefix. Only readiness uses /readyz, which fails while Postgres or Temporal is down: a restart would not help then.
Timeouts are long, because a busy process responds late and a restart would only add load.
*/}}
{{- define "phat.probes" -}}
startupProbe:
  httpGet: { path: {{ . }}/healthz, port: http }
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: 150
livenessProbe:
  httpGet: { path: {{ . }}/healthz, port: http }
  periodSeconds: 10
  timeoutSeconds: 10
  failureThreshold: 6
readinessProbe:
  httpGet: { path: {{ . }}/readyz, port: http }
  periodSeconds: 5
  timeoutSeconds: 5
  failureThreshold: 3
{{- end }}

{{/* These two take (list $ FILES): the Secret’s files that the pod may read. They appear in an otherwise empty, writable data folder. */}}
{{- define "phat.volumeMounts" -}}
- { name: tmp, mountPath: /tmp }
- { name: data, mountPath: /data }
{{- range last . }}
- { name: secret, mountPath: /data/{{ . }}, subPath: {{ . }}, readOnly: true }
{{- end }}
{{- end }}

{{- define "phat.volumes" -}}
- { name: tmp, emptyDir: {} }
- { name: data, emptyDir: {} }
- name: secret
  secret:
    secretName: {{ (first .).Values.existingSecret | quote }}
    defaultMode: 288 # 0440
    items:
      {{- range last . }}
      - { key: {{ . }}, path: {{ . }} }
      {{- end }}
{{- end }}
