// Time without an engine is no evidence about a chain. After downtime or a restore, the stored records are as old as the clock says, and
// the RPC nodes may be starting or catching up too. So the wait for a report’s result counts only while an engine is asking for it.

import { DAY_MS } from '../../../bricks/kit/time/day'
import type { RuntimeDeps } from '../deps'

const MAX_RESULT_WAIT_MS = DAY_MS
/**
 * An engine polls for runs every few seconds. A longer pause than this means that its machine or its database was down, or that its clock
 * has jumped.
 */
const MAX_PAUSE_MS = 3_600_000

type Deps = Pick<RuntimeDeps, 'clock'>

/** Each engine’s current period of uninterrupted work, in Unix ms. */
const series = new WeakMap<Deps, { firstMs: number; lastMs: number }>()

/**
 * Records that this engine is taking due runs, and returns since when it has done so without a pause. The checks alone would not show
 * that, because other engines may take all of a run’s checks for hours.
 */
export function recordEngineWork(deps: Deps): number {
  const nowMs = deps.clock.nowMs()
  const known = series.get(deps)
  const isUnbroken = known !== undefined && Math.abs(nowMs - known.lastMs) <= MAX_PAUSE_MS
  const firstMs = isUnbroken ? known.firstMs : nowMs
  series.set(deps, { firstMs, lastMs: nowMs })
  return firstMs
}

/**
 * Records a check that has left a report undecided, and returns whether to stop waiting for its result. That is so once this engine has
 * kept working for a day since the report expired. A restart or a pause begins that day again.
 */
export function recordUndecidedCheck(deps: Deps, expiryMs: number): { isWaitOver: boolean } {
  const sinceMs = Math.max(expiryMs, recordEngineWork(deps))
  return { isWaitOver: deps.clock.nowMs() > sinceMs + MAX_RESULT_WAIT_MS }
}
