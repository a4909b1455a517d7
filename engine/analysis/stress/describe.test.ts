import fc from 'fast-check'
import { expect, test } from 'vitest'
import { describeFinding } from './describe'

const finding = { source: 'a.example', corruption: 'zero', node: 'feed' } as const

test('a finding names its field without the root symbol', () => {
  expect(describeFinding({ ...finding, field: '$.data.price', value: '0', expected: '3' })).toBe('data.price: feed gets 0 instead of 3')
})

test('two values that differ are shown differently, however far into them the difference is', () => {
  const property = fc.property(fc.nat(400), fc.nat(400), (before, after) => {
    const valueWith = (digit: number) => `${'0'.repeat(before)}${digit}${'0'.repeat(after)}`
    const text = describeFinding({ ...finding, value: valueWith(1), expected: valueWith(2) })
    expect(text).toMatch(/^feed gets …?0*10*…? instead of …?0*20*…?$/)
  })
  fc.assert(property)
})
