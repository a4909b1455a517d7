import { findBrick } from '../../workflow/compile/resolve'
import { cachePerPlan } from '../evaluate/per-plan'

/**
 * Returns the confirmations after which a workflow’s writes on EVM chains count as final, or null if only the chain’s finality counts. Of
 * several bricks that prevent repeats, the most cautious one decides. Members need not know this number, because they accept the state
 * after a call as soon as their newest block shows that call.
 */
export const confirmationsOf = cachePerPlan((steps, catalogue): number | null => {
  const chosen = steps.flatMap(({ brick, version, config }) => {
    const state = findBrick(catalogue, brick, version)?.state
    return state?.preventsRepeats ? (state.confirmations?.(config) ?? Number.POSITIVE_INFINITY) : []
  })
  const most = Math.max(...chosen)
  return Number.isInteger(most) && most > 0 ? most : null
})
