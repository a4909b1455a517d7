# export PHAT_ACCESS_TOKEN=$(openssl rand -hex 16); echo "$PHAT_ACCESS_TOKEN"
# docker compose -f packaging/compose.yaml up --build
# With Temporal as the dispatcher:
# TEMPORAL_ADDRESS=temporal:7233 docker compose -f packaging/compose.yaml --profile temporal up --build
services:
  phat:
    build:
      context: ..
      dockerfile: packaging/Dockerfile
    image: phat-bricks
    init: true
    restart: unless-stopped
    # A graceful shutdown stops the processes in order, which takes longer while runs are in progress.
    stop_grace_period: 1m
    environment:
      PHAT_ACCESS_TOKEN: ${PHAT_ACCESS_TOKEN:?set it to a secret of at least 16 characters}
      # These are passed through from the host if they are set.
      BASE_PATH:
      OTEL_EXPORTER_OTLP_ENDPOINT:
      OTEL_EXPORTER_OTLP_PROTOCOL:
      OTEL_EXPORTER_OTLP_HEADERS:
      TEMPORAL_ADDRESS:
    logging:
      # Every run logs a line. This driver rotates logs; the default one does not.
      driver: local
    ports:
      - "127.0.0.1:3000:3000"
    volumes:
      - data:/data
    depends_on:
      temporal:
        condition: service_healthy
        required: false
  # Temporal’s development server. It keeps its data in memory, which loses no run: Postgres is the source of truth.
  temporal:
    profiles: [temporal]
    image: temporalio/temporal:1.7.0
    init: true
    restart: unless-stopped
    command:
      - server
      - start-dev
      - --ip=0.0.0.0
      - --dynamic-config-value=activity.enableStandalone=true
      - --dynamic-config-value=matching.useNewMatcher=true
      - --dynamic-config-value=matching.enableFairness=true
      - --dynamic-config-value=frontend.enableServerVersionCheck=false
    healthcheck:
      test: [CMD, temporal, operator, cluster, health]
      interval: 10s
      start_period: 1m
    logging:
      driver: local
    ports:
      # The web UI, which has no sign-in.
      - "127.0.0.1:8233:8233"
volumes:
  data:
