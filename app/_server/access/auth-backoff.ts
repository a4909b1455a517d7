import { setTimeout as sleep } from 'node:timers/promises'

const MIN_DELAY_MS = 250
const MAX_DELAY_MS = 4_000
const RESET_AFTER_MS = 60_000

/** The backoff for wrong tokens: the delay doubles with each one, and resets after a minute without any. */
export function createAuthBackoff(): (nowMs: number) => number {
  let last = { atMs: Number.NEGATIVE_INFINITY, waitMs: 0 }
  return (nowMs) => {
    last = { atMs: nowMs, waitMs: nowMs - last.atMs > RESET_AFTER_MS ? MIN_DELAY_MS : Math.min(last.waitMs * 2, MAX_DELAY_MS) }
    return last.waitMs
  }
}

const nextDelayMs = createAuthBackoff()

/** Delays the response to a wrong token. All senders share one backoff, because each can claim any address. Valid tokens never wait. */
export const delayWithBackoff = (): Promise<void> => sleep(nextDelayMs(performance.now()))
