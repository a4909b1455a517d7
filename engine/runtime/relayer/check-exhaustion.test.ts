import { concatHex, pad, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { checkExhaustion } from './check-exhaustion'

const [ROUTER, CONSUMER] = ['a1', 'b2'].map((byte) => `0x${byte.repeat(20)}`)
const chain = {
  settings: { id: 'eip155:7', name: 'Hub', blockTimeMs: 2_000 },
  tryCall: async ({ codes }) => (codes ? { ok: true, data: '0x' } : { ok: false, revert: { kind: 'out_of_gas' } }),
}

test.each([
  ['functions', [zeroHash, zeroHash, pad(CONSUMER)], '0x'],
  ['any-api', [zeroHash, zeroHash], concatHex(['0x12345678', zeroHash, zeroHash, pad(CONSUMER)])],
])(
  'a %s consumer that burns its gas is named, unless an earlier delivery may still change its state',
  async (protocol, topics, payload) => {
    const log = { transaction: zeroHash, nth: 0, topics, data: '0x' }
    const input = { kind: 'event', block: { number: 1, hash: zeroHash, timeMs: 0 }, log }
    const loaded = { run: { input }, bundle: { content: { settlements: [{ node: 'out', answer: { protocol } }] } } }
    const report = { node: 'out', receiver: ROUTER, payload, report: { observedAt: 0n } }
    const clock = { nowMs: () => 60_000, monotonicMs: () => 0 }
    const check = (unmined) =>
      checkExhaustion({ clock, store: { earlierDeliveries: async () => ({ unmined }) } }, chain, loaded, report, {})
    await expect(check(false)).rejects.toMatchObject({
      failure: { code: 'callback_out_of_gas', message: expect.stringContaining(CONSUMER) },
    })
    await expect(check(true)).rejects.toMatchObject({ code: 'delivery_waiting' })
  },
)
