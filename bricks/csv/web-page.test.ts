import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import csv from '.'

const value = { path: '$[*].Rate', as: 'decimal' }

it('reads a web page only in the newest version', async () => {
  const config = { confirmed: { html: { headerRows: 1 }, value, rows: { take: 'one' } } }
  const run = await runBrick(csv, { config, inputs: { value: '<table><tr><th>Code<th>Rate<tr><td>USD<td>1.5</table>' } })
  expect(run.outputs).toEqual({ value: '1.5' })
  const released = csv.earlier?.find(({ version }) => version === 3)
  for (const each of [config, { confirmed: { value: { ...value, path: '$[?newest(@.Date)].Rate' } } }])
    expect(released?.config.safeParse(each).success).toBe(false)
})

it('leaves out a footnote link, which version 4 still takes for a digit', async () => {
  const config = { confirmed: { html: { headerRows: 1 }, value, rows: { take: 'one' } } }
  const inputs = { value: '<table><tr><th>Code<th>Rate<tr><td>USD<td>1.5<a href="#note">4</a></table>' }
  const versions = [csv, ...(csv.earlier ?? []).filter(({ version }) => version === 4)]
  const runs = await Promise.all(versions.map((brick) => runBrick(brick, { config, inputs })))
  expect(runs.map(({ outputs }) => outputs)).toEqual([{ value: '1.5' }, { value: '1.54' }])
})

const fifth = csv.earlier?.find(({ version }) => version === 5)
const pageConfig = (html = {}) => ({ confirmed: { html: { headerRows: 1, ...html }, value, rows: { take: 'one' } } })
const readCell = (brick, cell: string, html = {}) =>
  runBrick(brick, { config: pageConfig(html), inputs: { value: `<table><tr><th>Code<th>Rate<tr><td>USD<td>${cell}</table>` } }).then(
    ({ outputs }) => outputs.value,
    ({ code }) => code,
  )

it.each([
  '1.62<sup>9</sup>',
  '1.62 <sup>9</sup>',
  '<b>1.62</b><sup><i>9</i></sup> €',
  '1.62<sup>9/10</sup>',
  '<a href="#a">1.62<sup>9</sup></a>',
])('refuses the raised digits of %s unless they were confirmed, whereas version 5 leaves them out', async (cell) => {
  expect(await readCell(csv, cell)).toBe('source_changed')
  expect(await readCell(csv, cell.replace(' €', ''), { digitsIn: ['(raised)'] })).toBe('1.62')
  expect(await readCell(fifth, cell.replace(' €', ''))).toBe('1.62')
})

it.each([
  '<sup>*</sup>',
  '<sup>a</sup>',
  '<sup>[1]</sup>',
  '<sup><a href="#fn1">1</a></sup>',
  '<a href="#fn1"><sup>1</sup></a>',
  '<sup class="footnote">1</sup>',
])('leaves out %s, which can only be a footnote mark', async (mark) => {
  expect(await readCell(csv, `1.62${mark}`)).toBe('1.62')
})

it('version 5 warns of raised digits only if it reads a web page', () => {
  expect([pageConfig(), { confirmed: { value } }].map((config) => fifth?.replaced?.differs(config, config))).toEqual([
    expect.stringContaining('raised digit'),
    undefined,
  ])
})
