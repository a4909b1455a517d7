import fc from 'fast-check'
import { expect, it } from 'vitest'
import { describeHours, describeIdle } from './describe'
import { EQUITIES, FX, METALS, TOKYO } from './markets.fixture'
import { parseOpeningHours } from './parse'
import { ALWAYS_OPEN, isOpenAt, lastOpening, nextOpening, nextOpenRun, openTimeBetween } from './schedule'

const HOUR = 3_600_000
const at = (time) => Date.parse(`${time}Z`)

it.each([
  ['a weekend', EQUITIES, '2026-11-20T21:00', '2026-11-23T14:30'],
  ['the end of summer time', EQUITIES, '2026-10-30T20:00', '2026-11-02T14:30'],
  ['the start of summer time', FX, '2027-03-12T22:00', '2027-03-14T21:00'],
  ['a holiday', EQUITIES, '2026-11-25T21:00', '2026-11-27T14:30'],
  ['a half day', EQUITIES, '2026-11-27T18:00', '2026-11-30T14:30'],
  ['a daily break', METALS, '2026-11-23T22:00', '2026-11-23T23:00'],
  ['a longer break on a holiday', METALS, '2026-11-26T19:30', '2026-11-26T23:00'],
  ['lunch', TOKYO, '2026-11-24T02:30', '2026-11-24T03:30'],
])('closes and opens around %s', (_, text, closes, opens) => {
  const hours = parseOpeningHours(text)
  expect(isOpenAt(hours, at(closes) - 1)).toBe(true)
  expect(nextOpening(hours, at(closes))).toBe(at(opens))
  expect(lastOpening(hours, at(opens) + HOUR, 0)).toBe(at(opens))
  expect(openTimeBetween(hours, at(closes) - HOUR, at(opens) + HOUR)).toBe(2 * HOUR)
})

it('continues a session over midnight', () => {
  expect(lastOpening(parseOpeningHours(FX), at('2026-11-20T12:00'), 0)).toBe(at('2026-11-15T22:00'))
})

it('applies a holiday with a year in that year only', () => {
  const hours = parseOpeningHours('UTC;O,O,O,O,O,O,O;20270326/C,0501/C,20280501/O')
  const days = ['2027-03-26', '2028-03-26', '2027-05-01', '2028-05-01']
  expect(days.map((day) => isOpenAt(hours, at(`${day}T12:00`)))).toEqual([false, true, false, true])
})

it('counts the time in which the local clock shows an open hour, also while clocks change', () => {
  const changes = fc.constantFrom(
    ['America/New_York', '2024-03-09'],
    ['America/New_York', '2024-11-02'],
    ['Australia/Lord_Howe', '2024-04-06'],
    ['America/Santiago', '2024-09-07'],
    ['America/Santiago', '2024-04-06'],
  )
  const times = fc.subarray(['0000', '0030', '0100', '0130', '0200', '0230', '0300', '2330', '2400'], { minLength: 2, maxLength: 2 })
  fc.assert(
    fc.property(changes, times, ([timeZone, day], [from, until]) => {
      const clock = new Intl.DateTimeFormat('en-GB', { timeZone, timeStyle: 'short' })
      const startMs = at(`${day}T00:00`)
      const shown = Array.from({ length: 96 }, (_, half) => clock.format(startMs + (half * HOUR) / 2).replace(':', ''))
      const hours = parseOpeningHours(`${timeZone};${Array(7).fill(`${from}-${until}`)}`)
      expect(openTimeBetween(hours, startMs, startMs + 48 * HOUR)).toBe(
        (shown.filter((time) => from <= time && time < until).length * HOUR) / 2,
      )
    }),
  )
})

it.each([
  ['Mon-Fri 9-5', 'semicolons'],
  ['New York;O,O,O,O,O,C,C', 'not a time zone'],
  ['EST;O,O,O,O,O,C,C', 'ambiguous'],
  ['UTC;O,O,O,O,O', 'but has 5'],
  ['UTC;O,9:30-16:00,O,O,O,C,C', 'of Tue are invalid'],
  ['UTC;O,O,0900-2401,O,O,C,C', 'of Wed are invalid'],
  ['UTC;1800-0500,O,O,O,O,C,C', 'To pass midnight'],
  [`${FX}2512/C`, 'does not exist'],
  [`${FX}20270229/C`, 'does not exist'],
  [`${FX}1225`, 'not a holiday'],
  [`${FX}1225/C,1225/O`, 'twice'],
])('refuses %s', (text, message) => {
  expect(() => parseOpeningHours(text)).toThrow(message)
})

it('reads hours back in words', () => {
  expect(describeHours(parseOpeningHours(`${FX}1225/C,20271126/0000-1300&1800-2400`))).toBe(
    'Mon–Thu all day; Fri 00:00–17:00; Sat closed; Sun 17:00–24:00 (America/New_York). Holidays: every 25 Dec closed; 26 Nov 2027 00:00–13:00 and 18:00–24:00.',
  )
})

it.each([
  ['at the opening itself', 9, '2026-11-23T09:00Z'],
  ['on the first day that is open at its time', 15, '2026-11-24T15:00Z'],
  ['never if it is always outside the hours', 20, undefined],
])('after a weekend, a daily run is next %s', (_, hour, expected) => {
  const hours = parseOpeningHours('UTC;0900-1200,0900-1700,C,C,C,C,C;')
  const nextDue = (afterMs: number) => (Math.floor((afterMs / 3_600_000 - hour) / 24) * 24 + 24 + hour) * 3_600_000
  expect(nextOpenRun(hours, nextDue, Date.parse('2026-11-21T12:00Z'))).toBe(expected && Date.parse(expected))
})

it.each([
  [{ hasCondition: true, announcedWaitMs: 1 }, /condition\.$/],
  [{ warmUpMs: 1 }, /sources opened\.$/],
  [{ warmUpMs: 0, announcedWaitMs: 1 }, /^Waiting for the day/],
  [{ warmUpMs: 1, announcedWaitMs: 1 }, /opened, or for the day/],
])('says what open sources with %j wait for', (given, expected) =>
  expect(describeIdle({ schedule: ALWAYS_OPEN, ...given }, 0)).toMatch(expected),
)
