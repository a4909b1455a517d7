import { expect, test } from 'vitest'
import { bricks, confirmSource, dryRun, workflow } from '../index'

const url = 'https://data.example.com/reserves'
const body = 'Wallet,Balance,Date\nHot,10,2026-11-20\nCold,5,2026-11-20\nTotal,15,2026-11-20\n'

test('the settings of a confirmed URL read its response in a workflow', async () => {
  const replies = { [url]: { body } }
  const source = await confirmSource({ url }, { value: 'Balance', take: 'all' }, { replies })
  expect(source).toMatchObject({ ok: true, format: 'csv', value: '15', rows: [{}, {}, { label: 'Total', role: 'total' }] })
  if (!source.ok) return
  const flow = workflow('Reserves')
  const api = flow.add('api', bricks.httpFetch.v4({ url, expect: 'text' }, { run: flow.add('trigger', bricks.manual.v1()).run }))
  flow.add('read', bricks.csv.v4(source.settings, { value: api.text }))
  expect((await dryRun(flow, { replies, committee: 1 })).steps.read?.outputs).toEqual({ value: ['10', '5'], time: '2026-11-20' })
})

test('an open question gives no settings, and its option answers it', async () => {
  const source = { response: '{"bid": 1.5, "ask": 1.6}' }
  const asked = await confirmSource(source)
  expect(asked).toMatchObject({ ok: false, questions: [{ choice: 'value' }] })
  expect(asked.settings).toBeUndefined()
  expect(await confirmSource(source, asked.ok ? {} : asked.questions[0]?.options[1]?.choices)).toMatchObject({ ok: true, value: '1.6' })
})

test('a failed request is a reason, and the network is off by default', async () => {
  const failed = await confirmSource({ url, retries: 0 }, {}, { replies: { [url]: { status: 403 } } })
  expect(failed).toMatchObject({ ok: false, reason: { message: expect.stringContaining('403') } })
  expect(await confirmSource({ url })).toMatchObject({ ok: false, reason: { code: 'not_recorded' } })
})

test('a misspelt choice is an error', async () => {
  // @ts-expect-error the type check refuses it too
  await expect(confirmSource({ response: '1' }, { colum: 'a' })).rejects.toThrow(RangeError)
})

test.each([
  [{ utc_offset_seconds: 3600, time: '2026-11-20T14:00' }, ['$.time', '$.utc_offset_seconds']],
  [{ time: '/Date(1795179600000)/' }, ['$.time']],
])('an earlier version of a reader takes the settings for %j', async (fields, time) => {
  const options = { replies: { [url]: { body: JSON.stringify({ ...fields, price: 1.5 }) } }, nowMs: Date.parse('2026-11-20T14:00Z') }
  const { settings } = await confirmSource({ url }, { value: '$.price', time }, options)
  const flow = workflow('Price')
  const api = flow.add('api', bricks.httpFetch.v4({ url }, { run: flow.add('trigger', bricks.manual.v1()).run }))
  flow.add('read', bricks.jsonSelect.v5(settings, { json: api.body }))
  expect((await dryRun(flow, { ...options, committee: 1 })).steps.read?.outputs).toMatchObject({ value: '1.5' })
})

test('a condition needs no further choice', async () => {
  const source = await confirmSource({ response: '{"price":0.62,"state":"open"}' }, { value: '$.price', when: { '$.state': 'resolved' } })
  expect(source).toMatchObject({ ok: true, value: null })
})
