# docker build -f packaging/Dockerfile -t phat-bricks .
FROM node:24-slim AS build
WORKDIR /src
COPY . .
RUN npm ci && npm pack --pack-destination /

FROM node:24-slim AS temporal
WORKDIR /temporal
COPY packaging/temporal/ ./
RUN npm ci

# Temporal’s SDK has a native module that needs glibc, so the base cannot be Alpine.
FROM node:24-slim
# Temporal’s SDK verifies TLS against the system’s certificates, which the slim image lacks.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*
COPY --from=build /phat-bricks-*.tgz /tmp/
# npm’s caches are deleted in the step that writes them, because a later step cannot shrink this layer.
RUN npm install --global /tmp/phat-bricks-*.tgz && rm -rf /root/.npm /tmp/* \
 && install -d -o node -g node /data
# An engine with TEMPORAL_ADDRESS looks for the SDK here.
COPY --from=temporal /temporal /usr/local/lib/node_modules/phat-bricks/packaging/temporal
USER node
WORKDIR /data
ENV PHAT_DIR=/data HOST=0.0.0.0 PHAT_LOG_FORMAT=json
VOLUME /data
EXPOSE 3000
HEALTHCHECK --start-period=5m --timeout=10s CMD node -e "fetch(process.argv[1]).then(({ ok }) => process.exit(ok ? 0 : 1))" \
  "http://127.0.0.1:${PORT:-3000}${BASE_PATH%/}/readyz"
# The container listens on all interfaces, so it requires PHAT_ACCESS_TOKEN.
CMD ["phat", "start"]
