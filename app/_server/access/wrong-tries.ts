import { setTimeout as sleep } from 'node:timers/promises'

const FIRST_MS = 250
const LONGEST_MS = 4_000
const FORGIVEN_MS = 60_000

/** How long the answer to each wrong try waits: twice as long as the one before, until a minute passes without any. */
export function wrongTries(): (nowMs: number) => number {
  let last = { atMs: Number.NEGATIVE_INFINITY, waitMs: 0 }
  return (nowMs) => {
    last = { atMs: nowMs, waitMs: nowMs - last.atMs > FORGIVEN_MS ? FIRST_MS : Math.min(last.waitMs * 2, LONGEST_MS) }
    return last.waitMs
  }
}

const next = wrongTries()

/** Holds back the answer to a wrong token. All senders count together, since each may claim any address; right tokens never wait. */
export const slowDown = (): Promise<void> => sleep(next(performance.now()))

/** Holds back an answer for the shortest of those times, where it is mostly people who meet it. */
export const pause = (): Promise<void> => sleep(FIRST_MS)
