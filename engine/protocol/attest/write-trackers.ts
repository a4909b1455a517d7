import type { Brick, Value } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { findBrick } from '../../workflow/compile/catalogue'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { outputsOf } from '../evaluate/outputs-of'
import { cachePerPlan } from '../evaluate/per-plan'

/** A step whose brick declares `state.afterWrite`. */
export interface WriteTracker {
  id: string
  afterWrite: NonNullable<NonNullable<Brick['state']>['afterWrite']>
  writesOnce: boolean
  /** The state in which the step passes again, if a false condition re-arms it. */
  rearmedState: Value | undefined
  /** Whether the workflow has a write or effect that does not depend on the step. */
  hasOtherOutputs: boolean
  /** The writes that depend on the step or, if there are none, the effects. */
  outputs: string[]
}

/** Returns the steps of a plan that must know what was written. `steps` are in run order. */
export const writeTrackersOf = cachePerPlan((steps, catalogue): readonly WriteTracker[] =>
  steps.flatMap((step) => {
    const { afterWrite, rearmedState, writesOnce = false } = findBrick(catalogue, step.brick, step.version)?.state ?? {}
    if (!afterWrite) return []
    const after = new Set([step.id])
    for (const { id, inputs } of steps) if (Object.values(inputs).some(({ node }) => after.has(node))) after.add(id)
    const idsOf = (wanted: BundleStep['kind']) => steps.flatMap(({ id, kind }) => (kind === wanted && after.has(id) ? id : []))
    const writes = idsOf('settle')
    return [
      {
        id: step.id,
        afterWrite,
        writesOnce,
        rearmedState: rearmedState?.(step.config),
        hasOtherOutputs: outputsOf(steps).some((id) => !after.has(id)),
        outputs: writes.length > 0 ? writes : idsOf('effect'),
      },
    ]
  }),
)

/**
 * Tells each tracker whose value reaches one of the writes and effects in `made`, and returns the run’s new state. A brick cannot know
 * that itself, because a later brick may block the write. The delivery policy says when that state is stored.
 */
export function withWrites(
  remembered: Record<string, Value>,
  trackers: readonly WriteTracker[],
  made: readonly string[],
  timeMs: number,
): Record<string, Value> {
  const next = { ...remembered }
  const written = new Set(made)
  for (const { id, afterWrite, outputs } of trackers) {
    const state = ownEntryOf(remembered, id)
    if (state !== undefined && outputs.some((output) => written.has(output))) next[id] = afterWrite(state, timeMs)
  }
  return next
}
