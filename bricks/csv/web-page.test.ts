import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import csv from '.'

const value = { path: '$[*].Rate', as: 'decimal' }

it('reads a web page', async () => {
  const config = { confirmed: { html: { headerRows: 1 }, value, rows: { take: 'one' } } }
  const run = await runBrick(csv, { config, inputs: { value: '<table><tr><th>Code<th>Rate<tr><td>USD<td>1.5</table>' } })
  expect(run.outputs).toEqual({ value: '1.5' })
})

it('leaves out a footnote link', async () => {
  const config = { confirmed: { html: { headerRows: 1 }, value, rows: { take: 'one' } } }
  const inputs = { value: '<table><tr><th>Code<th>Rate<tr><td>USD<td>1.5<a href="#note">4</a></table>' }
  expect((await runBrick(csv, { config, inputs })).outputs).toEqual({ value: '1.5' })
})

const pageConfig = (html = {}) => ({ confirmed: { html: { headerRows: 1, ...html }, value, rows: { take: 'one' } } })
const readCell = (cell: string, html = {}) =>
  runBrick(csv, { config: pageConfig(html), inputs: { value: `<table><tr><th>Code<th>Rate<tr><td>USD<td>${cell}</table>` } }).then(
    ({ outputs }) => outputs.value,
    ({ code }) => code,
  )

it.each([
  '1.62<sup>9</sup>',
  '1.62 <sup>9</sup>',
  '<b>1.62</b><sup><i>9</i></sup> €',
  '1.62<sup>9/10</sup>',
  '<a href="#a">1.62<sup>9</sup></a>',
])('refuses the raised digits of %s unless they were confirmed', async (cell) => {
  expect(await readCell(cell)).toBe('source_changed')
  expect(await readCell(cell.replace(' €', ''), { digitsIn: ['(raised)'] })).toBe('1.62')
})

it.each([
  '<sup>*</sup>',
  '<sup>a</sup>',
  '<sup>[1]</sup>',
  '<sup><a href="#fn1">1</a></sup>',
  '<a href="#fn1"><sup>1</sup></a>',
  '<sup class="footnote">1</sup>',
])('leaves out %s, which can only be a footnote mark', async (mark) => {
  expect(await readCell(`1.62${mark}`)).toBe('1.62')
})
