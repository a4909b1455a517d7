import { findBrick } from '../../workflow/compile/catalogue'
import { cachePerPlan } from '../evaluate/per-plan'

/**
 * What a workflow remembers between runs.
 * - `last_write`: only what it has written, as Deviation and Jump limit do.
 * - `history`: something that a second run from the same state would count or do again.
 * - `guard`: it has a brick such as Perform once, which must see the result of every call.
 */
export type StateKind = 'none' | 'last_write' | 'history' | 'guard'

/** Returns the `state` of a plan’s delivery policy. */
export const stateKindOf = cachePerPlan((steps, catalogue): StateKind => {
  const stateful = steps.flatMap(({ brick, version }) => findBrick(catalogue, brick, version) ?? []).filter((brick) => brick.stateful)
  if (stateful.length === 0) return 'none'
  if (stateful.some(({ state }) => state?.preventsRepeats)) return 'guard'
  return stateful.every(({ state }) => state?.reads === 'settled') ? 'last_write' : 'history'
})
