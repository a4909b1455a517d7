import { type Hex, keccak256, stringToBytes } from 'viem'
import { describe, expect, it } from 'vitest'
import { parseType, readNumber, type Value } from '../kit'
import { ROW_NOTES } from '../kit/pay-list/cells'
import brick from '.'
import { checkRounds } from './rounds'

const address = (byte: string): Hex => `0x${byte.repeat(20)}`
const [ADA, BOB] = [address('a1'), address('b2')]
const RUN: Hex = `0x${'11'.repeat(32)}`
const calls = [{ action: 'transfer', contract: address('70'), decimals: 6, allowance: '1000' }]
const configOf = (settings: object) =>
  brick.config.parse({ safe: address('5a'), job: 'salaries', forEach: true, idField: 'to', calls, ...settings })
const row = (to: string, amount = '20', more: Record<string, Value> = {}) => ({ to, amount, ...more })

function read(items: Value, round?: string) {
  const config = configOf(round === undefined ? { rounds: 'column', roundField: 'month' } : { rounds: 'form' })
  const inputs = { items, ...(round !== undefined && { round }) }
  const context = { config, inputs, inputTypes: { items: parseType('json') }, deployment: RUN, bundle: RUN, run: RUN, nowMs: 0 }
  return brick.settle?.call(context).list
}
const verdicts = (items: Value, round?: string) => read(items, round)?.rows.map(({ id, refusal }) => refusal?.code ?? id)

describe('a round that the input names', () => {
  it('has ids that never change', () => {
    const id = '0xa1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1 @ january 2027'
    const rows = [{ id, key: keccak256(stringToBytes(id)), round: 'january 2027' }]
    expect(read([row(ADA)], 'January 2027')).toMatchObject({ round: 'january 2027', rows })
  })

  it.each(['pay-run 1 ', 'PAY-RUN  1', '\ufeffPay\u2011run\u00a01\n'])('is the same round when it is spelled %j', (name) => {
    expect(verdicts([row(` ${ADA} `)], name)).toEqual([`${ADA} @ pay-run 1`])
  })

  it.each([' ', '\u200b', 'a @ b', 'x'.repeat(61), 'a\0', '\ud800'])('pays nothing under the name %j', (name) => {
    expect(() => read([row(ADA)], name)).toThrow(expect.objectContaining({ code: 'round_invalid' }))
  })

  it('is named by an empty list, and by a row without an id', () => {
    expect(read([], 'May')?.round).toBe('may')
    expect(read([row(ADA), {}], 'May')?.rows[1]).toMatchObject({ round: 'may', refusal: { code: 'item_field_missing' } })
  })
})

describe('a round that a column names', () => {
  it('gives each row its own round, and the list none', () => {
    const list = read([row(ADA, '20', { month: 'May' }), row(ADA, '20', { month: readNumber('6') })])
    expect(list?.rows.map(({ id, round }) => [id, round])).toEqual([
      [`${ADA} @ may`, 'may'],
      [`${ADA} @ 6`, '6'],
    ])
    expect(list?.round).toBeUndefined()
  })

  it.each([
    ['item_field_missing', {}],
    ['round_invalid', { month: ' ' }],
    ['round_invalid', { month: true }],
    ['round_invalid', { month: readNumber('2027.1') }],
    ['round_invalid', { month: readNumber('202701'), [ROW_NOTES.written]: { month: '2.02701E+05' } }],
  ])('refuses only the row that has %s: %j', (code, more) => {
    expect(verdicts([row(ADA, '20', more), row(BOB, '20', { month: 'May' })])).toEqual([code, `${BOB} @ may`])
  })
})

describe('an address that is listed twice in a round', () => {
  it.each(['20', '30'])('is held once with both payments, if the second is %s', (amount) => {
    const items = [row(ADA), row(BOB), row(ADA, amount)]
    expect(verdicts(items, 'May')).toEqual(['item_id_repeated', `${BOB} @ may`])
    expect(read(items, 'May')?.rows[0]?.calls).toHaveLength(2)
  })

  it('has no calls that could match an earlier payment, if one of its rows is invalid', () => {
    expect(read([row(ADA), row(ADA, 'soon')], 'May')?.rows).toMatchObject([{ calls: [], refusal: { code: 'item_id_repeated' } }])
  })

  it('is paid if the other row pays nothing', () => {
    expect(verdicts([row(ADA, '0'), row(ADA)], 'May')).toEqual([`${ADA} @ may`])
  })

  it('is refused in each of its rows when the list is confirmed', () => {
    const rows = brick.data?.previewRows?.(configOf({ rounds: 'form' }), [row(ADA), row(ADA)])
    expect(rows?.map(({ refusal }) => refusal?.code)).toEqual(['item_id_repeated', 'item_id_repeated'])
  })
})

it.each([
  ['setting_missing', { rounds: 'column' }],
  ['round_invalid', { rounds: 'column', roundField: 'item.to' }],
  ['round_invalid', { rounds: 'form', caseSensitiveIds: true }],
  ['argument_invalid', { rounds: 'form', calls: [{ ...calls[0], amount: '{{round}}' }] }],
])('reports %s for the settings %j', (code, settings) => {
  expect(checkRounds(configOf(settings)).map((issue) => issue.code)).toEqual([code])
})
