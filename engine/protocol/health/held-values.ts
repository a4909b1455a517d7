import type { HeldValue } from '../../../bricks/kit'
import { isReleased, type ReleasedRange } from '../../../bricks/kit/numbers/released-range'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { NamedHolder } from '../attest/holders'

/** A value that the brick `node` of a deployment holds. */
export interface HeldAt extends HeldValue {
  node: string
  name: string
}

/** Returns the values that a deployment holds according to its stored state. */
export const heldValuesOf = (
  holders: readonly NamedHolder[],
  state: Readonly<Record<string, unknown>>,
  released?: ReadonlyMap<string, ReleasedRange>,
): HeldAt[] =>
  holders.flatMap(({ step, spec, name }) => {
    const held = spec.heldValue(step.config, ownEntryOf(state, step.id))
    return held ? { node: step.id, name, ...held, isAccepted: held.isAccepted || isReleased(held.value, released?.get(step.id)) } : []
  })
