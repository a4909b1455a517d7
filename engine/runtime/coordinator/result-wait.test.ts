import { expect, test } from 'vitest'
import { DAY_MS } from '../../../bricks/kit/time/day'
import { createManualClock } from '../testing/test-clock.fixture'
import { MAX_SLEEP_MS } from './effects/effect'
import { recordEngineWork, recordUndecidedCheck } from './result-wait'

const EXPIRY_MS = Date.parse('2027-03-12T01:00Z')
const HOUR_MS = DAY_MS / 24

/** Checks as rarely as a running engine may, for at most `forMs`. Returns after how many whole hours the wait is over, or null. */
function hoursUntilOver(engine, forMs = 3 * DAY_MS) {
  for (let passedMs = 0; passedMs < forMs; passedMs += MAX_SLEEP_MS) {
    if (recordUndecidedCheck(engine, EXPIRY_MS).isWaitOver) return Math.floor(passedMs / HOUR_MS)
    engine.clock.shiftWallClock(MAX_SLEEP_MS)
  }
  return null
}

test.each([
  ['two hours before the expiry', -2 * HOUR_MS, 26],
  ['just before a day has passed', DAY_MS - 1_000, 24],
  ['a month after the expiry', 30 * DAY_MS, 24],
])('an engine that starts %s asks for a whole day after it', (_, offsetMs, hours) => {
  expect(hoursUntilOver({ clock: createManualClock(EXPIRY_MS + offsetMs) })).toBe(hours)
})

test.each([
  ['a pause of half an hour counts as part of the day', HOUR_MS / 2, 3],
  ['a pause of two hours begins the day again', 2 * HOUR_MS, 24],
  ['a clock that jumps a year ahead begins the day again', 365 * DAY_MS, 24],
])('%s', (_, pauseMs, hours) => {
  const engine = { clock: createManualClock(EXPIRY_MS) }
  expect(hoursUntilOver(engine, 20 * HOUR_MS)).toBeNull()
  engine.clock.shiftWallClock(pauseMs)
  expect(hoursUntilOver(engine)).toBe(hours)
})

test('the day goes on while other engines take the checks', () => {
  const engine = { clock: createManualClock(EXPIRY_MS) }
  for (let passedMs = 0; passedMs < 20 * HOUR_MS; passedMs += HOUR_MS / 2) {
    recordEngineWork(engine)
    engine.clock.shiftWallClock(HOUR_MS / 2)
  }
  expect(hoursUntilOver(engine)).toBe(4)
})
