import { expect, it } from 'vitest'
import { formatNumber } from '@/app/_ui/format-number'
import { formatWireValue } from './format-value'

it.each([
  ['roundId', '1767000000', '1767000000'],
  ['updated_at', '1767000000', '1767000000'],
  ['blockNumber', '21000000', '21000000'],
  ['value', '2026', '2026'],
  ['value', '2026.00', '2,026'],
  ['value', '1767000000', '1,767,000,000'],
  ['paid', '12000', '12,000'],
  ['time', '1234.5', '1,234.5'],
])('formats the %s %s as the web app does', (name, value, text) => {
  expect([formatWireValue({ kind: 'decimal' }, value, name), formatNumber(value, { name })]).toEqual([text, text])
})
