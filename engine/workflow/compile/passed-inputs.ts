import type { Brick } from '../../../bricks/kit'
import type { PortRef } from '../graph/graph'

/** What is needed to follow a value through a brick. Both a graph that is being compiled and a bundle provide it. */
export interface WiredBrick {
  brick: Brick
  config?: Record<string, unknown>
  from: Record<string, PortRef>
}

/** Returns the inputs whose quantity an output still has, because the brick only checks, rounds, averages or chooses between them. */
export function passedInputs({ brick: { kind, data, source, outputs, needs }, config, from }: WiredBrick, port: string): PortRef[] {
  if (!config || (port !== 'value' && kind !== 'agree')) return []
  if (kind !== 'observe' && source?.redundancy?.(config))
    return Object.entries(from).flatMap(([name, wire]) => (name === 'run' ? [] : wire))
  // A script’s outputs also depend on its settings, but it can compute anything.
  const followsInputType = typeof outputs === 'function' && needs.length === 0
  const passes = kind === 'transform' ? data?.decimalShift?.(config)?.places === 0 : kind === 'agree' || followsInputType
  return passes && from[port] ? [from[port]] : []
}
