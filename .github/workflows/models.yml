name: Model tests with a new seed

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a run to repeat. By default a new one is drawn.

permissions:
  contents: read

jobs:
  models:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - name: Choose the seed
        env:
          SEED: ${{ inputs.seed }}
        run: echo "PHAT_TEST_SEED=${SEED:-$((RANDOM * 32768 + RANDOM))}" | tee -a "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: npx vitest run --project heavy engine/runtime/chaos
