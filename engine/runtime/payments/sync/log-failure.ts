import { Fault } from '../../../../bricks/kit'
import { createLruCachePerDeps } from '../../async/lru-cache'
import type { RuntimeDeps } from '../../deps'

const LOG_INTERVAL_MS = 3_600_000
const loggedAt = createLruCachePerDeps<number>(1_000)

/** Logs the failure of a chain or a deployment at most once an hour, because every pass may repeat it. */
export function logFailure(deps: RuntimeDeps, subject: string, error: unknown): void {
  const nowMs = deps.clock.nowMs()
  if (nowMs < (loggedAt(deps).get(subject) ?? 0) + LOG_INTERVAL_MS) return
  loggedAt(deps).set(subject, nowMs)
  deps.log(`Searching for payments (${subject}): ${Fault.from(error).message}`)
}
