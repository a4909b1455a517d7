import { expect, test } from 'vitest'
import { currentValuesOf } from './form-values'

const steps = [
  { id: 'form', part: 'trigger' },
  { id: 'write', inputs: { value: { node: 'form', port: 'nav' } } },
  { id: 'other', inputs: { value: { node: 'form', port: 'other' } } },
]
const feedOf = (node, amount, updatedAtMs = 1) => ({ node, feed: { now: { amount, updatedAtMs } } })
const entryOf = (value, type = 'decimal') => ({ name: 'nav', type, value })

test.each([
  ['the feed’s value, rather than the last entry', [feedOf('write', '1.50')], [entryOf('7')], '1.5'],
  ['the newest of several feeds', [feedOf('write', '1'), feedOf('write', '20.00', 3), feedOf('write', '3', 2)], [], '20'],
  ['the last entry, if the feed gets another number', [feedOf('other', '1')], [entryOf('700')], '700'],
  ['no entry of another type', [], [entryOf('7', 'text')], undefined],
])('a form’s number replaces %s', (_, targets, entered, nav) => {
  expect(currentValuesOf([{ name: 'nav', type: 'decimal' }], { plan: { steps } }, targets, entered)).toEqual({ nav })
})
