import { expect, it } from 'vitest'
import { EQUITIES, FX, marketSource, TOKYO } from '../kit/hours/markets.fixture'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const HOUR = 3_600_000
/** A day and a time of November 2026 in UTC. The 20th is a Friday, and New York trades from 14:30 to 21:00. */
const at = (time) => Date.parse(`2026-11-${time}Z`)
const PLAIN_DATE = { time: { paths: ['$.time'], format: 'date', example: '2026-01-30' } }

it.each([
  ['a weekend', {}, '20T20:59', '21T15:00', 'closed'],
  ['the first new value', {}, '23T14:30', '23T14:31', '7'],
  ['Friday’s value with a generous max age', { maxAgeMs: 120 * HOUR }, '20T20:59', '23T20:00', 'waiting'],
  ['Friday’s value without a max age', { maxAgeMs: undefined }, '20T20:59', '23T20:00', 'waiting'],
  ['Friday’s value for the whole max age', {}, '20T20:45', '23T14:50', 'waiting'],
  ['Friday’s value after that', {}, '20T20:59', '23T14:51', 'stale_value'],
  ['a closing price that is dated after the close', {}, '20T21:01', '23T14:31', 'waiting'],
  ['a value that was stale before the close', {}, '20T16:00', '23T14:31', 'stale_value'],
  ['a max age that is longer than a session', { maxAgeMs: 7 * HOUR }, '20T20:59', '24T15:01', 'stale_value'],
  ['a delayed quote', {}, '23T14:30', '23T14:45', '7'],
  ['a source that stops while open', {}, '23T15:00', '23T15:21', 'stale_value'],
  ['a time in the future', {}, '24T15:00', '23T15:00', 'timestamp_in_future'],
  ['the morning’s value after lunch', { openingHours: TOKYO }, '24T02:29', '24T03:35', 'waiting'],
  ['today’s date after lunch', { openingHours: TOKYO }, '24', '24T03:35', '7'],
  ['Friday’s date', {}, '20', '23T14:31', 'waiting'],
  ['a date that has ended only in UTC', { openingHours: FX }, '23', '24T03:00', '7'],
])('judges %s', async (_, guards, dated, now, expected) => {
  const isDate = dated.length === 2
  const { http, asked } = fakeHttp(() => ({ body: JSON.stringify({ price: '7', time: isDate ? `2026-11-${dated}` : at(dated) }) }))
  const sources = [marketSource('a', { openingHours: EQUITIES, ...guards }, isDate ? PLAIN_DATE : {})]
  const notes = []
  const result = await runBrick(brick, { config: { sources }, http, nowMs: at(now), note: (_, text) => notes.push(text) }).catch(() => ({}))
  expect(notes).toEqual([expected])
  expect(result.outputs?.value).toBe(expected === '7' ? '7' : undefined)
  expect(asked).toHaveLength(expected === 'closed' ? 0 : 1)
})

it('goes on without a closed source, and fails if a failure takes it below the minimum', async () => {
  const nowMs = at('21T15:00')
  const config = { sources: [marketSource('a', { openingHours: EQUITIES }), marketSource('b', {}), marketSource('c', {})] }
  const reply = { body: JSON.stringify({ price: '7', time: nowMs }) }
  const run = (last) => runBrick(brick, { config, nowMs, http: fakeHttp(({ url }) => (url.includes('//c.') ? last : reply)).http })
  expect((await run(reply)).outputs).toEqual({ value: '7' })
  await expect(run({ status: 500 })).rejects.toMatchObject({ code: 'too_few_sources' })
})

it.each([
  [[`${FX}0101/C,20270326/C`, TOKYO], []],
  [[EQUITIES], ['holiday_without_year']],
  [[TOKYO, 'Europe/London;0800-1630,C,C,C,C,C,C'], ['never_open']],
  [['UTC;C,C,C,C,C,C,C;20310704/O'], []],
  [['weekdays'], ['bad_opening_hours']],
])('checks the hours %j', (all, codes) => {
  const config = brick.config.parse({ sources: all.map((openingHours, at) => marketSource(`s${at}`, { openingHours })) })
  expect(brick.check({ config, inputs: {} }).map(({ code }) => code)).toEqual(codes)
})

it('warns of hours without a time', () => {
  const source = marketSource('a', { openingHours: FX, maxAgeMs: undefined })
  const config = brick.config.parse({ sources: [{ ...source, confirmed: { value: source.confirmed.value } }] })
  expect(brick.check({ config, inputs: {} })).toMatchObject([{ code: 'hours_without_time', severity: 'warning' }])
})
