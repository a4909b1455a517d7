import { type Brick, omittedExamples } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'

/** Fills in a brick’s examples, except URLs and contracts. The guide needs them, because it wires each answer to the ports of the last. */
export function withExamples(brick: Brick, settings: GraphNode['config']): GraphNode['config'] {
  const examples = omittedExamples(brick, settings).filter(({ kind }) => kind === 'value')
  return { ...Object.fromEntries(examples.map(({ name, value }) => [name, value])), ...settings }
}
