import type { InputTypes } from '@/bricks/kit'
import { type NodeView, typeOf } from '@/engine/core'

/** Returns the types of the values that are wired to a brick’s inputs. */
export const wiredTypesOf = (inputs: NodeView['inputs'] = {}): InputTypes =>
  Object.fromEntries(Object.entries(inputs).flatMap(([port, { wired }]) => (wired === undefined ? [] : [[port, typeOf(wired)]])))
