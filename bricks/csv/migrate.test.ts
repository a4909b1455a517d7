import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const value = { path: '$[*].Rate', as: 'decimal' }
const page = { confirmed: { html: { headerRows: 1 }, value, rows: { take: 'one' } } }
const dated = { confirmed: { value, time: { paths: ['$[*].Time'], format: 'date', timeZone: 'Europe/Berlin' } } }
const column = { column: 'Price', decimalMark: 'point' }

it.each([
  [4, {}, 'corrected'],
  [5, {}, 'same'],
  [4, column, 'same'],
  [4, page, 'corrected'],
  [5, page, 'same'],
  [3, dated, 'corrected'],
  [4, dated, 'same'],
  [2, { ...column, where: { Currency: 'GBP' }, take: 'all' }, 'same'],
  [1, column, 'same'],
  [1, { ...column, take: 'all' }, 'corrected'],
  [1, { column: 'Price' }, 'corrected'],
])('version %i with %j is %s, and keeps its settings', (version, settings, verdict) => {
  expect(migrate(storedAt(version, settings))).toMatchObject({ verdict, settings })
})
