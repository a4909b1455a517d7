# docs/reference/kubernetes.md explains how to build the image and create the Secret.
image:
  # Required. Build it from packaging/Dockerfile.
  repository: ""
  # The default is the chart’s appVersion. Give every build its own tag.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# An existing Secret with keys.json, contracts.json, DATABASE_URL, CHAIN_RPC_URL, PHAT_ACCESS_TOKEN and PHAT_SECRETS_KEY.
# Optional: WORKERS_DATABASE_URL, PHAT_RELAYER_KEY, PHAT_RELAYER_SIGNER, PHAT_MONITOR_URL and TEMPORAL_API_KEY.
existingSecret: phat

# Variables for the web app and the engines, such as PHAT_HOST_RATE: 20.
env: {}

# A path prefix for the web app, such as /phat.
basePath: ""

database:
  # The server’s max_connections. Rendering fails if the pods could need more.
  maxConnections: 200
  # The number of chains that the installation writes to or watches. An engine needs two connections for each.
  chains: 1

web:
  replicas: 1
  # Additional pods during a rollout. With 0, an old pod stops before its replacement starts.
  maxSurge: 1
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 2Gi }
  # Container variables, in Kubernetes’ own format.
  extraEnv: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

engine:
  # Ignored while autoscaling is enabled.
  replicas: 1
  maxSurge: 1
  # Worker threads in each engine.
  threads: 2
  # How long a stopping engine may take to finish its runs. Another engine resumes those that remain.
  drainSeconds: 120
  resources:
    requests: { cpu: "1", memory: 512Mi }
    limits: { memory: 2Gi }
  extraEnv: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# Scales the engines on the external metric phat_engine_backlog, which needs a metrics adapter.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 4
  # The number of waiting runs for each engine.
  backlogPerEngine: 100
  # How long the backlog must stay high before engines are added, and stay low before they are removed.
  scaleUpSeconds: 60
  scaleDownSeconds: 300

migration:
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 512Mi }
  extraEnv: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

temporal:
  # With an address, such as temporal-frontend.temporal:7233, Temporal dispatches the runs.
  address: ""
  namespace: default

ingress:
  enabled: false
  className: ""
  host: ""
  # The Secret with the host’s TLS certificate.
  tlsSecret: ""
  annotations: {}

# An existing service account for all pods. Its token is not mounted.
serviceAccountName: ""

# 1000 is the user “node” of the image.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  seccompProfile: { type: RuntimeDefault }
