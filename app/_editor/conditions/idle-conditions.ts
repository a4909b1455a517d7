import { autoWirePorts } from '@/bricks/kit'
import { brickLabel, type Catalogue, type Fix, findBrick, type Graph, type GraphNode } from '@/engine/core'
import { reaches } from '../edit/compatible'
import type { Problem } from '../state/problems'
import { conditionTexts as texts } from '../texts/conditions'
import { decisionsOf } from './brick-decisions'
import { isWrite } from './run-conditions'

/** Returns a next step for each Condition that tests a value but decides nothing, with a fix for each write or message that could wait for it. */
export function findIdleConditions(graph: Graph, catalogue: Catalogue): Problem[] {
  const brickOf = ({ brick, version }: GraphNode) => findBrick(catalogue, brick, version)
  const enabled = graph.nodes.filter(({ disabled }) => !disabled)
  const writes = enabled.filter((node) => {
    const brick = brickOf(node)
    return brick !== undefined && isWrite(brick)
  })
  return enabled.flatMap((node): Problem[] => {
    const brick = brickOf(node)
    const isLooseEnd = graph.wires.some(({ to }) => to.node === node.id) && !graph.wires.some(({ from }) => from.node === node.id)
    if (!brick?.flow?.condition || !isLooseEnd) return []
    const { gate } = autoWirePorts(brick, decisionsOf(brick, node.config).outputs)
    if (gate === undefined) return []
    const choices = writes
      .filter(({ id }) => !reaches(graph, id, node.id))
      .map(
        (write): Fix => ({
          kind: 'add-wire',
          title: texts.idle.fix(brickLabel(write, brickOf(write))),
          from: { node: node.id, port: gate },
          to: { node: write.id, port: 'run' },
        }),
      )
    const [fix, ...others] = choices
    if (!fix) return []
    const offer = others.length > 0 ? { choices } : { fix }
    return [{ kind: 'unfinished', severity: 'warning', code: 'decides_nothing', node: node.id, message: texts.idle.message, ...offer }]
  })
}
