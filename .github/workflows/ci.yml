name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  NEXT_TELEMETRY_DISABLED: 1

jobs:
  fast:
    name: npm test (Node.js ${{ matrix.node }})
    runs-on: ubuntu-latest
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        # Bricks and evidence must give the same results on every supported version.
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: test-results-fast-${{ matrix.node }}
          path: test-results/
          retention-days: 7

  slower:
    name: ${{ matrix.suites }} (Node.js ${{ matrix.node }})
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        node: [20, 24]
        suites: [checks slow, system, model, journeys]
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: node scripts/test.mjs ${{ matrix.suites }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: test-results-slower-${{ strategy.job-index }}
          path: test-results/
          retention-days: 7

  image:
    name: Container image
    runs-on: ubuntu-latest
    timeout-minutes: 30
    env:
      COMPOSE_FILE: packaging/compose.yaml
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: echo "PHAT_ACCESS_TOKEN=$(openssl rand -hex 16)" >> "$GITHUB_ENV"
      # This waits for the image's health check, which asks /readyz.
      - run: docker compose up --build --wait --wait-timeout 360
      - name: The API and a page respond
        run: |
          get() { curl --fail --silent --show-error --header "Authorization: Bearer $PHAT_ACCESS_TOKEN" "http://127.0.0.1:3000/$1"; }
          get api/v1/templates | grep --count eth-usd-demo
          get docs/getting-started | grep --count 'Open the URL that it prints'
      - if: failure()
        run: docker compose logs
