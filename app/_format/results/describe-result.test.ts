import { expect, test } from 'vitest'
import { bricks } from '@/bricks'
import { describeResult, type OutputState, type ResultPart } from './describe-result'

const address = (digit: string) => `0x${digit.repeat(40)}`
const pay = (digit: string, amount: string, state: OutputState, token?: string): ResultPart => ({
  kind: 'payment',
  state,
  coin: 'ETH',
  payment: { recipient: address(digit), amount, ...(token && { token }) },
})
const list = (state: OutputState) => [pay('1', '0.25', state), pay('2', '0.1', state), pay('3', '0.05', state)]
const value = (amount: string, state: OutputState): ResultPart => ({ kind: 'value', amount, state })
const slack = (state: OutputState): ResultPart => ({ kind: 'action', verb: 'send', object: 'to Slack', state })

test.each<[string, ResultPart[]]>([
  ['2,650.28 written', [value('2650.28000000', 'done')]],
  ['Writing 2,650.28', [value('2650.28', 'pending')]],
  ['Would write 2,650.28', [value('2650.28', 'would')]],
  ['1 ignored as outdated', [value('1', 'skipped')]],
  ['2 values written · Did not write 3', [value('3', 'failed'), value('1', 'done'), value('2', 'done')]],
  ['Paid 0.4 ETH to 3 addresses', list('done')],
  ['Paying 0.4 ETH to 3 addresses', list('pending')],
  ['Would pay 0.4 ETH to 3 addresses', list('would')],
  ['Would fail to pay 0.4 ETH to 3 addresses', list('would_fail')],
  ['Did not pay 0.4 ETH to 3 addresses · Sent to Slack', [slack('done'), ...list('failed')]],
  ['Paid 0.4 ETH to 3 addresses · 1 payment skipped as already settled', [pay('4', '9', 'skipped'), ...list('done')]],
  ['Paid 0.4 ETH to 3 addresses · Did not pay 1 item', [...list('done'), { kind: 'payment', state: 'failed', id: 'inv-9' }]],
  ['Paid 0.4 ETH to 3 addresses · Did not pay some items', [...list('done'), { kind: 'payment', state: 'failed' }]],
  ['Paid 0.1 ETH and 1,200 tokens to 2 addresses', [pay('1', '0.1', 'done'), pay('2', '1200', 'done', address('a'))]],
  ['Nothing was paid', [{ kind: 'payment', state: 'failed' }]],
  ['Sent to Slack 2 times · Did not send to Slack', [slack('done'), slack('failed'), slack('done')]],
])('%s', (text, parts) => expect(describeResult(parts)).toBe(text))

test('the amounts of different tokens are not added up', () => {
  const text = describeResult([pay('1', '1', 'done', address('a')), pay('2', '2', 'done', address('b'))])
  expect(text).toMatch(/^Paid 1 of token 0xa+…a+ and 2 of token 0xb+…b+ to 2 addresses$/)
})

test('every version of every brick that writes or sends describes its results', () => {
  const outputs = bricks.filter(({ settle, effect }) => settle ?? effect)
  expect(outputs.length).toBeGreaterThan(8)
  expect(outputs.filter(({ settle, effect }) => !(settle ?? effect)?.results).map(({ id, version }) => `${id} ${version}`)).toEqual([])
})

test.each([
  [['USDC', 'DAI'], /^Paid 1 USDC and 1 DAI to/],
  [['USDC', 'usdc'], /^Paid 1 USDC \(token 0xa+…a+\) and 1 usdc \(token 0xb+…b+\) to/],
  [['eth'], /^Paid 1 eth \(token 0xa+…a+\) to/],
])('the symbols %j cannot pass for another asset', (symbols, text) =>
  expect(describeResult(symbols.map((symbol, at) => ({ ...pay('1', '1', 'done', address(at ? 'b' : 'a')), symbol })))).toMatch(text),
)
