import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { readFeedValue } from '../protocol/polkadot/account-state'
import { feedAttributeKey, receiverOf } from '../protocol/polkadot/feed-value'
import { graphSchema } from '../workflow/graph/graph'
import { openSubstrateLab } from './substrate/substrate.fixture'
import { pressRun } from './testing/installation.fixture'

const FEED = { decimals: 12, description: 'Total issuance, UNIT' }

test('the template for the local Asset Hub writes its total issuance to a feed there', async () => {
  const graph = graphSchema.parse(JSON.parse(readFileSync('public/templates/local-issuance.json', 'utf8')))
  // A scheduled run must not overtake the manual one.
  for (const node of graph.nodes) if (node.brick === 'cron') node.config.expression = '0 0 29 2 *'
  const lab = await openSubstrateLab()
  onTestFinished(() => lab.close())
  await lab.installation.engine.start()
  const deployment = await lab.deploy(graph)

  const { run } = await lab.ended(await pressRun(lab.installation, deployment))

  expect(run.status, run.reason ?? '').toBe('settled')
  const { collection } = await lab.account(deployment)
  const written = await readFeedValue(lab.chain, receiverOf(collection, feedAttributeKey('feed', FEED)), await lab.head())
  const { keys, value } = (await lab.metadata()).build.buildStorage('Balances', 'TotalIssuance')
  const issuance: bigint = value.dec(await lab.node.rpc('state_getStorage', keys.enc()))
  // The fees of the update itself may be burnt.
  expect(Math.abs(Number((written?.answer ?? 0n) - issuance))).toBeLessThan(10 ** FEED.decimals)
}, 240_000)
