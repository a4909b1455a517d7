import { expect, it } from 'vitest'
import { checkFilterFields, isOptionalField } from './filters'
import { traceFilterFields } from './trace-filters'

it.each([
  ['invoice', ' invoice ', true],
  ['invoice.status', 'invoice', false],
  ['$written.amount', 'invoice', true],
  ['invoice', 'invoice.status', false],
  ['invoiceStatus', 'invoice', false],
])('%s is optional if the owner has listed “%s”: %s', (name, listed, expected) => expect(isOptionalField(name, [listed])).toBe(expected))

it.each([
  [{ a: { b: false } }, ['a', 'b'], { a: {} }],
  [['x', null], [1], ['x']],
])('finds in %j the field %j that %j lacks', (row, keys, lacking) => {
  const fields = [{ name: 'field', keys, text: '', passesAnyway: () => false }]
  expect(() => checkFilterFields(row, fields, [])).not.toThrow()
  expect(() => checkFilterFields(lacking, fields, [])).toThrow('It has no “field”')
})

it.each([
  ['a branch', { kind: 'flow' }, 1],
  ['a check of their age', { kind: 'transform', flow: { checksAge: true } }, 1],
  ['a loop, which may rebuild them', { kind: 'flow', loop: {} }, 0],
  ['a brick that changes them', { kind: 'transform', data: { keepsItems: () => false } }, 0],
])('knows whether rows still have their filter’s field after %s', (_, between, count) => {
  const step = (id, brick, node) => ({ node: { id }, brick, config: {}, from: { value: { node } } })
  const filter = step('filter', { data: { itemFilter: () => ({ absent: [{ name: 'status', keys: ['status'] }] }) } }, 'fetch')
  const payer = step('pay', { data: { payList: () => ({ port: 'value' }) } }, 'between')
  expect(traceFilterFields(payer, [filter, step('between', between, 'filter')])).toHaveLength(count)
})
