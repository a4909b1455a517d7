import type { HeldValue } from '../../../bricks/kit'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { Holder } from '../attest/holders'

/** A value that the brick `node` of a deployment holds. */
export interface HeldAt extends HeldValue {
  node: string
}

/** Returns the values that a deployment holds according to its stored state. */
export const heldValuesOf = (holders: readonly Holder[], state: Readonly<Record<string, unknown>>): HeldAt[] =>
  holders.flatMap(({ step, spec }) => {
    const held = spec.heldValue(step.config, ownEntryOf(state, step.id))
    return held ? { node: step.id, ...held } : []
  })
