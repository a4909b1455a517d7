import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

/** Port names that say nothing about the value that they carry. */
const GENERIC_PORTS = new Set(['value', 'result', 'price'])

/**
 * Names the value on a wire, for explanations. The name is the first of: the source’s port, such as `upkeepNeeded`; the source brick’s
 * `outputName`, such as a CSV column; the source step’s id. Agree bricks, and those that leave a value unchanged, pass on the name of
 * their input. Returns undefined if the source is not in `plan`, as when a brick runs alone.
 */
export function wireName(wire: { node: string; port: string }, plan: readonly BundleStep[], catalogue: Catalogue): string | undefined {
  const index = plan.findIndex(({ id }) => id === wire.node)
  const source = plan[index]
  if (!source) return undefined
  // A trigger’s ports are the fields of what it detected, such as the `value` of a Transfer event.
  if (source.part === 'trigger' || !GENERIC_PORTS.has(wire.port)) return wire.port
  const { flow, data } = findBrick(catalogue, source.brick, source.version) ?? {}
  const keepsValue = source.kind === 'agree' || flow?.gate || flow?.hold || flow?.checksAge || flow?.passesValue?.(source.config)
  const input = keepsValue ? source.inputs.value : undefined
  // Only earlier steps are searched, so that a malformed plan with a cycle cannot recurse forever.
  if (input) return wireName(input, plan.slice(0, index), catalogue)
  return data?.outputName?.(source.config) || (wire.port === 'price' ? 'price' : source.id)
}
