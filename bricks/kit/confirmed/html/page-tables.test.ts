import { expect, it } from 'vitest'
import { readPage } from './page-tables'

it('leaves out a price that a style strikes out', () => {
  const [table] = readPage('<table><td><span style="text-decoration: line-through">5</span>6</table>').tables
  expect(table?.rows[0]?.[0]?.text).toBe('6')
})

it('refuses a long attribute that the parser would copy into every paragraph', () => {
  expect(() => readPage(`<p><b style="${'; '.repeat(10_000)}">${'<p>x'.repeat(200)}`)).toThrow(/unclosed HTML/)
})

it.each(['<div>', '<sup>'])('reads a heading once, although an unclosed one holds it in %s', (tag) => {
  const { tables } = readPage(`<h1>Gold${tag}<table></table><h1>Silver</h1><table></table>`)
  expect(tables.map(({ titles }) => titles)).toEqual([['Gold'], ['Silver']])
})
