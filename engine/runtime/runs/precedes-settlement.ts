import type { Bundle } from '../../bundle/bundle'
import { type Catalogue, findBrick } from '../../compile/resolve'

/** Whether a step is an effect that must succeed before its run’s reports are sent. */
export function precedesSettlement(catalogue: Catalogue, { content }: Bundle, stepId: string): boolean {
  const step = content.plan.steps.find(({ id }) => id === stepId)
  return step !== undefined && findBrick(catalogue, step.brick, step.version)?.effect?.precedesSettlement?.(step.config) === true
}
