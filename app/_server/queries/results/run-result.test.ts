import { encodeFunctionData, erc20Abi, keccak256, stringToBytes, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { encodeSafePayload } from '@/bricks/kit/safe/payload'
import example from '@/bricks/safe-calls/example.json'
import type { NewRunEvent } from '@/engine/core'
import { type RunFacts, resultOfRun } from './run-result'

const chain = 'eip155:1'
const address = (digit: string) => `0x${digit.repeat(40)}` as const
const keyOf = (id: string) => keccak256(stringToBytes(id))
const item = (id: string, value: bigint) => ({ key: keyOf(id), calls: [{ rule: 0n, to: address(id), value, data: '0x' as const, gas: 0 }] })
const payload = encodeSafePayload({
  safe: address('5'),
  job: zeroHash,
  run: zeroHash,
  rules: [],
  items: [item('1', 10n ** 18n), item('2', 5n * 10n ** 17n)],
})
const settings = example.nodes.find(({ brick }) => brick === 'safe-calls')?.config
const config = JSON.parse(JSON.stringify({ ...settings, calls: [{ action: 'pay', to: address('1'), amount: '1' }] }))
const row = { slot: 0, chain, receiver: address('9'), payload, status: 'final', delivered: true, superseded: false, unwritten: null }
const events = (...all: NewRunEvent[]) => all.map((event, seq) => ({ ...event, seq, runId: zeroHash, at: 0 }))
const reviewed = (paid: string[], skipped: string[] = [], open: number[] = []) =>
  events({ type: 'settlement.reviewed', data: { slot: 0, chain, status: 'delivered', paid, skipped, open } })
const failed = (code: string) =>
  events({ type: 'settlement.failed', data: { slot: 0, chain, receiver: '', sent: false, code, message: '', remedy: '' } })

const payment: RunFacts = {
  status: 'settled',
  isEnded: true,
  effects: [],
  heldRows: 0,
  settlements: [row],
  events: reviewed(['1', '2']),
  steps: [{ id: 'pay', brick: 'safe-calls', version: 3, config }],
  points: [{ slot: 0, node: 'pay' }],
}
const unsent = { status: 'failed', settlements: [], events: failed('delivery_reverted') }
const signed = { reports: [row], items: [{ key: keyOf('1'), id: '1' }], held: [] }
const feed = (change: Partial<RunFacts['settlements'][number]>): Partial<RunFacts> => ({
  steps: [{ id: 'pay', brick: 'feed-write', version: 1, config: { decimals: 2 } }],
  events: [],
  settlements: [{ ...row, payload: `0x8fe471cc${(9831).toString(16).padStart(64, '0')}${'0'.repeat(64)}`, ...change }],
})

test.each<[string, Partial<RunFacts>, RegExp]>([
  ['a paid list', {}, /^Paid 1.5 ETH to 2 addresses$/],
  ['an id that was used before', { events: reviewed(['2'], ['1']) }, /^Paid 0.5 ETH to 0x2.* · 1 payment skipped/],
  ['an item that the module has not recorded', { events: reviewed(['1']) }, /^Paid 1 ETH to 0x1.* · Did not pay 0.5 ETH/],
  ['a delivery that is not reviewed yet', { status: 'settling', isEnded: false, events: [] }, /^Paying 1.5 ETH/],
  ['a reused id', { events: reviewed(['2'], ['1'], [0]) }, /^Paid 0.5 ETH to 0x2.* · Did not pay 1 ETH/],
  ['another sender’s delivery', { settlements: [], events: reviewed(['2'], ['1']) }, /^Paid 1 item · Payments skipped/],
  ['another sender’s delivery that paid nothing', { settlements: [], events: reviewed([], ['1', '2']) }, /^Payments skipped/],
  ['held rows', { heldRows: 2 }, /^Paid 1.5 ETH to 2 addresses · Did not pay 2 items$/],
  ['a partly settled run without a known failure', { status: 'partly_settled' }, /^Paid .* · Not everything succeeded$/],
  ['a reverted payment', { status: 'failed', settlements: [{ ...row, delivered: false }], events: [] }, /^Did not pay 1.5 ETH/],
  ['an unsent payment', unsent, /^Nothing was paid$/],
  ['an unsent payment that was replayed', { ...unsent, signed }, /^Did not pay 1.5 ETH to 2 addresses$/],
  ['a refused run', { status: 'refused', settlements: [], events: [] }, /^Nothing was paid$/],
  ['a written value', feed({}), /^98.31 written$/],
  ['a value that is not in a block', feed({ status: 'broadcast', delivered: null }), /^Writing 98.31$/],
  ['an outdated value', feed({ superseded: true }), /^98.31 ignored/],
])('the result of %s', (_, change, text) => expect(resultOfRun({ ...payment, ...change }).result).toMatch(text))

test('nothing is claimed of a call whose slot another transaction has used', () =>
  expect(resultOfRun({ ...payment, ...unsent, events: failed('call_unverified') })).toEqual({}))

test('each payment has its id, recipient, amount and result', () =>
  expect(resultOfRun({ ...payment, events: reviewed(['2'], ['1']) }).payments).toEqual([
    { id: '1', recipient: address('1'), amount: '1', coin: 'ETH', state: 'skipped' },
    { id: '2', recipient: address('2'), amount: '0.5', coin: 'ETH', state: 'done' },
  ]))

test('a token has its symbol, and an allowance is that of the last review', () => {
  const token = address('7')
  const data = encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [address('1'), 400_000_000n] })
  const items = [{ key: keyOf('1'), calls: [{ rule: 0n, to: token, value: 0n, data, gas: 0 }] }]
  const calls = [{ action: 'transfer', contract: token, decimals: 6, to: address('1'), amount: '1' }]
  const review = (left: string): NewRunEvent => ({
    type: 'settlement.reviewed',
    data: { slot: 0, chain, status: 'delivered', paid: ['1'], skipped: [], open: [], allowances: [{ asset: token, left, limit: '1000' }] },
  })
  const facts: RunFacts = {
    ...payment,
    events: events(review('700'), review('600')),
    steps: [{ id: 'pay', brick: 'safe-calls', version: 3, config: { ...config, calls } }],
    settlements: [{ ...row, payload: encodeSafePayload({ safe: address('5'), job: zeroHash, run: zeroHash, rules: [], items }) }],
  }
  expect(resultOfRun({ ...facts, symbolOf: () => 'USDC' })).toMatchObject({
    result: expect.stringMatching(/^Paid 400 USDC to/),
    payments: [{ token, symbol: 'USDC' }],
    allowances: [{ left: '600', limit: '1000', unit: 'USDC' }],
  })
  expect(resultOfRun(facts).result).toMatch(/^Paid 400 tokens to/)
})
