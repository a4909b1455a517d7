import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const dated = { confirmed: { value: { path: '$.a', as: 'decimal' }, time: { paths: ['$.t'], format: 'date', timeZone: 'Europe/Berlin' } } }

it.each([
  [3, dated, 'corrected'],
  [3, { path: 'a', take: 'all' }, 'same'],
  [2, { path: 'a', take: 'all' }, 'same'],
  [1, { path: 'a' }, 'same'],
  [1, { path: 'a', take: 'all' }, 'corrected'],
  [1, { path: 'a', take: 'last', empty: 'skip' }, 'corrected'],
  [1, { path: 'a', take: 'all', totals: 'keep' }, 'same'],
])('version %i with %j is %s, and keeps its settings', (version, settings, verdict) => {
  expect(migrate(storedAt(version, settings))).toMatchObject({ verdict, settings })
})
