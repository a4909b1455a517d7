import { expect, it } from 'vitest'
import { readTimestamp } from '../time/timestamp'
import { announcedWaitOf, isAnnounced } from './announced'

const HOUR_MS = 3_600_000
const sourceOf = (hours: number, time = {}, rows = undefined) => ({
  confirmed: { time: { paths: ['$.date'], format: 'date', example: '2026-01-30', ...time }, rows },
  guards: { maxAgeMs: hours * HOUR_MS },
})

it.each([
  ['a daily value waits for up to its max age', sourceOf(15), 15],
  ['a live value never waits', sourceOf(14), 0],
  ['no value waits for more than a week', sourceOf(720), 168],
  ['a period never waits', sourceOf(48, { format: 'period' }), 0],
  ['the row that is valid now never waits', sourceOf(48, {}, { take: 'current' }), 0],
  ['a midnight is a date if the max age is over a day', sourceOf(25, { example: '2026-01-30T00:00:00Z' }), 25],
  ['it is a time otherwise', sourceOf(24, { example: '2026-01-30T00:00:00Z' }), 0],
])('%s', (_, source, hours) => expect(announcedWaitOf(source)).toBe(hours * HOUR_MS))

it.each([
  [undefined, undefined, true],
  [undefined, 'Asia/Tokyo', false],
  ['UTC', 'Asia/Tokyo', true],
])('Monday is still ahead late on Sunday with the source’s zone %s and hours in %s: %s', (timeZone, ofHours, expected) => {
  const hours = ofHours && { timeZone: ofHours }
  expect(isAnnounced(readTimestamp('2026-11-23'), sourceOf(48, { timeZone }), Date.parse('2026-11-22T20:00Z'), hours)).toBe(expected)
})
