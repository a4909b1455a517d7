import type { BundleContent } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import type { Compiled } from '../../workflow/compile/plan'

/** Returns the gas that a brick gives its receiver, before the chain’s `deliveryMultiplier`. It is undefined unless the brick writes. */
export function deliveryGasOf({ plan }: BundleContent | Compiled, catalogue: Catalogue, node: string): number | undefined {
  const step = plan.steps.find(({ id }) => id === node)
  return step && findBrick(catalogue, step.brick, step.version)?.settle?.deliveryGas(step.config)
}
