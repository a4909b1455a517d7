import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import { DAY_MS } from '../kit/time/day'
import brick from '.'

/** The 20th of November 2026 is a Friday. */
const at = (time) => Date.parse(`2026-11-${time}Z`)
const [FRIDAY, MONDAY] = [
  { date: '2026-11-20', rate: '5' },
  { date: '2026-11-23', rate: '6' },
]
const dated = (prefix, time = {}) => ({
  value: { path: `${prefix}.rate`, as: 'decimal' },
  time: { paths: [`${prefix}.date`], format: 'date', example: '2026-01-30', ...time },
})
const rowsOf = (take, time) => ({ ...dated('$[*]', time), rows: { take } })
const configOf = (confirmed) => ({
  sources: [{ name: 'Bank', request: { url: 'https://bank.example/rate' }, confirmed, guards: { maxAgeMs: 5 * DAY_MS } }],
})

async function read(version, confirmed, body, now) {
  const notes = []
  const { http } = fakeHttp(() => ({ body: JSON.stringify(body) }))
  await runBrick(version, { config: configOf(confirmed), http, nowMs: at(now), note: (_, text) => notes.push(text) }).catch(() => {})
  return notes.join()
}

it.each([
  ['waits on Friday', dated('$'), MONDAY, '20T16:00', 'waiting'],
  ['waits on Sunday evening', dated('$'), MONDAY, '22T23:59', 'waiting'],
  ['applies on Monday', dated('$'), MONDAY, '23T00:00', '6'],
  ['applies on Monday in Tokyo', dated('$', { timeZone: 'Asia/Tokyo' }), MONDAY, '22T15:00', '6'],
  ['waits on Sunday in New York', dated('$', { timeZone: 'America/New_York' }), MONDAY, '23T04:59', 'waiting'],
  [
    'waits as a midnight',
    dated('$', { example: '2026-01-30T00:00:00+03:00' }),
    { ...MONDAY, date: '2026-11-23T00:00:00+03:00' },
    '22T20:59',
    'waiting',
  ],
  [
    'waits as a Unix time',
    { ...dated('$'), time: { paths: ['$.date'], format: 'ms' } },
    { ...MONDAY, date: at('23T00:00') },
    '20T16:00',
    'waiting',
  ],
  ['is used at once on request', dated('$', { announced: 'use' }), MONDAY, '20T16:00', '6'],
  ['is the newest row on request', rowsOf('newest', { announced: 'use' }), [FRIDAY, MONDAY], '20T16:00', '6'],
  ['gives way to Friday’s row', rowsOf('newest'), [FRIDAY, MONDAY], '21T12:00', '5'],
  ['gives way to the next row', rowsOf('first'), [MONDAY, FRIDAY], '21T12:00', '5'],
  ['gives way to Friday’s entry', dated('$[?newest(@.date)]'), [FRIDAY, MONDAY], '21T12:00', '5'],
  ['waits as the only row', rowsOf('newest'), [MONDAY], '21T12:00', 'waiting'],
])('Monday’s rate %s', async (_, confirmed, body, now, expected) => {
  expect(await read(brick, confirmed, body, now)).toBe(expected)
})

it('does not wait for a date that is further ahead than the max age', async () => {
  expect(await read(brick, dated('$'), { ...MONDAY, date: '2026-12-23' }, '20T16:00')).toBe('timestamp_in_future')
})

it('declares the wait, which corrects version 1', () => {
  const config = (version, time) => version.config.parse(configOf(dated('$', time)))
  expect(brick.source.availability(config(brick))).toMatchObject({ announcedWaitMs: 5 * DAY_MS })
  expect(brick.source.availability(config(brick, { example: '2026-01-30T09:15:00Z' }))).toBeUndefined()
  expect(migrateSettings(brick, 1, config(brick)).verdict).toBe('corrected')
})

it('tells consumers of the wait only if the source is known to publish ahead', () => {
  const gapOf = (time) => brick.source.availability(brick.config.parse(configOf(dated('$', time)))).announcedGapMs
  expect([gapOf({}), gapOf({ announced: 'wait' })]).toEqual([0, 5 * DAY_MS])
})
