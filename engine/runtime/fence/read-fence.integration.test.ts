import { expect, test } from 'vitest'
import { CHAINS } from '../../protocol/delivery/workflows.fixture'
import { pay, rowGraph } from '../coordinator/queue.fixture'
import { CHAIN, openStoredDeployments, RECEIVER } from '../testing/stored-deployments.fixture'
import { readFence } from './read-fence'

const { store, query, deploy, depsAt, addUnknownCalls } = await openStoredDeployments()
const [OTHER, SUBSTRATE, REMOVED] = [CHAINS.B, CHAINS.S, 'eip155:3']
const ALL = [CHAIN, OTHER, SUBSTRATE, REMOVED]

/** Deploys a call to four chains. All have been searched since a restore, except those that are `left` or `unsearchable`. */
async function setUp({ hasOpenCall = false, left = [], unsearchable = [] }) {
  const out = ALL.map((chain) => ({ chain, contract: chain === SUBSTRATE ? 'call' : RECEIVER }))
  const loaded = await deploy(rowGraph(pay), { targets: { out } })
  await store.openCallScans(loaded.id, 1, ALL)
  for (const chain of ALL.filter((one) => !left.includes(one)))
    await store.endRestoreSearch(loaded.id, { chain, restoredMs: 100, isComplete: !unsearchable.includes(chain) }, 0)
  if (hasOpenCall) await addUnknownCalls(loaded.id, {})
  const time = { nowMs: 0 }
  const chains = { chains: new Map([CHAIN, OTHER].map((id) => [id, {}])), substrateChains: new Map([[SUBSTRATE, {}]]) }
  const deps = depsAt(time, { ...chains, gaps: [{ fromMs: 0, toMs: 100 }] })
  return { id: loaded.id, time, read: (n = 1) => readFence(deps, { ...loaded, version: { ...loaded.version, n } }) }
}

test.each([
  ['nothing unknown', {}, 'down', true],
  ['an open call', { hasOpenCall: true }, 'up', true],
  ['a chain that cannot be searched', { unsearchable: [OTHER] }, 'up', false],
  ['one chain left to search', { left: [OTHER] }, 'searching', false],
  ['a Substrate chain left to search', { left: [SUBSTRATE] }, 'searching', false],
  ['an open call during the search', { hasOpenCall: true, left: [CHAIN] }, 'up', false],
  ['a removed chain left to search', { left: [REMOVED] }, 'down', true],
])('the fence of a deployment with %s', async (_, given, state, isSearched) => {
  expect(await (await setUp(given)).read()).toMatchObject({ state, isSearched })
})

test.each([
  ['within a second', 999, 1, 'down'],
  ['after a second', 1_000, 1, 'up'],
  ['after an upgrade', 0, 2, 'up'],
])('what a fence that was down shows %s, if another engine has found a call', async (_, laterMs, version, state) => {
  const { id, time, read } = await setUp({})
  await read()
  await addUnknownCalls(id, {})
  time.nowMs = laterMs
  expect(await read(version)).toMatchObject({ state })
})

test.each([
  ['up', { hasOpenCall: true }, `update unknown_call set status = 'seen' where deployment_id = $1`],
  ['searching', { left: [CHAIN] }, 'update call_scan set searched_ms = 100 where deployment_id = $1'],
])('a fence that is %s is not cached', async (state, given, lift) => {
  const { id, read } = await setUp(given)
  expect(await read()).toMatchObject({ state })
  await query(lift, id)
  expect(await read()).toMatchObject({ state: 'down' })
})
