import { readSettings } from '@/bricks/kit'
import { type BundleStep, type Catalogue, findBrick, type Graph, graphNodeSchema, type PortRef, type Wire, wireName } from '@/engine/core'

/** Names the value that a condition tests, as a run’s reason does: “if it is above 50” becomes “if rainfall_mm is above 50”. */
export function withSubject({ phrase, inputs }: { phrase: string; inputs: readonly Wire[] }, graph: Graph, catalogue: Catalogue): string {
  const tested = inputs.find(({ to }) => to.port === 'left' || to.port === 'value')
  const name = tested && valueNameOf(tested.from, graph, catalogue)
  return name ? phrase.replace(/^(\w+) it\b/, (_, conjunction) => `${conjunction} ${name}`) : phrase
}

/** Returns what a run calls the value of an output, such as “rainfall_mm”. */
export const valueNameOf = (output: PortRef, graph: Graph, catalogue: Catalogue): string | undefined =>
  wireName(output, stepsLeadingTo(output.node, graph, catalogue), catalogue)

/** Returns a brick, after the bricks whose value it may pass on. The graph may be incomplete, so it has no plan to take them from. */
function stepsLeadingTo(last: string, { nodes, wires }: Graph, catalogue: Catalogue): BundleStep[] {
  const steps: BundleStep[] = []
  let next: string | undefined = last
  while (!steps.some(({ id }) => id === next)) {
    const node = nodes.find(({ id }) => id === next)
    const brick = node && findBrick(catalogue, node.brick, node.version)
    const config = brick && graphNodeSchema.shape.config.safeParse(readSettings(brick, node.config).data).data
    if (!config) break
    const value = wires.find(({ to }) => to.node === node.id && to.port === 'value')?.from
    const part = brick.kind === 'trigger' ? 'trigger' : 'tail'
    steps.unshift({ id: node.id, brick: node.brick, version: node.version, kind: brick.kind, part, config, inputs: value ? { value } : {} })
    next = value?.node
  }
  return steps
}
