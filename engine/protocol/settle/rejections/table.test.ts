import { describe, expect, it } from 'vitest'
import { REJECTION_SAMPLES } from './samples.fixture'
import { classifyRejection, REJECTION_TABLE } from './table'

const MIN_TIP = 'transaction gas price below minimum: gas tip cap 1, minimum needed '

describe('classifyRejection', () => {
  it.each([
    ['as the client words them', (message: string) => message],
    ['inside a proxy’s error', (message: string) => `400 Bad Request: {"error":{"code":-32000,"message":"${message}"}}`],
  ])('reads the class and the limit of every client’s errors, %s', (_, wrap) => {
    const read = REJECTION_SAMPLES.map(({ client, code, message }) => ({ client, code, message, ...classifyRejection(wrap(message)) }))
    expect(read).toStrictEqual(REJECTION_SAMPLES)
  })

  it('has no row that decides no sample', () => {
    const deciding = new Set(REJECTION_SAMPLES.map(({ message }) => REJECTION_TABLE.find(([, pattern]) => pattern.test(message))))
    expect(REJECTION_TABLE.filter((row) => !deciding.has(row))).toEqual([])
  })

  it.each([
    '',
    'unknown transaction',
    'unknown transaction type',
    'not a known transaction type',
    'a transaction with this nonce already exists',
    'nonce has max value',
  ])('does not guess a class for “%s”', (message) => {
    expect(classifyRejection(message)).toStrictEqual({ class: 'unknown' })
  })

  it.each(['0', '0x5d21dba00', '25 gwei', '25gwei', '2.5e10', '25,000,000,000', '9'.repeat(31)])('leaves out the minimum tip %s', (tip) => {
    expect(classifyRejection(MIN_TIP + tip)).toStrictEqual({ class: 'fee_too_low' })
  })

  it.each(['0.00 ether', '1.0.0 ether', '. ether', '1.00 FTM', '1000 gwei'])('leaves out the fee cap %s', (cap) => {
    expect(classifyRejection(`tx fee (2.00 ether) exceeds the configured cap (${cap})`)).toStrictEqual({ class: 'fee_too_high' })
  })

  it('reads only the start of a long text, and never a part of a number', () => {
    const limits = Array.from({ length: 1_100 }, (_, length) => classifyRejection(`${' '.repeat(length)}${MIN_TIP}25000000000`).minTipWei)
    expect(new Set(limits)).toEqual(new Set([25_000_000_000n, undefined]))
    expect(classifyRejection(`${'gas tip cap 1'.repeat(1_000_000)} already known`)).toStrictEqual({ class: 'unknown' })
  })
})
