import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const ADDRESS = '0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B'

it.each([
  [1, 'price(ETH/USD)', 'gt', '3000.0', 'same'],
  [1, 'decimal', 'eq', '0.50', 'same'],
  [2, 'decimal?', 'eq', 'null', 'corrected'],
  [2, 'time', 'lt', '2030-01-01T00:00:00Z', 'same'],
  [2, 'time', 'gte', '1893456000', 'reinterpreted'],
  [2, 'text', 'eq', 'paid', 'same'],
  [1, 'text', 'eq', 'paid', 'corrected'],
  [2, 'text', 'eq', '1.1', 'corrected'],
  [2, 'address(evm)', 'eq', ADDRESS, 'same'],
  [1, 'address(evm)', 'eq', ADDRESS, 'corrected'],
  [1, 'address(evm)', 'eq', ADDRESS.toLowerCase(), 'same'],
  [2, 'list<decimal>', 'ne', '[50, 30]', 'corrected'],
  [2, 'bool', 'is_true', '0', 'same'],
  [2, 'json', 'is_true', '0', 'corrected'],
])('version %i with %s %s %s is %s', (version, left, operator, right, verdict) => {
  expect(migrate(storedAt(version, { operator, right }, { inputs: { left } }))).toMatchObject({ verdict, settings: { operator, right } })
})

it.each([
  ['price(ETH/USD)', 'decimal', 'same'],
  ['bytes(32)', 'text', 'same'],
  ['text', 'text', 'corrected'],
  ['json', 'json', 'corrected'],
])('the equality of a wired %s and %s is %s', (left, right, verdict) => {
  expect(migrate(storedAt(2, { operator: 'eq' }, { inputs: { left, right } })).verdict).toBe(verdict)
})
