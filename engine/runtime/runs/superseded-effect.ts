import { findBrick } from '../../workflow/compile/resolve'
import type { RuntimeDeps } from '../deps'
import type { LoadedRun } from './load'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue'>

const MAX_RUNS_AHEAD = 1_000

/** Returns a step if its effect replaces the same resource in every run. */
function findOverwritingStep({ catalogue }: Deps, { bundle }: LoadedRun, stepId: string) {
  const step = bundle.content.plan.steps.find(({ id }) => id === stepId)
  return step && findBrick(catalogue, step.brick, step.version)?.effect?.overwrites?.(step.config) ? step : undefined
}

/**
 * Returns the number of a newer run that writes the same resource as this run’s effect, or null. Repeating the effect would then replace
 * newer data with older data. With `isAttempted`, a newer run that has not begun to write does not count.
 */
export async function findSupersedingRun(deps: Deps, loaded: LoadedRun, stepId: string, isAttempted = false): Promise<number | null> {
  return findOverwritingStep(deps, loaded, stepId) ? deps.store.newerRunWithEffect(loaded.run, stepId, isAttempted) : null
}

/**
 * Counts the older runs that must write the same resource before this run’s effect after a write does. Finality advances in jumps, so the
 * results of several runs arrive together and in any order.
 */
export async function countRunsAhead(deps: Deps, loaded: LoadedRun, step: string): Promise<number> {
  const write = findOverwritingStep(deps, loaded, step)?.after
  return write === undefined ? 0 : deps.store.countRunsAhead(loaded.run, { step, write }, MAX_RUNS_AHEAD)
}
