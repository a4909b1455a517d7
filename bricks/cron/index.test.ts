import { describe, expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import cron from '.'
import { nextDue } from './schedule'
import { describeSchedule } from './words'

const at = (text: string) => Date.parse(text)
const next = (expression: string, after: string, timeZone = 'UTC') => {
  const due = cron.trigger?.next({ expression, timeZone }, at(after))
  return due === null || due === undefined ? due : new Date(due).toISOString()
}
const check = (config: { expression: string; timeZone: string }) => cron.check?.({ config, inputs: {} }) ?? []

describe('the next due time', () => {
  it.each([
    ['* * * * *', '2026-11-22T14:32:00.214Z', '2026-11-22T14:33:00.000Z'],
    ['*/5 * * * *', '2026-11-22T14:55:00.000Z', '2026-11-22T15:00:00.000Z'],
    ['0 9 * * 1-5', '2026-11-21T00:00:00.000Z', '2026-11-23T09:00:00.000Z'],
    ['0 0 29 2 *', '2026-11-21T00:00:00.000Z', '2028-02-29T00:00:00.000Z'],
  ])('of %s after %s is %s', (expression, after, due) => {
    expect(next(expression, after)).toBe(due)
  })
  it('is strictly later, so that a run never follows itself', () => {
    expect(next('* * * * *', '2026-11-22T14:33:00.000Z')).toBe('2026-11-22T14:34:00.000Z')
  })
  it('follows the time zone through a change of clocks', () => {
    expect(next('0 12 * * *', '2026-10-24T12:00:00.000Z', 'Europe/Zurich')).toBe('2026-10-25T11:00:00.000Z')
  })
  it.each(['7 */3 * * *', '0 2 * 3,10,11 0', '30 1 L * *', '15 10 1-7 * 1'])('of %s is the same by either name of UTC', (expression) => {
    for (let after = '2026-03-28T20:00:00.000Z', run = 0; run < 20; run++) {
      const due = next(expression, after)
      expect(due).toBe(next(expression, after, 'Etc/UTC'))
      after = due ?? after
    }
  })
  it('is null when there is none', () => {
    expect(next('0 0 30 2 *', '2026-11-22T00:00:00.000Z')).toBeNull()
  })
})

describe('settings', () => {
  it.each(['* * * *', 'soon', '61 * * * *', '* * * * * * *'])('refuses the schedule %s', (expression) => {
    expect(check({ expression, timeZone: 'UTC' })).toMatchObject([{ code: 'bad_cron', path: 'expression' }])
  })
  it('refuses a time zone that does not exist', () => {
    expect(check({ expression: '* * * * *', timeZone: 'Mars/Olympus' })).toMatchObject([{ code: 'bad_time_zone', path: 'timeZone' }])
  })
  it.each([
    ['0 0 30 2 *', '0 0 L 2 *'],
    ['0 9 31 4,6 *', '0 9 L 4,6 *'],
    ['0 0 9 31 FEB *', '0 0 9 L FEB *'],
  ])('warn that %s never comes due, and offer the last day', (expression, value) => {
    expect(check({ expression, timeZone: 'UTC' })).toMatchObject([
      { code: 'never_due', severity: 'warning', fix: { path: 'expression', value } },
    ])
    expect(next(value, '2026-11-22T00:00:00.000Z')).not.toBeNull()
  })
  it.each(['0 0 29 2 *', '0 30 9 * * *', '@daily'])('say nothing against %s', (expression) => {
    expect(check({ expression, timeZone: 'UTC' })).toEqual([])
  })
  it('warns of a schedule in seconds, and offers a minute', () => {
    expect(check({ expression: '*/10 * * * * *', timeZone: 'UTC' })).toMatchObject([
      { code: 'too_often', severity: 'warning', fix: { value: '* * * * *' } },
    ])
    expect(check({ expression: '*/10 0 9 * * *', timeZone: 'UTC' })).toMatchObject([{ fix: { value: '0 9 * * *' } }])
  })
})

it('passes on the time that was due', async () => {
  const { outputs } = await runBrick(cron, { trigger: cron.trigger?.input(1000) ?? null })
  expect(outputs).toEqual({ run: true, scheduled: 1000 })
})
it('refuses another trigger’s input', async () => {
  await expect(runBrick(cron, { trigger: { pressedAtMs: 1 } })).rejects.toMatchObject({ code: 'bad_trigger' })
})

it.each([
  ['* * * * *', 'every minute'],
  ['*/15 * * * *', 'every 15 minutes'],
  ['0 * * * *', 'every hour'],
  ['20 * * * *', 'every hour at minute 20'],
  ['5 9 * * *', 'every day at 09:05'],
  ['0 9 * * 1', 'at 0 9 * * 1'],
])('says %s as “%s”', (expression, words) => {
  expect(describeSchedule(expression)).toBe(words)
})

it.each([
  ['* * * * *', 'Every minute'],
  ['5 9 * * *', 'Every day at 09:05 · Europe/Berlin'],
  ['0 9 * * 1', 'At 0 9 * * 1 · Europe/Berlin'],
])('stands under its title with %s as “%s”: the zone only where it matters', (expression, words) => {
  expect(cron.editor?.subtitle?.({ expression, timeZone: 'Europe/Berlin' })).toBe(words)
})

it.each([
  ['*/30 * * * *', 'Australia/Melbourne', '2024-04-06T15:30', ['2024-04-06T16:00', '2024-04-06T16:30', '2024-04-06T17:00']],
  ['0 * * * * *', 'Europe/London', '2025-10-26T00:59', ['2025-10-26T01:00', '2025-10-26T01:01']],
  ['30 1 * * *', 'America/New_York', '2021-11-07T00:00', ['2021-11-07T05:30', '2021-11-08T06:30']],
  ['30 2 * * *', 'America/New_York', '2021-03-14T00:00', ['2021-03-14T07:00', '2021-03-15T06:30']],
])('loses and doubles no time of “%s” when clocks change in %s', (expression, timeZone, from, times) => {
  let after = `${from}:00.000Z`
  for (const due of times.map((time) => `${time}:00.000Z`)) {
    expect(next(expression, after, timeZone)).toBe(due)
    // As a worker checks it.
    expect(next(expression, new Date(Date.parse(due) - 1).toISOString(), timeZone)).toBe(due)
    after = due
  }
})

it.each(['*', '*/1', '*/2', '*/3', '*/5', '*/10', '*/15', '*/30'])('the fast path for minute %s gives the parser’s due times', (minute) => {
  const next = (expression: string, afterMs: number) => nextDue({ expression, timeZone: 'UTC' }, afterMs)
  const midnightMs = Date.UTC(2026, 11, 31, 24)
  for (const offsetMs of [-1_800_001, -60_000, -1_000, -1, 0, 1, 999, 59_999, 60_000, 421_337])
    expect(next(`${minute} * * * *`, midnightMs + offsetMs)).toBe(next(`0 ${minute} * * * *`, midnightMs + offsetMs))
})
