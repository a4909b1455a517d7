import { Cron } from 'croner'
import { expect, test } from 'vitest'
import { findScheduleFault, nextDue } from './schedule'

// Every host has the same rules for these past changes.
test.each([
  ['Europe/Berlin', '2023-03-26T01:00Z', '2023-03-26T02:15'],
  ['Europe/Berlin', '2023-10-29T01:00Z', '2023-10-29T02:15'],
  ['Australia/Lord_Howe', '2023-04-01T15:00Z', '2023-04-02T01:45'],
  ['America/Nuuk', '2024-03-31T01:00Z', '2024-03-30T23:15'],
])('around the change of %s at %s, schedules are due when croner says', (timeZone, change, wall) => {
  const [hour, minute] = wall.slice(11).split(':')
  for (const expression of ['*/20 * * * *', `${minute} ${hour} * * *`, `0,45 ${hour} * * *`, '0 0 29 2 *']) {
    const cron = new Cron(expression, { timezone: timeZone, paused: true })
    for (const afterMs of [-7_200_000, -600_000, -1, 0, 600_000, 3_600_000].map((ms) => Date.parse(change) + ms))
      expect(nextDue({ expression, timeZone }, afterMs), `${expression} after ${afterMs}`).toBe(cron.nextRun(new Date(afterMs))?.getTime())
  }
})

test.each([
  ['0 9 * * *', '+02:00', '2027-07-15T07:00Z'],
  ['0 12 * * *', 'America/Asuncion', '2027-07-15T15:00Z'],
  ['2027-10-31T02:30:00', 'Europe/Berlin', '2027-10-31T00:30Z'],
  ['2028-03-26T02:30:00', 'Europe/Berlin', '2028-03-26T01:30Z'],
  ['2027-10-31T02:30:00Z', 'Europe/Berlin', '2027-10-31T02:30Z'],
])('“%s” in %s is due at %s on every host', (expression, timeZone, due) => {
  expect(findScheduleFault({ expression, timeZone })).toBeUndefined()
  expect(nextDue({ expression, timeZone }, Date.UTC(2027, 6, 15))).toBe(Date.parse(due))
})
