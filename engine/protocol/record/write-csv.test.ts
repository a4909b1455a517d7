import { expect, test } from 'vitest'
import { writeCsv } from './write-csv'

const cellOf = (text: string) => writeCsv([[text]]).slice(0, -2)

test.each([
  ['=1+1', "'=1+1"],
  ['+cmd', "'+cmd"],
  ['-cmd', "'-cmd"],
  ['@SUM(A1)', "'@SUM(A1)"],
  ['\t=1', "'\\t=1"],
  ['\r=1', "'\\r=1"],
  ['\n=1', "'\\n=1"],
  [' =A1', "' =A1"],
  ['＝A1', "'＝A1"],
  ["'quoted", "''quoted"],
  ['=HYPERLINK("a","b")', `"'=HYPERLINK(""a"",""b"")"`],
  ['a;=A1', `"a;'=A1"`],
  ['a",=A1', '"a"",=A1"'],
  ['a\r\n=A1\u2028b', 'a\\r\\n=A1\\u2028b'],
])('the text %j is no formula, and adds no cell or line', (text, cell) => {
  expect(cellOf(text)).toBe(cell)
})

test.each(['007', '1E5', '1.50', '123456789012', '1/2', '2027-01', '12:30', '5%', 'january 2027', 'MAR1', 'true'])(
  'the text %j is not converted to a value',
  (text) => expect(cellOf(text)).toBe(`'${text}`),
)

test.each(['7', '0', '12345678901', 'inv-007', 'january', '0x1e5', '2027-03-01T09:00:00.000Z', 'Zoë'])(
  'the text %j is left as it is',
  (text) => expect(cellOf(text)).toBe(text),
)

test('numbers and values stay values', () => {
  expect(writeCsv([[-1.5, { value: '0.000000000000000001' }, null], ['a']])).toBe('-1.5,0.000000000000000001,\r\na\r\n')
})
