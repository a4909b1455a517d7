import type { WorkflowFacts } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { passesListOn, paymentFactsOf } from '../../workflow/compile/pay-list/payment-facts'

type Plan = readonly (Omit<BundleStep, 'config'> & { config: Record<string, unknown> })[]

/** Returns what a step’s brick may know about the plan around it. */
export const workflowFactsOf = (id: string, plan: Plan, catalogue: Catalogue): WorkflowFacts => ({
  itemUses: itemUsesOf(id, plan, catalogue),
  ...paymentFactsOf(id, plan, catalogue),
})

const BEHIND_FILTER = { sums: 'sums-some', combines: 'other', picks: 'picks', other: 'other' } as const

/** Follows a step’s outputs through the bricks that pass a list on, to those that do something else with it. */
function itemUsesOf(id: string, plan: Plan, catalogue: Catalogue): WorkflowFacts['itemUses'] {
  /** The steps that output the list, and whether a filter may have removed items on the way. */
  const carriers = new Map([[id, { isFiltered: false }]])
  return plan.flatMap((step) => {
    const sources = Object.entries(step.inputs).flatMap(([port, { node }]) => (port === 'run' ? [] : (carriers.get(node) ?? [])))
    if (sources.length === 0) return []
    const isFiltered = sources.every((source) => source.isFiltered)
    const brick = findBrick(catalogue, step.brick, step.version)
    const use = step.loop !== undefined || (brick && passesListOn(brick)) ? 'passes' : (brick?.data?.itemUse?.(step.config) ?? 'other')
    if (use !== 'passes' && use !== 'filters') return [isFiltered ? BEHIND_FILTER[use] : use]
    carriers.set(step.id, { isFiltered: isFiltered || use === 'filters' })
    return use === 'filters' ? ['picks'] : []
  })
}
