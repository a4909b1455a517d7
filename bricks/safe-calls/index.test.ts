import { type Hex, zeroAddress } from 'viem'
import { describe, expect, it } from 'vitest'
import { parseType, type Value } from '../kit'
import brick from '.'
import { columnSettings } from './confirmed-list'
import { hashName } from './item-id'
import { checkPayday } from './payday'

const address = (byte: string): Hex => `0x${byte.repeat(20)}`
const RUN: Hex = `0x${'11'.repeat(32)}`
const calls = [{ action: 'transfer', contract: address('70'), decimals: 6, allowance: '1000' }]
const SETTINGS = { safe: address('5a'), job: 'payouts', forEach: true, idField: 'id', calls }
const row = (id: Value, more: Record<string, Value> = {}) => ({ id, to: address('a1'), amount: '20', ...more })

const callOf = (items: Value, settings: object = {}) =>
  brick.settle?.call({
    config: brick.config.parse({ ...SETTINGS, ...settings }),
    inputs: { items },
    inputTypes: { items: parseType('json') },
    deployment: RUN,
    bundle: RUN,
    run: RUN,
    nowMs: 0,
  })
const verdicts = (items: Value, settings?: object) => callOf(items, settings)?.list?.rows.map(({ id, refusal }) => refusal?.code ?? id)

describe('a list', () => {
  it.each([
    ['recipient_invalid', row('b', { to: zeroAddress })],
    ['bad_input', row('b', { to: 'ada.eth' })],
    ['item_field_missing', row('b', { amount: null })],
    ['digits_lost', row('b', { amount: '0.0000001' })],
    ['item_id_invalid', row(' ')],
    ['item_field_missing', null],
  ])('refuses only the row that has %s', (code, bad) => {
    expect(verdicts([row('a'), bad, row('c')])).toEqual(['a', code, 'c'])
  })

  it('keeps a repeated row once, leaves out a payment of zero, and refuses different rows with one id', () => {
    const items = [row('a'), row('a'), row('zero', { amount: 0 }), row('b'), row('b', { amount: '21' })]
    expect(verdicts(items)).toEqual(['a', 'item_id_repeated', 'item_id_repeated'])
  })

  it('fails if no row has an id', () => {
    expect(() => callOf([row('a')], { idField: 'number' })).toThrow('Item 1 of the list: It has no value in the field “number”.')
  })
})

describe('another spelling of a listed id', () => {
  it.each([
    ['inv-7', 'inv-7 '],
    ['inv-7', '\ufeffinv\u20117'],
    ['caf\u00e9 1', 'cafe\u0301\u00a01'],
    ['0xab', ' 0xAB'],
  ])('is always refused: %j and %j', (first, second) => {
    for (const caseSensitiveIds of [false, true])
      expect(verdicts([row(first), row(second)], { caseSensitiveIds })).toEqual([first, 'item_id_respelled'])
  })

  it.each([
    ['inv-7', 'INV-7'],
    ['007', '7'],
  ])('is refused unless ids are case-sensitive: %j and %j', (first, second) => {
    expect(verdicts([row(first), row(second)])).toEqual([first, 'item_id_respelled'])
    expect(verdicts([row(first), row(second)], { caseSensitiveIds: true })).toEqual([first, second])
  })

  it('does not include ids that only look alike', () => {
    const ids = ['1.1', '1.10', '11', '110', '1-10', '11-0', '1 10']
    expect(verdicts(ids.map((id) => row(id)))).toEqual(ids)
  })
})

describe('the reports of a list', () => {
  it('begin with as many payable rows as fit, each under the key of its id', () => {
    const { data, list, nothingDue } = callOf([row('bad', { to: zeroAddress }), row('a', { amount: '1.5' }), row('b'), row('c')], {
      maxItems: 2,
    })
    const paid = (id, amount) => ({
      kind: 'payment',
      key: hashName(id),
      payment: { recipient: address('a1'), amount, token: address('70') },
    })
    expect(brick.settle.results(brick.config.parse(SETTINGS), data)).toEqual([paid('a', '1.5'), paid('b', '20')])
    expect([list.rowsPerReport, list.isCaseSensitive, nothingDue]).toEqual([2, false, undefined])
  })
  it('have gas only for their own rows', () => {
    const { list } = callOf([row('a'), row('b')])
    expect(list.encode(list.rows.slice(1)).deliveryGas).toBeLessThan(list.encode(list.rows).deliveryGas)
  })
  it('say that nothing is due only if no row is refused either', () => {
    expect([[], [row('a', { to: zeroAddress })]].map((items) => callOf(items).nothingDue)).toEqual([
      'The list has nothing to pay.',
      undefined,
    ])
  })
  it('do not count a refused row as paid in a dry run', () => {
    const context = { config: brick.config.parse(SETTINGS), inputs: { items: [row('a'), row('b', { to: zeroAddress })] }, inputTypes: {} }
    expect(brick.settle.assumeDelivered(context).paid).toEqual(['a'])
    expect(brick.settle.items(context)).toEqual([{ id: 'a', key: hashName('a') }])
  })
})

it.each([
  ['two rows without an id are both named', [row('a'), row(' '), row(' ')], ['a', 'item_id_invalid', 'item_id_invalid']],
  ['a row without an id is refused for that first', [row('a'), row(' ', { to: zeroAddress })], ['a', 'item_id_invalid']],
  ['a payment of zero contradicts another with its id', [row('a', { amount: 0 }), row('a')], ['item_id_repeated', 'item_id_repeated']],
  ['so does another recipient', [row('a'), row('a', { to: address('b2') })], ['item_id_repeated', 'item_id_repeated']],
  ['a respelled row keeps its own refusal', [row('a'), row('A', { to: zeroAddress })], ['a', 'recipient_invalid']],
  [
    'a respelled row is not paid in place of a refused one',
    [row('a', { to: zeroAddress }), row('A')],
    ['recipient_invalid', 'item_id_respelled'],
  ],
  ['a whole number with decimals is another spelling', [row('7'), row('7.00')], ['7', 'item_id_respelled']],
])('%s', (_, items, expected) => expect(verdicts(items)).toEqual(expected))

it('suggests case-sensitive ids only where they would help', () => {
  const helps = (id: string) => callOf([row('a'), row(id)]).list.rows[1].refusal.remedy.includes('case-sensitive')
  expect([helps('A'), helps('a ')]).toEqual([true, false])
})

it('reports a payment of coins in whole coins, and an approval as no payment', () => {
  const settings = { forEach: false, calls: [{ action: 'pay', to: address('a1'), amount: '0.25', allowance: '9' }] }
  expect(brick.settle.results(brick.config.parse({ ...SETTINGS, ...settings }), callOf([], settings).data)).toEqual([
    { kind: 'payment', payment: { recipient: address('a1'), amount: '0.25' } },
  ])
  const both = brick.config.parse({ ...SETTINGS, calls: [{ ...calls[0], action: 'approve', to: address('a1') }, ...calls] })
  expect(brick.settle.results(both, undefined).map(({ kind }) => kind)).toEqual(['action', 'payment'])
})

it.each([
  [{ owedEachTime: true }, {}, 0],
  [{ owedEachTime: true, forEach: true }, {}, 1],
  [{ owedEachTime: true }, { onceId: parseType('text') }, 1],
  [{ forEach: true }, { onceId: parseType('text') }, 0],
])('refuses a second source of ids beside the scheduled time: %j with %j', (config, inputs, count) => {
  expect(checkPayday(config, inputs)).toHaveLength(count)
})

it('takes the scheduled time as the id only on request', () => {
  const settings = { ...SETTINGS, forEach: false, calls: [{ action: 'pay', to: address('a1'), amount: '1', allowance: '9' }] }
  const idsOf = (more: object) => {
    const config = brick.config.parse({ ...settings, ...more })
    return [brick.settle.paydayInput(config), brick.settle.account({ config, inputs: {}, constants: {} }).ids]
  }
  expect(idsOf({})).toEqual([undefined, undefined])
  expect(idsOf({ owedEachTime: true })).toEqual(['onceId', { input: 'onceId' }])
})

it('moves only the arguments that read the column that is replaced', () => {
  const config = brick.config.parse({ ...SETTINGS, calls: [...calls, { ...calls[0], amount: '{{item.fee}}' }] })
  expect(columnSettings(config, { recipient: 'wallet', amount: 'net' })).toEqual([
    { path: ['calls', 0, 'to'], value: '{{item.wallet}}' },
    { path: ['calls', 0, 'amount'], value: '{{item.net}}' },
    { path: ['calls', 1, 'to'], value: '{{item.wallet}}' },
  ])
})
