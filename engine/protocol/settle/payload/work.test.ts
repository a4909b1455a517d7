import { encodeFunctionData, pad, parseAbi } from 'viem'
import { expect, test } from 'vitest'
import { encodeSafePayload } from '../../../../bricks/kit/safe/payload'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { intrinsicGas } from './intrinsic-gas'
import { workOf } from './work'

const report = (...args) => encodeFunctionData({ abi: parseAbi(['function onReport(bytes, bytes)']), args })
const call = { chain: 'eip155:1', receiver: '0xab', payload: report('0x01', '0x02') }

test.each([
  ['other metadata', { payload: report('0x09', '0x02') }, true],
  ['its receiver in capitals', { receiver: '0xAB' }, true],
  ['another report', { payload: report('0x01', '0x09') }, false],
  ['another receiver', { receiver: '0xcd' }, false],
  ['another chain', { chain: 'eip155:10' }, false],
])('whether a call with %s does the same work', (_, change, isSame) => {
  expect(workOf({ ...call, ...change }) === workOf(call)).toBe(isSame)
})

test('calldata costs 4 gas for a zero byte and 16 for any other', () => {
  expect(intrinsicGas('0x000001')).toBe(21_024)
})

test('a Safe’s batch does the same work in another run, but not with another Safe, job, id or amount', () => {
  const [one, two] = [pad('0x01'), pad('0x02')]
  const to = pad('0x0a', { size: 20 })
  function workWith({ key = one, value = 1n, ...change }) {
    const items = [{ key, calls: [{ rule: 0n, to, value, data: '0x', gas: 1 }] }]
    const payload = encodeSafePayload({ safe: to, job: one, run: one, rules: [], items, ...change })
    return workOf({ ...call, receiver: SAFE_CALLS_ADDRESS, payload })
  }
  const changes = [{ run: two }, { safe: pad('0x0b', { size: 20 }) }, { job: two }, { key: two }, { value: 2n }]
  expect(changes.map((change) => workWith(change) === workWith({}))).toEqual([true, false, false, false, false])
})
