import { type Brick, inputPorts } from '@/bricks/kit'
import type { Graph } from '@/engine/core'
import { setInputValue } from '../edit/config'
import { removeWires } from '../edit/nodes'

/** Removes the wires and typed values of the inputs that a change of settings has taken from a brick. */
export function dropLostInputs(before: Graph, after: Graph, brick: Brick, node: string): Graph {
  const [was, now] = [before, after].map(({ nodes }) => {
    const { data } = brick.config.safeParse(nodes.find(({ id }) => id === node)?.config)
    return data ? Object.keys(inputPorts(brick, data)) : undefined
  })
  const lost = was?.filter((port) => now && !now.includes(port)) ?? []
  return lost.reduce((graph, port) => setInputValue(removeWires(graph, [{ node, port }]).graph, node, port, undefined).graph, after)
}
