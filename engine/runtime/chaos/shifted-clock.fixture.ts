import { readFileSync } from 'node:fs'

/**
 * Shifts this thread’s `Date.now` by the milliseconds in the file that `PHAT_TEST_CLOCK` names. Every process and thread polls the same
 * file, which simulates setting the machine’s clock.
 */
export function shiftClock(): void {
  const file = process.env.PHAT_TEST_CLOCK
  if (!file) return
  const real = Date.now
  let aheadMs = 0
  Date.now = () => real() + aheadMs
  const look = () => {
    aheadMs = Number(readFileSync(file, 'utf8')) || 0
  }
  look()
  setInterval(look, 100).unref()
}
