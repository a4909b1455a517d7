import { needs50df2656, type WorkflowFacts } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'

/** Returns what a step’s brick may know about the plan around it. Results of released brick versions depend on it, so it must not change. */
export const workflowFactsOf = (step: BundleStep, plan: readonly BundleStep[], catalogue: Catalogue): WorkflowFacts => ({
  needs50df2656: needs50df2656(plan),
  combinesItems: combinesItems(step, plan, catalogue),
})

/** Follows a step’s outputs through the bricks that pass a list on, to those that combine its items or pick some. */
function combinesItems({ id }: BundleStep, plan: readonly BundleStep[], catalogue: Catalogue): boolean | undefined {
  const carriers = new Set([id])
  const uses = new Set<string | undefined>()
  for (const step of plan) {
    if (!Object.entries(step.inputs).some(([port, { node }]) => port !== 'run' && carriers.has(node))) continue
    const brick = findBrick(catalogue, step.brick, step.version)
    const passes = step.loop !== undefined || brick?.loop || brick?.checksAge || brick?.kind === 'agree' || brick?.kind === 'flow'
    const use = passes ? 'passes' : brick?.itemUse?.(step.config)
    if (use === 'passes') carriers.add(step.id)
    uses.add(use)
  }
  return uses.size === 0 ? undefined : uses.has('combines') && !uses.has('picks')
}
