import { expect, test } from 'vitest'
import counter from '../../../bricks/counter'
import { assetHub } from '../../../bricks/kit/substrate/asset-hub.fixture'
import once from '../../../bricks/once'
import { stateHash } from '../../protocol/observe/witness'
import { receiverOf } from '../../protocol/polkadot/feed-value'
import { NO_COLLECTION } from '../../protocol/polkadot/proxy-record'
import { catalogueOf } from '../../workflow/compile/resolve'
import { advanceStateLog, logStartingState } from './state-log'

test('simulated workers accept a state that ignores a delivered report only if a restore may have lost that run', async () => {
  const [deployment, earlier, run] = ['aa', 'bb', 'cc'].map((byte) => `0x${byte.repeat(32)}`)
  const delivery = { chain: 'eip155:1', anchor: '0x', slot: 0, receiver: '0x', isFeed: false, observedAtMs: 1_000, validUntilMs: 2_000 }
  const mark = { seq: 1, termsNonce: 0, version: 0, stateHash: stateHash(0, {}), run: earlier, deliveries: [delivery] }
  const task = { run: { id: run }, deployment: { id: deployment }, signedAct: { act: { nonce: 0 } }, state: { version: 0, values: {} } }
  const bundle = { content: { plan: { steps: [{ brick: counter.id, version: counter.version }] } } }
  const observeAfter = (...gaps: { fromMs: number; toMs: number }[]) =>
    advanceStateLog(
      task,
      { bundle, catalogue: catalogueOf([counter]), terms: {}, trigger: { delivery: null, watch: null } },
      {
        vault: { gaps },
        clock: { nowMs: () => 10_000 },
        journal: { latestStateEntry: async () => mark, appendStateEntry: async () => true },
        chains: new Map([[delivery.chain, { call: async () => '0x01', final: async () => ({ timeMs: 10_000 }) }]]),
      },
    )
  await expect(observeAfter({ fromMs: 1_100, toMs: 9_000 })).resolves.toBeUndefined()
  await expect(observeAfter({ fromMs: 100, toMs: 900 }, { fromMs: 3_000, toMs: 9_000 })).rejects.toThrow('whose report was delivered')
})

test.each([
  [once, 'state_reserved'],
  [counter, undefined],
])('a second feed write from the same state waits for the first only behind Only once: %#', async (brick, code) => {
  const entries = []
  const deps = {
    vault: {},
    clock: { nowMs: () => 1_500 },
    journal: { latestStateEntry: async () => entries.at(-1) ?? null, appendStateEntry: async (_id, _holder, entry) => entries.push(entry) },
    chains: new Map([['eip155:1', { call: async () => '0x00', final: async () => ({ timeMs: 1_500 }) }]]),
  }
  const bundle = { content: { plan: { steps: [{ brick: brick.id, version: brick.version }] }, settlements: [] } }
  const verified = { bundle, catalogue: catalogueOf([brick]), terms: {}, trigger: { delivery: null, watch: null } }
  const place = { chain: 'eip155:1', anchor: '0x', slot: 0, receiver: '0x', node: 'out', targetIndex: 0 }
  const outcome = { state: { step: 'written' }, reports: [{ ...place, report: { observedAt: 1_000n, validUntil: 2_000n } }] }
  const task = {
    deployment: { id: `0x${'aa'.repeat(32)}` },
    signedAct: { act: { nonce: 0 } },
    state: { version: 0, values: {} },
    prepared: { targets: { out: [{ feed: true }] } },
  }
  const sign = (byte: string) => advanceStateLog({ ...task, run: { id: `0x${byte.repeat(32)}` } }, verified, deps, outcome)
  await sign('bb')
  expect(await sign('cc').catch((fault) => fault.code)).toBe(code)
})

test.each([
  ['waits while a withheld extrinsic could still be included', { block: async () => ({ timeMs: 2_000 }) }, 'state_reserved'],
  ['starts if that chain is down', { final: () => Promise.reject(new Error('Down.')) }, undefined],
])('a day after a Substrate call has expired, the run from the state that it left %s', async (_, change, code) => {
  const [deployment, earlier, run] = ['aa', 'bb', 'cc'].map((byte) => `0x${byte.repeat(32)}`)
  const place = { chain: `polkadot:${'ab'.repeat(16)}`, anchor: deployment, slot: 0, receiver: receiverOf(NO_COLLECTION) }
  const deliveries = [{ ...place, isFeed: false, observedAtMs: 1_000, validUntilMs: 2_000 }]
  const last = { seq: 1, termsNonce: 0, version: 0, stateHash: stateHash(0, {}), run: earlier, deliveries }
  const block = async () => ({ number: 1_000, hash: '0x01', timeMs: 86_400_000 })
  const chain = { settings: {}, head: block, final: block, runtimeAt: async () => ({ metadata: assetHub }), storage: async () => null }
  const deps = {
    vault: {},
    clock: { nowMs: () => 86_400_000 },
    journal: { latestStateEntry: async () => last, appendStateEntry: async () => true },
    chains: new Map(),
    substrateChains: new Map([[place.chain, { ...chain, ...change }]]),
  }
  const signedAct = { act: { nonce: 0, terms: {} } }
  const task = {
    run: { id: run },
    deployment: { id: deployment },
    signedAct,
    state: { version: 1, values: {}, proof: { run: earlier, signedAct } },
  }
  expect(await logStartingState(task, {}, deps).catch((fault) => fault.code ?? fault)).toBe(code)
})
