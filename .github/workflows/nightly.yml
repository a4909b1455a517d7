name: All tests with a new seed

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a run to repeat. By default a new one is drawn.

permissions:
  contents: read

env:
  NEXT_TELEMETRY_DISABLED: 1

jobs:
  all:
    name: ${{ matrix.suites }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        # These jobs together are `npm run test:all`.
        suites: [fast checks slow, system journeys, model, heavy]
    steps:
      - uses: actions/checkout@v4
        with:
          # The upgrade tests build the previous release, and a journey installs the package by its git URL. Both need the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      # scripts/test-tools.mjs installs Temporal's server, an IPFS node, an S3 server and Docker Compose with micromamba.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # It builds geth with Go.
      - if: matrix.suites == 'heavy'
        uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      - run: npm ci
      - name: Choose the seed
        env:
          SEED: ${{ inputs.seed }}
        run: echo "PHAT_TEST_SEED=${SEED:-$((RANDOM * 32768 + RANDOM))}" | tee -a "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: node scripts/test.mjs ${{ matrix.suites }} --full
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: test-results-${{ strategy.job-index }}
          path: test-results/
          retention-days: 7
