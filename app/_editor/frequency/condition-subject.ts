import { readSettings } from '@/bricks/kit'
import { type BundleStep, type Catalogue, findBrick, type Graph, graphNodeSchema, type PortRef, wireName, wireOrigin } from '@/engine/core'

/** Returns what the user calls the value of an output: the name of the brick that made it, or else its field or port. */
export function valueLabelOf(output: PortRef, graph: Graph, catalogue: Catalogue): string | undefined {
  const steps = stepsLeadingTo(output.node, graph, catalogue)
  function labelOf(wire: PortRef, earlier: readonly BundleStep[]): string | undefined {
    const origin = wireOrigin(wire, earlier, catalogue)
    if (!origin) return undefined
    const { step, port } = origin
    const { flow, state } = findBrick(catalogue, step.brick, step.version) ?? {}
    const onlyFilters = port === 'value' && (flow?.withheldOutputs?.includes(port) || state?.writesOnce)
    if (onlyFilters && step.inputs.value) return labelOf(step.inputs.value, earlier.slice(0, earlier.indexOf(step)))
    const given = graph.nodes.find(({ id }) => id === step.id)?.name
    const name = wireName(wire, earlier, catalogue)
    if (given && name === port && port !== 'value' && port !== 'price') return `${port} of ${given}`
    return given ?? (name === 'the value' ? undefined : name)
  }
  return labelOf(output, steps)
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
