import { describe, expect, it } from 'vitest'
import { formatGwei, truncateDecimals, weiToDecimal } from '@/app/_ui/wei'
import { amountFieldName, costWei, firstAmount, formatFixedPercent, formatPorts, formatRunSeconds, priceUnit } from './figures'

const price = { amount: '3482.24', base: 'ETH', quote: 'USD', timeMs: 1, sources: ['kraken'] }

describe('figures', () => {
  it('groups the digits of a number, but not those of a text or an id', () => {
    expect(formatPorts({ value: price }, {})).toBe('3,482.24')
    expect(formatPorts({ value: '12345678' }, { textPorts: ['value'] })).toBe('12345678')
    expect(formatPorts({ matchId: '12345678' }, {})).toBe('12345678')
  })
  it('finds the number in a price or a decimal, and the pair of a price', () => {
    expect(firstAmount({ value: price })).toBe('3482.24')
    expect(firstAmount({ text: 'rain', mm: '4.2' })).toBe('4.2')
    expect(priceUnit({ value: price })).toBe('ETH/USD')
    expect(priceUnit({ value: '4.2' })).toBeUndefined()
  })
  it('shows what is no number as it is', () => {
    expect(formatPorts({ winner: 'home' }, {})).toBe('home')
    expect(formatPorts({ done: true }, {})).toBe('true')
    const alice = '0xd43593c715fdd31c61141abd04a99fd6822c8558854ccde39a5684e7a56da27d'
    const format = { accounts: { ports: ['winner'], prefix: 0 } }
    expect(formatPorts({ winner: alice }, format)).toBe('15oF4uVJwmo4TdGW7VfQxNLavjCXviqxT9S1MgbjMNHr6Sp5')
    expect(formatPorts({ hash: alice }, format)).toBe(alice)
    expect(formatPorts({}, {})).toBeUndefined()
  })
  it('rounds percentages to four digits and shows their sign', () => {
    expect(formatFixedPercent('14.2')).toBe('+14.2000\u00a0%')
    expect(formatFixedPercent('-0.00074')).toBe('\u22120.0007\u00a0%')
    expect(formatFixedPercent('0')).toBe('0.0000\u00a0%')
    expect(formatFixedPercent('1234.5', 1)).toBe('+1,234.5\u00a0%')
  })
  it('multiplies gas by its price without a float', () => {
    expect(weiToDecimal(costWei(142_318, '1200000'))).toBe('0.0000001707816')
    expect(formatGwei('1200000')).toBe('0.0012')
    expect(weiToDecimal(10n ** 19n)).toBe('10')
  })
  it('cuts a long amount where digits stop to matter, and never its whole part', () => {
    expect(
      ['0.002416016002114014', '9,999.838670173914', '0.0000001707816', '12', '8.000000007'].map((amount) => truncateDecimals(amount)),
    ).toEqual(['0.002416', '9,999.83867', '0.00000017078', '12', '8'])
  })
  it('shows seconds at the precision that can be read', () => {
    expect([20, 650, 14_000, 240_000].map(formatRunSeconds)).toEqual(['0.02\u00a0s', '0.65\u00a0s', '14.0\u00a0s', '240\u00a0s'])
  })
})

it('the number of a record is named by its field', () => {
  expect(amountFieldName({ city: 'Singapore', humidity: '44', value: { city: 'Singapore', humidity: '44' } })).toBe('humidity')
  expect(amountFieldName({ value: '44', count: '7' })).toBeUndefined()
})
