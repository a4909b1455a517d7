import { LOCAL_CHAIN } from '../../../bricks/kit/chains/chain-id'
import { DEMO_HOST } from '../../../bricks/kit/http/demo-host'
import { DEPLOY, SECRET, SET_SECRET, TEST } from './steps'

const WORKFLOW = `import { bricks, workflow } from 'phat-bricks'

// The demo market works offline, and its prices are made up. Replace it with your API before you write to a real chain.
export const PRICE_URL = 'https://${DEMO_HOST}/private/eth-usd'

// The name identifies the deployment, so a renamed workflow is deployed as a second one.
const flow = workflow('ETH/USD')

const trigger = flow.add('trigger', bricks.interval.v1({ everyMs: 600_000 }))
const api = flow.add(
  'api',
  bricks.httpFetch.v7({ url: PRICE_URL, auth: 'bearer', authValue: '{secret:${SECRET}}' }, { run: trigger.run }),
)
const price = flow.add('price', bricks.jsonSelect.v7({ path: '$.price', as: 'decimal', unit: 'USD' }, { json: api.body }))
const agree = flow.add('agree', bricks.median.v1({ maxDispersion: '2' }, { value: price.value }))
const limits = flow.add('limits', bricks.jumpLimit.v2({ percent: '', expectedMin: '100', expectedMax: '90000' }, { value: agree.value }))
flow.add('feed', bricks.feedWrite.v1({ decimals: 8, description: 'ETH/USD' }, { value: limits.value }))

flow.setTargets('feed', [{ chain: '${LOCAL_CHAIN}', contract: 'feed' }])

export default flow
`

const WORKFLOW_TEST = `// Run with: ${TEST}
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dryRun } from 'phat-bricks'
import flow, { PRICE_URL } from './feed.js'

test('writes the price although two workers lie', async () => {
  const run = await dryRun(flow, { replies: { [PRICE_URL]: { json: { price: '3000.5' } } }, faults: { lie: 2 } })
  assert.equal(run.status, 'completed', run.reason?.message)
  assert.deepEqual(run.agreed, { agree: { value: '3000.5' } })
})

test('writes nothing if the API rejects the key or the price is implausible', async () => {
  for (const reply of [{ status: 401 }, { json: { price: '0' } }]) {
    const run = await dryRun(flow, { replies: { [PRICE_URL]: reply } })
    assert.equal(run.status, 'failed')
    assert.deepEqual(run.writes, [])
  }
})
`

const CONSUMER = `// SPDX-License-Identifier: UNLICENSED
pragma solidity ^0.8.4;

import {AggregatorV3Interface} from "phat-bricks-contracts/interfaces/AggregatorV3Interface.sol";

/// Reads the feed of feed.ts. In tests, pass it a MockFeed from "phat-bricks-contracts/mocks/MockFeed.sol".
contract PriceConsumer {
    /// Keep this above the workflow's interval.
    uint256 public constant MAX_AGE = 30 minutes;

    AggregatorV3Interface public immutable feed;

    error StalePrice(uint256 updatedAt);
    error InvalidPrice(int256 answer);

    /// @param feed_ the address that "phat deploy" prints
    constructor(AggregatorV3Interface feed_) {
        feed = feed_;
    }

    /// Returns the price of one ETH in USD, with 8 decimals.
    function price() external view returns (uint256) {
        (, int256 answer,, uint256 updatedAt,) = feed.latestRoundData();
        if (updatedAt + MAX_AGE < block.timestamp) revert StalePrice(updatedAt);
        if (answer <= 0) revert InvalidPrice(answer);
        return uint256(answer);
    }
}
`

/** If the package is missing, npx asks the registry for “phat”, even with --no-install. That name is not ours. */
const PHAT = 'node_modules/.bin/phat'

const CI = `# Commit package-lock.json and both tarballs, because the packages are not on npm.
# To deploy, set the repository variable PHAT_URL, and the secrets OWNER_KEY, ${SECRET} and PHAT_TOKEN.
name: Feed
on:
  pull_request:
  push:
    branches: [main]
concurrency: feed-\${{ github.ref }}
permissions:
  contents: read
jobs:
  feed:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm ci
      - run: ${TEST}
      # The history and the controller, who can move the feed, are permanent. On a real chain, name a controller’s address.
      - if: github.event_name == 'push' && vars.PHAT_URL != ''
        run: |
          printenv ${SECRET} | ${PHAT} ${SET_SECRET} --key-file <(printenv OWNER_KEY)
          printenv OWNER_KEY | ${PHAT} ${DEPLOY} --key-file -
        env:
          PHAT_URL: \${{ vars.PHAT_URL }}
          PHAT_TOKEN: \${{ secrets.PHAT_TOKEN }}
          OWNER_KEY: \${{ secrets.OWNER_KEY }}
          ${SECRET}: \${{ secrets.${SECRET} }}
`

/** A new project’s sources, by path. They refer to each other, so either all are written or none. */
export const SOURCES: Record<string, string> = {
  'feed.ts': WORKFLOW,
  'feed.test.ts': WORKFLOW_TEST,
  'contracts/PriceConsumer.sol': CONSUMER,
  '.github/workflows/feed.yml': CI,
}

/** Has no dependencies, because npm would look their names up in the registry. Installing the tarballs adds them. */
export const PACKAGE_JSON = '{\n  "private": true,\n  "type": "module"\n}\n'

export const IGNORED = ['node_modules/', '.phat/', '*.key']
