import type { HoldSpec } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { writeTrackersOf } from './write-trackers'

/** A step whose brick declares `flow.hold`. */
export interface Holder {
  step: BundleStep
  spec: HoldSpec<BundleStep['config']>
}

/** A holder with the name that people know its value by. */
export type NamedHolder = Holder & { name: string }

/** Names each holder after the first feed behind it, or else by its id. Releases sign these names, so the rule must never change. */
export function namedHoldersOf({ plan: { steps }, settlements }: BundleContent, catalogue: Catalogue): NamedHolder[] {
  return holdersOf(steps, catalogue).map((holder) => {
    const { outputs = [] } = writeTrackersOf(steps, catalogue).find(({ id }) => id === holder.step.id) ?? {}
    const described = settlements.find(({ node, feed }) => feed?.description && outputs.includes(node))
    return { ...holder, name: described?.feed?.description ?? holder.step.id }
  })
}

/** Returns the steps of a plan that can hold a value. */
export const holdersOf = (steps: readonly BundleStep[], catalogue: Catalogue): Holder[] =>
  steps.flatMap((step) => {
    const spec = findBrick(catalogue, step.brick, step.version)?.flow?.hold
    return spec ? [{ step, spec }] : []
  })
