import type { FilterField } from '../../../../bricks/kit/pay-list/filters'
import { traceFilterFields } from '../../../../bricks/kit/pay-list/trace-filters'
import { type Catalogue, findBrick } from '../catalogue'
import type { Step } from '../plan'

/** The steps of a bundle or a graph, in run order and with parsed settings. */
export type PlanSteps = readonly (Pick<Step, 'id' | 'brick' | 'version' | 'inputs'> & { config: Record<string, unknown> })[]

/** Returns the fields that the step `payer` requires in each row of its list, because a filter passes the rows without them. */
export function filterFieldsOf(plan: PlanSteps, catalogue: Catalogue, payer: string): FilterField[] {
  const steps = plan.flatMap((step) => {
    const brick = findBrick(catalogue, step.brick, step.version)
    return brick ? { node: step, brick, config: step.config, from: step.inputs } : []
  })
  return steps.flatMap((step) => (step.node.id === payer ? traceFilterFields(step, steps) : []))
}
