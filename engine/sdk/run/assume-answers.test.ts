import { expect, test } from 'vitest'
import { bricks, confirmSource, dryRun, workflow } from '../index'

const url = 'https://example.com/data'
const nowMs = Date.parse('2026-12-16T14:10Z')
const hour = (offset: number) => Date.parse('2026-12-16T14:00Z') + offset * 3_600_000
const embedded = JSON.stringify({ price: '5.5', meta: '{"time":"2026-12-16T14:00:00Z","bid":"5.4"}' })
const candles = JSON.stringify([-3, -2, -1, 0].map((at) => ({ openTime: hour(at), close: `${19.5 + at}`, closeTime: hour(at + 1) - 1 })))
const forecast = JSON.stringify([-1, 0, 1, 2, 3].map((at) => ({ start: new Date(hour(at)).toISOString(), price: `${80 + at}` })))
const months = 'Region,2026-09,2026-10,2026-11\nNorth,102.2,103.3,104.4\nSouth,92.2,93.3,94.4\n'
const titled = 'Last updated: 2026-12-15\nMetal,Price\nGold,2650.5\nSilver,31.5\n'

async function read(reader: string, settings: object, body: string) {
  const [name, version] = reader.split('.')
  const flow = workflow('Feed')
  const { run } = flow.add('trigger', bricks.manual.v1())
  const api = flow.add('api', bricks.httpFetch.v5({ url, expect: name === 'csv' ? 'text' : 'json' }, { run }))
  flow.add('read', bricks[name][version](settings, name === 'csv' ? { value: api.text } : { json: api.body }))
  return (await dryRun(flow, { nowMs, committee: 1, replies: { [url]: { body } } })).steps.read?.outputs
}

test.each([
  ['JSON inside a text', embedded, { value: '$.price' }, '5.5'],
  ['the open candle', candles, { value: '$[3].close' }, '19.5'],
  ['a column of candles', candles, { value: '$[*].close' }, '19.5'],
  ['a named month', months, { value: '2026-11', take: 'one', where: { Region: 'North' } }, '104.4'],
  ['a date in a title', titled, { value: 'Price', where: { Metal: 'Gold' } }, '2650.5'],
])('each version of a reader reads %s, and stored settings fit the named one', async (_, response, choices, value) => {
  const unnamed = await confirmSource({ response }, choices, { nowMs })
  const readers = unnamed.format === 'csv' ? ['csv.v3', 'csv.v4'] : ['jsonSelect.v5', 'jsonSelect.v6']
  for (const reader of readers) expect(await read(reader, unnamed.settings, response), reader).toMatchObject({ value })
  const named = await confirmSource({ response }, choices, { nowMs, reader: readers[0] })
  expect(await read(readers[0], structuredClone(named.settings), response)).toMatchObject({ value })
})

test('the question about future rows is a doubt, unless a newer reader is named or a wrong row would be read', async () => {
  const future = expect.stringContaining('reach into the future')
  const asked = { ok: false, questions: [{ text: future }] }
  expect((await confirmSource({ response: candles }, { value: 'close' }, { nowMs })).doubts).toContainEqual(future)
  expect(await confirmSource({ response: candles }, { value: 'close' }, { nowMs, reader: 'jsonSelect.v6' })).toMatchObject(asked)
  for (const value of ['price', '$[0].price'])
    expect(await confirmSource({ response: forecast }, { value }, { nowMs })).toMatchObject(asked)
})

test.each([
  [months, '2026-11', 'jsonSelect.v7'],
  [embedded, '$.price', 'csv.v4'],
])('a reader that cannot read the value is refused (%#)', async (response, value, reader) => {
  expect(await confirmSource({ response }, { value }, { nowMs, reader })).toMatchObject({ ok: false, reason: { code: 'bad_confirmation' } })
})

const pageWith = (cell: string) =>
  `<!DOCTYPE html><html><body><table><tr><th>Item<th>Price<tr><td>Alpha<td>12.40<tr><td>Beta<td>${cell}</table></body></html>`
const BETA = { value: 'Price', where: { Item: 'Beta' } }
const tomorrow = '{"date":"2026-12-17","rate":"27.9"}'
const DATED = { value: '$.rate', time: ['$.date'] }

const settingsFor = (reader: string, { format, settings, guards }) =>
  reader.startsWith('sources') ? { name: 'Beta', sources: [{ name: 'Page', request: { url }, format, guards, ...settings }] } : settings

/** Returns the value that a reader gives, or the reason why it gives none. */
async function outcomeOf(reader: string, source, body: string) {
  const [name, version] = reader.split('.')
  const flow = workflow('Feed')
  const { run } = flow.add('trigger', bricks.manual.v1())
  const inputs = name === 'csv' ? { value: flow.add('api', bricks.httpFetch.v5({ url, expect: 'text' }, { run })).text } : { run }
  flow.add('read', bricks[name][version](settingsFor(reader, source), inputs))
  const { steps, diagnostics, status } = await dryRun(flow, { nowMs, committee: 1, replies: { [url]: { body } } })
  return steps.read?.outputs?.value ?? diagnostics.find(({ severity }) => severity === 'error')?.code ?? status
}

test.each([
  ['27.9', '27.9'],
  ['1.08<small>5</small>', '1.085'],
  ['27<span class="c">90</span>', '2790'],
  ['27.9<a href="#note-4">4</a>', '27.9'],
])('without a reader, Sources and CSV read the cell %s as it was confirmed, even with stored settings', async (cell, value) => {
  const source = await confirmSource({ response: pageWith(cell) }, BETA, { nowMs })
  expect(source.value).toBe(value)
  for (const reader of ['sources.v3', 'csv.v6'])
    for (const each of [source, structuredClone(source)]) expect(await outcomeOf(reader, each, pageWith(cell)), reader).toBe(value)
})

test('without a reader, a choice to wait is kept, and a doubt says which brick follows it', async () => {
  const { settings, doubts } = await confirmSource({ response: tomorrow }, { ...DATED, announced: 'wait' }, { nowMs })
  expect(settings.confirmed.time.announced).toBe('wait')
  expect(doubts).toContainEqual(expect.stringContaining('Only Sources waits'))
})
