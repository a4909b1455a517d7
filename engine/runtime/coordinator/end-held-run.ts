import type { RunChange, RunRecord } from '../../interfaces'
import { triggerItem } from '../../protocol/record/lost-work'
import { RUN_KINDS } from '../../protocol/record/run-status'
import type { RunEnd } from '../../protocol/record/statuses'
import { triggerOf } from '../../protocol/schedule/due'
import { findBrick } from '../../workflow/compile/catalogue'
import { isHarmfulIfRepeated } from '../../workflow/compile/reach-of-changes'
import type { RuntimeDeps } from '../deps'
import { endRun } from '../runs/finish'
import { HELD_RUN } from '../runs/held-version'
import type { LoadedRun } from '../runs/load'

const NOT_REPEATED = 'This run is not repeated, so then have its work submitted again.'
const MAY_BE_SIGNED = 'Workers may have signed this run before the upgrade, so check its receivers before you submit its work again.'

/**
 * Decides how a run of a held deployment ends. `isOwedOnce` says that a check has started it for a move which no later run sees again, and
 * that it leads to a call or a request.
 */
export function judgeHeldVersionRun({ status, kind }: Pick<RunRecord, 'status' | 'kind'>, isOwedOnce: boolean, nowMs: number) {
  const ending = (end: RunEnd, advice: string, change: Partial<RunChange> = {}) => {
    const why = { ...HELD_RUN, remedy: `${HELD_RUN.remedy} ${advice}`.trim() }
    return { end, why, change: isOwedOnce ? { ...change, openItems: [triggerItem(why)] } : change }
  }
  // Whoever has the signatures can still deliver the reports, so the run is claimed again to follow them.
  if (status === 'attesting') return ending('failed', MAY_BE_SIGNED, { wakeMs: nowMs })
  return ending(status === 'due' ? 'skipped' : 'refused', isOwedOnce || RUN_KINDS[kind].hasOwnInput ? NOT_REPEATED : '')
}

/** Ends a run of a held deployment that no quorum has attested. */
export function endHeldRun(deps: RuntimeDeps, { run, bundle: { content } }: LoadedRun): Promise<boolean> {
  const isWoken = run.kind === 'schedule' && Boolean(triggerOf(content, deps.catalogue)?.wake)
  const bricks = content.plan.steps.flatMap(({ brick, version }) => findBrick(deps.catalogue, brick, version) ?? [])
  const { end, why, change } = judgeHeldVersionRun(run, isWoken && bricks.some(isHarmfulIfRepeated), deps.clock.nowMs())
  return endRun(deps, run, end, why, change)
}
