import { expect, test } from 'vitest'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { feedWrite, rowGraph } from '../../coordinator/queue.fixture'
import { feedGraph, guardedGraph } from '../../testing/installation.fixture'
import { CHAIN, openStoredDeployments } from '../../testing/stored-deployments.fixture'
import { estimateSpending } from './estimate-spending'

const { query, deploy, depsAt } = await openStoredDeployments()
const trigger = { brick: 'cron', config: { expression: '0 * * * *', timeZone: 'UTC' } }
const [hourly, heartbeat] = [feedGraph, guardedGraph].map((build) => build('https://source.example', trigger))
// The write is made in the last run before the heartbeat expires.
heartbeat.nodes.find(({ id }) => id === 'guard').config.heartbeatMs = 13 * 3_600_000
const webhook = rowGraph({ ...feedWrite, id: 'write' })
const targets = { write: [CHAIN, 'eip155:2'].map((chain) => ({ chain, contract: 'feed' })) }

/** Each write costs 10 wei. */
const price = async (_terms, writes) => ({
  plannedPerDay: writes.reduce((sum, { perDay }) => sum + perDay, 0),
  costOf: () => 10n,
  rotation: 0n,
})

test.each([
  ['a feed that writes every hour', [[hourly]], { perDay: 240n, isKnown: true, hasRate: true }],
  ['a feed with two heartbeats a day', [[heartbeat]], { perDay: 20n, isKnown: false, hasRate: true }],
  ['both', [[heartbeat], [hourly]], { perDay: 260n, isKnown: false, hasRate: true }],
  ['a new webhook and a feed', [[webhook], [hourly]], { perDay: 240n, isKnown: false, hasRate: false }],
  [
    'feeds that spent more yesterday',
    [
      [hourly, 5, 4],
      [heartbeat, 0, 3],
    ],
    { peak: 7n },
  ],
  ['a feed that spent more today', [[hourly, 5, 4]], { peak: 5n }],
])('the spending of %s', async (_, writers, expected) => {
  const nowMs = 1.5 * DAY_MS
  for (const [graph, ...spent] of writers) {
    const { id } = await deploy(graph, { targets })
    for (const [daysAgo, wei] of spent.entries())
      await query('select count_day($1, $2::bigint, $3, $4::numeric)', CHAIN, nowMs - daysAgo * DAY_MS, id, wei)
  }
  const deps = depsAt({ nowMs })
  expect(await estimateSpending(deps, CHAIN, { price })).toMatchObject(expected)
})
