# export PHAT_ACCESS_TOKEN=$(openssl rand -hex 16); echo "$PHAT_ACCESS_TOKEN"
# docker compose -f packaging/compose.yaml up --build
services:
  phat:
    build:
      context: ..
      dockerfile: packaging/Dockerfile
    image: phat-bricks
    init: true
    restart: unless-stopped
    # The parts are stopped in order, which takes a while when runs are under way.
    stop_grace_period: 1m
    environment:
      PHAT_ACCESS_TOKEN: ${PHAT_ACCESS_TOKEN:?a secret of at least 16 characters}
      # Handed on where they are set.
      BASE_PATH:
      OTEL_EXPORTER_OTLP_ENDPOINT:
      OTEL_EXPORTER_OTLP_PROTOCOL:
      OTEL_EXPORTER_OTLP_HEADERS:
    logging:
      # Each run is a line, and the default driver keeps them all.
      driver: local
    ports:
      - "127.0.0.1:3000:3000"
    volumes:
      - data:/data
volumes:
  data:
