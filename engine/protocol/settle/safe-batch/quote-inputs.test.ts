import { pad } from 'viem'
import { expect, test } from 'vitest'
import { encodeSafePayload } from '../../../../bricks/kit/safe/payload'
import { hashCalls } from './batch'
import { quoteInputsOf } from './quote-inputs'

test('a quote gets the items of every report of a list', () => {
  const [safe, keys] = [pad('0xa1', { size: 20 }), [pad('0x01'), pad('0x02'), pad('0x03')]]
  const calls = [{ rule: 0n, to: safe, value: 1n, gas: 1, data: '0x' }] as const
  const slots = keys.map((key) => ({
    node: 'pay',
    payload: encodeSafePayload({ safe, job: key, run: key, rules: [], items: [{ key, calls }] }),
  }))
  expect(quoteInputsOf([...slots, { node: 'feed', payload: '0x01' }])).toEqual({
    calls: { pay: slots[2]?.payload, feed: '0x01' },
    earlierItems: { pay: keys.slice(0, 2).map((key) => ({ key, callsHash: hashCalls(calls) })) },
  })
})
