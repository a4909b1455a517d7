import { expect, test } from 'vitest'
import { proposeSource } from '../confirm-source'
import { proposeLayout } from './layout'

test.each([
  ['a title whose commas give it cells', 'Prices, as of Nov 22, 2026\nDate,Gold\n2026-11-20,1\n2026-11-21,2\n', 'comma', 2],
  ['three header rows', 'Price,Close\nTicker,ETH-USD\nDate,\n2026-11-20,1\n2026-11-21,2\n', 'comma', 1],
  ['a row of units', 'Date;Gold\n;USD/oz\n20.11.2026;1,5\n21.11.2026;2\n', 'semicolon', 1],
  ['a first row without a date', 'Name,Due,Amount\nCash,,5\nBill,2027-01-01,7\nBond,2028-01-01,8\n', 'comma', 1],
  ['a series without a header', '2026-11-20\t1\n2026-11-21\t2\n', 'tab', 0],
  ['Excel’s line that states the delimiter', 'sep=,\r\nName,Amount\r\nA;B;C,5\r\nD;E;F,6\r\n', 'comma', 2],
  ['columns that are named like numbers', 'Q1,10Y\n1,2\n3,4\n', 'comma', 1],
  ['spaces after the delimiters', '"Name", "Amount"\n"A, B", "5"\n"C", "6"\n', 'comma', 1],
])('finds the table in a file with %s', (_, text, delimiter, headerRow) => {
  expect(proposeLayout(text, {})).toMatchObject({ delimiter, headerRow })
})

test('a cell that is written as a formula for text is read as that text', () => {
  const { result } = proposeSource('Account,Balance\n="007",="12.50"\n', { value: 'Balance', where: { Account: '007' } }, { nowMs: 0 })
  expect(result?.value).toBe('12.5')
})
