{{- with .Values.ingress }}
{{- if .enabled }}
{{- $host := required "Set ingress.host to the host name at which users open the app." .host }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "phat.name" $ }}-web
  labels: {{- include "phat.labels" (list $ "web") | nindent 4 }}
  {{- with .annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .tlsSecret }}
  tls:
    - { hosts: [{{ quote $host }}], secretName: {{ quote . }} }
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - path: {{ $.Values.basePath | default "/" }}
            pathType: Prefix
            backend:
              service: { name: {{ include "phat.name" $ }}-web, port: { name: http } }
{{- end }}
{{- end }}
