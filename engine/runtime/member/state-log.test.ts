import { expect, test } from 'vitest'
import counter from '../../../bricks/counter'
import { stateHash } from '../../protocol/observe/witness'
import { catalogueOf } from '../../workflow/compile/resolve'
import { advanceStateLog } from './state-log'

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
