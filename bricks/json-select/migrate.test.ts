import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const dated = (timeZone: string) => ({
  confirmed: { value: { path: '$.a', as: 'decimal' }, time: { paths: ['$.t'], format: 'date', timeZone } },
})
const confirmedText = (type: string) => ({ confirmed: { value: { path: '$.id', as: 'text', type } } })
const all = { path: '$[*].a', take: 'all' }

it.each([
  [4, { path: '$.price', as: 'decimal' }, 'same'],
  [6, { path: '$.id', as: 'text' }, 'corrected'],
  [6, confirmedText('number'), 'corrected'],
  [6, confirmedText('text'), 'same'],
  [5, dated('Europe/Berlin'), 'corrected'],
  [5, dated('+01:00'), 'same'],
  [6, dated('Europe/Berlin'), 'same'],
  [3, { ...all, totals: 'leave-out' }, 'corrected'],
  [4, { ...all, totals: 'leave-out' }, 'same'],
  [2, all, 'same'],
  [1, all, 'corrected'],
  [1, { path: 5 }, 'same'],
])('version %i with %j is %s', (version, settings, verdict) => {
  expect(migrate(storedAt(version, settings)).verdict).toBe(verdict)
})

it.each([
  ['record{id:text}', 'same'],
  ['record{id:text?}', 'same'],
  ['record{id:json}', 'corrected'],
  ['record{id:json?}', 'corrected'],
])('as text, the field of a %s is %s', (json, verdict) => {
  expect(migrate(storedAt(6, { path: '$.id', as: 'text' }, { inputs: { json } })).verdict).toBe(verdict)
})

it('writes out the example path and the empty list of the versions that had them', () => {
  expect(migrate(storedAt(2, { take: 'all' })).settings).toEqual({ path: '$.price', take: 'all', ifNone: 'empty' })
  expect(migrate(storedAt(3, { take: 'all' })).settings).toEqual({ path: '$.price', take: 'all' })
  expect(migrate(storedAt(4, {})).settings).toEqual({})
})
