import { expect, test } from 'vitest'
import { assetHub } from '../../../bricks/kit/substrate/asset-hub.fixture'
import { carriedRunOf } from '../../protocol/attest/carried-state'
import { catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import { stateHash } from '../../protocol/observe/witness'
import { receiverOf } from '../../protocol/polkadot/feed-value'
import { NO_COLLECTION } from '../../protocol/polkadot/proxy-record'
import { advanceStateLog, logStartingState } from './state-log'

test('simulated workers accept a state that ignores a delivered report only if a restore may have lost that run', async () => {
  const [deployment, earlier, run] = ['aa', 'bb', 'cc'].map((byte) => `0x${byte.repeat(32)}`)
  const delivery = { chain: 'eip155:1', anchor: '0x', slot: 0, receiver: '0x', isFeed: false, observedAtMs: 1_000, validUntilMs: 2_000 }
  const mark = { seq: 1, termsNonce: 0, version: 0, stateHash: stateHash(0, {}), run: earlier, deliveries: [delivery] }
  const task = { run: { id: run }, deployment: { id: deployment }, signedAct: { act: { nonce: 0 } }, state: { version: 0, values: {} } }
  const { content, terms } = workflowOf('interval counter call')
  const observeAfter = (...gaps: { fromMs: number; toMs: number }[]) =>
    advanceStateLog(
      { ...task, prepared: {} },
      { bundle: { content }, catalogue, terms },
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

test('the state of simulated workers cannot replace one that the operators have made', async () => {
  const id = `0x${'aa'.repeat(32)}`
  const signedAct = { act: { nonce: 3, terms: { chains: {} } } }
  const task = { deployment: { id }, signedAct, state: { version: 1_000, values: {}, proof: { run: carriedRunOf(id, 3), signedAct } } }
  const startAfter = (last) =>
    logStartingState(
      task,
      {},
      { clock: { nowMs: () => 0 }, journal: { latestStateEntry: async () => last, appendStateEntry: async () => true } },
    )
  await expect(startAfter(null)).resolves.toBeUndefined()
  await expect(startAfter({ seq: 5, termsNonce: 3, version: 5, run: null })).rejects.toThrow('takes over no state')
})
