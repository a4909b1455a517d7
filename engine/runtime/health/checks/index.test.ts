import { expect, test, vi } from 'vitest'
import { CHAINS, catalogue } from '../../../protocol/delivery/workflows.fixture'
import { payoutBundle, taskOf, termsOf } from '../../member/task.fixture'
import { NODE_DOWN } from '../../testing/stand-ins.fixture'
import { accountsCheck } from './accounts'
import { answerGasCheck } from './answer-gas'
import { CHAIN_CHECKS, checksOfRequest, PAGE_CHECKS } from './index'
import { reachCheck } from './reach'
import { skippedEventsCheck } from './skipped-events'
import { transactionsCheck } from './transactions'

const NOW_MS = 10_000_000
const running = [
  { id: 'writer', targetChains: [CHAINS.A, CHAINS.S], chainIds: [CHAINS.A, CHAINS.S] },
  { id: 'watcher', targetChains: [], chainIds: [CHAINS.A] },
  { id: 'elsewhere', targetChains: [CHAINS.B], chainIds: [CHAINS.B] },
]

/** Lists each problem that a check finds, after the deployment that has it. */
async function scan(check, store, deps) {
  const readings = await check.plan(
    { store, chains: new Map(), substrateChains: new Map(), clock: { nowMs: () => NOW_MS }, ...deps },
    running,
    'page',
  )
  const found = await Promise.all(
    readings.map(async ({ ids, read }) => (await read([])).flatMap(({ cause }) => ids.map((id) => `${id} ${cause}`))),
  )
  return found.flat()
}

test.each([
  ['has failed to open', {}, ['writer account_not_open']],
  ['is opening', { problem: null }, []],
  ['is open', { status: 'open' }, []],
  ['is no longer written', { deploymentId: 'watcher' }, []],
])('the problems of an account that %s', async (_, change, problems) => {
  const store = { busySubstrateAccounts: async () => [{ deploymentId: 'writer', status: 'opening', problem: 'No funds.', ...change }] }
  expect(await scan(accountsCheck, store, { substrateChains: new Map([[CHAINS.S, { settings: { id: CHAINS.S } }]]) })).toEqual(problems)
})

test('a chain that is down concerns the deployments that write to it or watch it', async () => {
  const chainOf = (id, head) => [id, { settings: { id }, balanceWei() {}, head }]
  const chains = new Map([chainOf(CHAINS.A, () => Promise.reject(NODE_DOWN)), chainOf(CHAINS.B, async () => ({}))])
  expect(await scan(reachCheck, {}, { chains })).toEqual(['writer chain_down', 'watcher chain_down'])
})

test.each([
  [{ rejectedForMs: 29_999 }, []],
  [{ rejectedForMs: 30_000 }, ['writer transaction_stuck']],
  [{ cancelledAgoMs: 600_000 }, ['writer transaction_cancelled']],
  [{ cancelledAgoMs: 600_001 }, []],
  [{ cancelledAgoMs: 0, rejectedForMs: 30_000 }, ['writer transaction_stuck']],
])('a relayer’s transaction with %j gives %j', async (given, problems) => {
  const store = {
    rejectedOrOldNonces: async ({ rejectedMs }) => (NOW_MS - given.rejectedForMs <= rejectedMs ? [{ chain: CHAINS.A, rejection: {} }] : []),
    cancelledNonces: async (sinceMs) => (NOW_MS - given.cancelledAgoMs >= sinceMs ? [{ chain: CHAINS.A }] : []),
  }
  expect(await scan(transactionsCheck, store)).toEqual(problems)
})

test.each([
  ['blocks_left_out', 3_600_000, 1],
  ['blocks_left_out', 3_600_001, 0],
  ['sighting_too_old', 3_600_001, 0],
  ['event_undecodable', 3_600_001, 1],
])('a skip with the code %s from %i ms ago gives %i problems', async (code, ageMs, count) => {
  const store = { passedOver: async () => [{ deployment: 'watcher', code, atMs: NOW_MS - ageMs }] }
  expect(await scan(skippedEventsCheck, store)).toEqual(Array(count).fill('watcher events_skipped'))
})

test('only a request for up to 50 deployments repeats the checks of each', () => {
  expect([Array(50), Array(51), undefined].map(checksOfRequest)).toEqual([PAGE_CHECKS, CHAIN_CHECKS, CHAIN_CHECKS])
})

test('the gas of answers is measured neither for a deployment that answers nothing, nor on the local chain', async () => {
  const terms = termsOf(taskOf('named', payoutBundle))
  const [id] = Object.keys(terms.chains)
  const store = { fixedGasWriters: async () => [{ id: 'writer', terms }], bundleText: async () => payoutBundle.text }
  const simulate = vi.fn()
  const depsOf = (local) => ({ store, catalogue, chains: new Map([[id, { settings: { id, local }, simulate }]]) })
  expect(await scan(answerGasCheck, store, depsOf(false))).toEqual([])
  expect(await answerGasCheck.plan(depsOf(true))).toEqual([])
  expect(simulate).not.toHaveBeenCalled()
})
