import { autoWirePortsOf } from '@/app/_graph/custom-bricks'
import { type Catalogue, type Graph, type NodeView, type PortRef, portLabel } from '@/engine/core'
import { valueNameOf } from '../frequency/condition-subject'
import { candidatesFor } from './compatible'
import { samePort } from './nodes'
import { brickOf, nodeAt } from './plumbing/step'

/** A value of the workflow that an input accepts. */
interface ValueChoice {
  from: PortRef
  name: string
  /** The title of the brick that outputs it. */
  brick: string
}

/** Matches names such as `id`, `orderId` and `order_id`. */
const ID_NAME = /(^|_)id$|I[dD]$/

/**
 * Lists the values that can be wired to an input, with main outputs first. A value that passes through guards and an agreement is listed
 * once, at the end of them, so that choosing it skips none.
 */
export function valueChoices(graph: Graph, views: Readonly<Record<string, NodeView>>, catalogue: Catalogue, input: PortRef): ValueChoice[] {
  const candidates = candidatesFor(graph, views, input, 'to').flatMap(({ node: id, port, type }) => {
    const node = nodeAt(graph, id)
    const brick = brickOf(node, catalogue)
    // A source’s document is no value yet. Its fields are.
    if (!node || !brick || node.disabled || type === 'signal' || brick.editor?.document) return []
    if (type === 'time' && ID_NAME.test(input.port)) return []
    const from = { node: id, port }
    const { values, gate } = autoWirePortsOf(brick, views[id]?.outputs ?? {})
    const isMain = port === values[0]
    const cardName = node.name ?? brick.title
    const name = isMain ? (valueNameOf(from, graph, catalogue) ?? cardName) : `${cardName}, ${portLabel(port)}`
    return [{ from, name, brick: brick.title, isMain, decides: gate !== undefined }]
  })
  const isPassedOn = ({ from, name }: ValueChoice) =>
    graph.wires.some(
      (wire) =>
        samePort(wire.from, from) && candidates.some((next) => next.from.node === wire.to.node && next.name === name && !next.decides),
    )
  return candidates.filter((one) => !isPassedOn(one)).toSorted((a, b) => Number(b.isMain) - Number(a.isMain))
}
