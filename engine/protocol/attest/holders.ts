import type { HoldSpec } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'

/** A step whose brick declares `flow.hold`. */
export interface Holder {
  step: BundleStep
  spec: HoldSpec<BundleStep['config']>
}

/** Returns the steps of a plan that can hold a value. */
export const holdersOf = (steps: readonly BundleStep[], catalogue: Catalogue): Holder[] =>
  steps.flatMap((step) => {
    const spec = findBrick(catalogue, step.brick, step.version)?.flow?.hold
    return spec ? [{ step, spec }] : []
  })
