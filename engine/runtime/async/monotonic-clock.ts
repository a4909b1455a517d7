import type { Clock } from '../../world'

/** A clock for what is waited for: while it is used it never goes back, though the machine’s may be set back. */
export function monotonicClock({ nowMs }: Clock): () => number {
  const begunMs = nowMs()
  const from = performance.now()
  return () => Math.max(nowMs(), Math.floor(begunMs + performance.now() - from))
}
