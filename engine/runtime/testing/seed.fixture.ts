import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import type { Hex } from 'viem'

/** The date is an input of the committee draw, so it is the same in every run. */
const DAY_S = Date.UTC(2026, 11, 31) / 1_000
const HOUR_S = 3_600

const counts = new Map<string, number>()

/** Returns 32 bytes that depend only on the seed, the test file, `purpose`, and how often the file has asked for that purpose. */
export function seededKey(purpose: string): Hex {
  const scope = JSON.stringify([process.env.PHAT_TEST_SEED ?? '1', process.env.PHAT_TEST_FILE, purpose])
  const count = counts.get(scope) ?? 0
  counts.set(scope, count + 1)
  return `0x${createHash('sha256').update(`${scope}${count}`).digest('hex')}`
}

const seededInteger = (purpose: string, limit: number): number => Number(BigInt(seededKey(purpose)) % BigInt(limit))

/** Restarts the seeded values for a test file, and sets the clock to a time between 02:00 and 12:00 UTC, far from a change of epoch. */
export function seedTestFile(file: string, { hasRealClock = false } = {}): void {
  process.env.PHAT_TEST_FILE = file
  counts.clear()
  const { setClock } = createRequire(import.meta.url)('../../../scripts/test-clock.cjs')
  setClock(hasRealClock ? undefined : DAY_S + 2 * HOUR_S + seededInteger('time of day', 10 * HOUR_S))
}

/** Returns the time at which the test file’s clock started, in Unix seconds. With the machine’s clock, it returns the current time. */
export const clockStartS = (): number => Number(process.env.PHAT_TEST_CLOCK_START_S) || Math.floor(Date.now() / 1_000)
