import { expect, test } from 'vitest'
import { CHAINS, policyOf } from '../../protocol/delivery/workflows.fixture'
import { settleGas } from '../../protocol/settle/gas'
import { findChainWait } from './chain-wait'

const NOW_MS = 1_000_000
const NEEDED_WEI = BigInt(settleGas(4)) * 2n

/** `states` says what is wrong with the chains A, B and S. */
function waitOf(writes, states) {
  const all = Object.entries(CHAINS).map(([name, id]) => {
    const { blockTimeMs = 2_000, isDown, hangs, balanceWei = NEEDED_WEI, ...state } = states[name] ?? {}
    function answer(value) {
      if (hangs) return new Promise(() => {})
      return isDown ? Promise.reject(new Error()) : Promise.resolve(value)
    }
    const reads = { head: () => answer({}), offer: () => answer({ maxFeePerGasWei: 2n }), balanceWei: () => answer(balanceWei) }
    return [id, { ...state, ...reads, settings: { name, blockTimeMs }, relayer: '0xaa' }]
  })
  const store = {
    rejectedOrOldNonces: async () => all.map(([chain, { settings }]) => ({ chain, rejection: { message: settings.name } })),
    chainStalls: async () => all.flatMap(([chain, { isStalled, settings }]) => (isStalled ? { chain, ...settings } : [])),
    unminedSettlements: async (_, [id]) => ({ count: 0, sinceMs: null, ...new Map(all).get(id) }),
  }
  const deps = {
    store,
    clock: { nowMs: () => NOW_MS, monotonicMs: () => 0 },
    chains: new Map(all.slice(0, 2)),
    substrateChains: new Map(all.slice(2)),
  }
  return findChainWait(deps, { deployment: {}, terms: { committee: { n: 4 } } }, policyOf(`webhook ${writes}`))
}

const UNMINED = { awaited: 'earlier transactions are mined', details: ['A'], retryMs: 1_000 }

test.each([
  ['it works', { count: 31, sinceMs: NOW_MS - 60_000 }, undefined],
  ['it has stalled', { isStalled: true }, { awaited: 'A makes blocks again' }],
  ['it is down', { isDown: true }, { awaited: 'A responds' }],
  ['the relayer lacks funds', { balanceWei: NEEDED_WEI - 1n }, { awaited: 'the relayer 0xaa has funds on A' }],
  ['many transactions are unmined', { count: 32 }, UNMINED],
  ['one has been unmined for over a minute', { sinceMs: NOW_MS - 60_001 }, UNMINED],
  ['one has been unmined for ten slow blocks', { sinceMs: NOW_MS - 120_000, blockTimeMs: 12_000 }, undefined],
])('a queued run waits for its chain only if its report would expire: %s', async (_, state, wait) => {
  expect(await waitOf('feed', { A: state, B: { isStalled: true } })).toEqual(wait)
})

test.each([
  ['notify', { A: { isDown: true } }, undefined],
  ['call@AS', {}, undefined],
  ['call@AS', { S: { isDown: true } }, 'S responds'],
  ['call@BA', { A: { isDown: true } }, 'A responds'],
  ['once feed@AB', { B: { isDown: true } }, 'B responds'],
  ['call, feed@B', { B: { isDown: true } }, undefined],
  ['feed@AB', { A: { isStalled: true } }, undefined],
  ['feed@AB', { A: { hangs: true } }, undefined],
  ['feed@AB', { A: { isDown: true }, B: { isDown: true } }, 'A responds'],
])('%s with %j waits until: %s', async (writes, states, awaited) => {
  expect((await waitOf(writes, states))?.awaited).toBe(awaited)
})
