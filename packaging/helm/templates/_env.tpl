{{/*
A container’s variables. Takes a dict:
  root, component
  plain     the chart’s own variables
  required  keys that the Secret must have
  optional  keys that it may have
A name appears once, because server-side apply rejects duplicates: `extraEnv` replaces `env`, which replaces `plain`.
*/}}
{{- define "phat.env" -}}
{{- $values := .root.Values }}
{{- $extra := (get $values .component).extraEnv | default list }}
{{- $plain := merge (dict "PHAT_DIR" "/data" "PHAT_LOG_FORMAT" "json") .plain }}
{{- if ne .component "migration" }}
{{- with $values.ingress }}
{{- if .enabled }}
{{- $_ := set $plain "PHAT_PUBLIC_URL" (printf "%s://%s%s" (empty .tlsSecret | ternary "http" "https") .host $values.basePath) }}
{{- end }}
{{- end }}
{{- range $name, $value := $values.env }}
{{- $_ := set $plain $name $value }}
{{- end }}
{{- end }}
{{- $variables := dict }}
{{- range $name, $value := $plain }}
{{- /* toJson writes a large number without an exponent. */}}
{{- $_ := set $variables $name (dict "name" $name "value" (kindIs "string" $value | ternary $value (toJson $value))) }}
{{- end }}
{{- range concat .required .optional }}
{{- $reference := dict "name" $values.existingSecret "key" . "optional" (has . $.optional) }}
{{- $_ := set $variables . (dict "name" . "valueFrom" (dict "secretKeyRef" $reference)) }}
{{- end }}
{{- range $extra }}
{{- $_ := set $variables .name . }}
{{- end }}
{{- range $variables }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* Fails if a variable would contradict the rest of the chart, or put a secret into a pod’s spec. */}}
{{- define "phat.checkEnv" -}}
{{- $reserved := dict "PHAT_THREADS" "Set engine.threads instead." "BASE_PATH" "Set basePath instead." }}
{{- $_ := set $reserved "TEMPORAL_ADDRESS" "Set temporal.address instead." }}
{{- $_ := set $reserved "TEMPORAL_NAMESPACE" "Set temporal.namespace instead." }}
{{- range list "PHAT_DIR" "PORT" "ENGINE_PORT" }}
{{- $_ := set $reserved . "The chart sets it, so remove it." }}
{{- end }}
{{- range concat (.Values.web.extraEnv | default list) (.Values.engine.extraEnv | default list) }}
{{- if hasKey $reserved .name }}
{{- fail (printf "extraEnv must not contain %s. %s" .name (get $reserved .name)) }}
{{- end }}
{{- end }}
{{- range list "DATABASE_URL" "WORKERS_DATABASE_URL" "CHAIN_RPC_URL" "PHAT_ACCESS_TOKEN" "PHAT_SECRETS_KEY" "PHAT_RELAYER_KEY" "PHAT_RELAYER_SIGNER" "PHAT_MONITOR_URL" "TEMPORAL_API_KEY" }}
{{- $_ := set $reserved . (printf "Put it in the Secret %s instead." $.Values.existingSecret) }}
{{- end }}
{{- range $name, $value := .Values.env }}
{{- if hasKey $reserved $name }}
{{- fail (printf "env must not contain %s. %s" $name (get $reserved $name)) }}
{{- end }}
{{- end }}
{{- end }}
