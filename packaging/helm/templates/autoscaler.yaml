{{- with .Values.autoscaling }}
{{- if .enabled }}
{{- if gt (int .minReplicas) (int .maxReplicas) }}
{{- fail "autoscaling.minReplicas is greater than autoscaling.maxReplicas. Correct one of them." }}
{{- end }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ include "phat.name" $ }}-engine
  labels: {{- include "phat.labels" (list $ "engine") | nindent 4 }}
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: {{ include "phat.name" $ }}-engine }
  minReplicas: {{ int .minReplicas }}
  maxReplicas: {{ int .maxReplicas }}
  behavior:
    scaleUp: { stabilizationWindowSeconds: {{ int .scaleUpSeconds }} }
    scaleDown: { stabilizationWindowSeconds: {{ int .scaleDownSeconds }} }
  metrics:
    - type: External
      external:
        metric:
          name: phat_engine_backlog
          # The pod label app.kubernetes.io/instance, as Prometheus names it.
          selector:
            matchLabels: { app_kubernetes_io_instance: {{ $.Release.Name | quote }} }
        target: { type: AverageValue, averageValue: {{ int .backlogPerEngine | quote }} }
{{- end }}
{{- end }}
