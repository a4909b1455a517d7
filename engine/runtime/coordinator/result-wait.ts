// Time without an engine is no evidence about a chain. After downtime or a restore, the stored records are as old as the clock says, and
// the RPC nodes may be starting or catching up too. So the wait for a report’s result counts only while an engine is asking for it.

import { DAY_MS } from '../../../bricks/kit/time/day'
import type { RuntimeDeps } from '../deps'

const MAX_RESULT_WAIT_MS = DAY_MS
/**
 * An undecided report is checked every few minutes. A longer pause than this between an engine’s checks means that its machine or its
 * database was down, or that its clock has jumped.
 */
const MAX_PAUSE_MS = 3_600_000

type Deps = Pick<RuntimeDeps, 'clock'>

/** Each engine’s current series of checks, in Unix ms. Every undecided report is part of it, so one entry serves them all. */
const series = new WeakMap<Deps, { firstMs: number; lastMs: number }>()

/**
 * Records a check that has left a report undecided, and returns whether to stop waiting for its result. That is so once this engine has
 * kept checking for a day since the report expired. A restart or a pause begins that day again.
 */
export function recordUndecidedCheck(deps: Deps, expiryMs: number): { isWaitOver: boolean } {
  const nowMs = deps.clock.nowMs()
  const known = series.get(deps)
  const isUnbroken = known !== undefined && Math.abs(nowMs - known.lastMs) <= MAX_PAUSE_MS
  const firstMs = isUnbroken ? known.firstMs : nowMs
  series.set(deps, { firstMs, lastMs: nowMs })
  return { isWaitOver: nowMs > Math.max(expiryMs, firstMs) + MAX_RESULT_WAIT_MS }
}
