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

test('a newer reader keeps the time that only it can read, and edited settings are not replaced', async () => {
  const { settings } = await confirmSource({ response: embedded }, { value: '$.price' }, { nowMs })
  expect(await read('jsonSelect.v6', settings, embedded)).toMatchObject({ time: expect.stringContaining('2026-12-16T14:00') })
  settings.confirmed.value.unit = 'EUR'
  expect(bricks.jsonSelect.v5(settings).settings).toEqual(settings)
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
  [forecast, '$[1].price', 'jsonSelect.v5'],
  [embedded, '$.meta.bid', 'jsonSelect.v5'],
  [embedded, '$.price', 'csv.v4'],
])('a reader that cannot read the value is refused (%#)', async (response, value, reader) => {
  expect(await confirmSource({ response }, { value }, { nowMs, reader })).toMatchObject({ ok: false, reason: { code: 'bad_confirmation' } })
})
