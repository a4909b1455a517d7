import { expect, test, vi } from 'vitest'
import { offsetAt } from '../../time/zone-offset'
import { withStepWarnings } from '../step-warnings'
import { findZone } from '.'
import { parseDate } from './parse-date'

test.each([
  ['America/Asuncion', '2027-07-15', -3],
  ['America/Vancouver', '2027-01-15', -7],
  ['europe/BERLIN', '9999-07-01', 2],
  ['Australia/Sydney', '9999-01-01', 11],
  ['Asia/Calcutta', '2027-01-01', 5.5],
  ['America/Coyhaique', '2025-07-01', -3],
  ['Antarctica/DumontDUrville', '2027-01-01', 10],
  ['PST', '2026-07-01', -7],
  ['SystemV/EST5EDT', '2027-04-10', -5],
  ['SystemV/EST5EDT', '1974-02-01', -4],
  ['+02', '2027-01-01', 2],
  ['−0330', '2027-01-01', -3.5],
])('%s on %s is %d hours from UTC', (name, day, hours) => {
  expect(findZone(name)?.(Date.parse(day)).offsetMs).toBe(hours * 3_600_000)
})

test.each(['', 'constructor', '+24:00', 'GMT+2', 'Europe/Berlin ', 'Europe/\u212aiev'])('“%s” is no zone', (name) => {
  expect(findZone(name)).toBeUndefined()
})

test('a step warns once, and only of a time whose offset has changed', () => {
  const explain = vi.fn()
  const read = (months: number[]) =>
    withStepWarnings({ explain }, () => months.map((at) => offsetAt('America/Asuncion', Date.UTC(2027, at))))
  read([0])
  expect(explain).not.toHaveBeenCalled()
  read([5, 6])
  expect(explain.mock.calls).toEqual([[expect.stringContaining('2024b or older')]])
})

test.each([
  ['2026-12-31T10:00:00.5', '2026-12-31T10:00:00.500Z'],
  ['Thu Dec 31 10:00:00 2026', '2026-12-31T10:00Z'],
  ['Thu, 31 Dec 2026 10:00:00 +0100', '2026-12-31T09:00Z'],
  ['2026-02-30T00:00-0530', '2026-03-02T05:30Z'],
])('the date %s does not depend on the machine’s zone', (text, iso) => {
  vi.stubEnv('TZ', 'Asia/Tokyo')
  expect(parseDate(text)).toBe(Date.parse(iso))
})
