import { type BrickLayout, brickLayoutOf, type PortLayout, SIZE } from '@/app/_graph/brick-layout'
import { autoWirePortsOf } from '@/app/_graph/custom-bricks'
import { type Point, snap } from '@/app/_graph/geometry'
import type { Brick } from '@/bricks/kit'
import { type Catalogue, findBrick, type Graph, type GraphNode } from '@/engine/core'
import type { GraphContext } from '../add-after'
import { usedPorts } from '../used-ports'

const NO_WIRES = { inputs: [], outputs: [] }
export const GAP_X = 94
export const GAP_Y = 40
const MIN_OFFSET_Y = 160

/** The output that the next brick connects to: the brick’s value, or else the signal that starts later bricks. */
export function nextPort(brick: Brick, brickLayout: BrickLayout): PortLayout | undefined {
  const outputs = brickLayout.ports.filter(({ side }) => side === 'right' || side === 'bottom')
  const { values, asides, gate } = autoWirePortsOf(brick, Object.fromEntries(outputs.map(({ id, type }) => [id, type])))
  const name = brick.kind === 'trigger' ? gate : (values[0] ?? gate ?? asides[0])
  return outputs.find(({ id }) => id === name)
}

/** The position for the next brick’s input port: right of a value output, or below a signal output. */
export function placeAfter(position: Point, { width, height }: BrickLayout, port: PortLayout): Point {
  return port.side === 'right'
    ? { x: position.x + width + GAP_X, y: position.y + port.y }
    : { x: position.x + port.x, y: position.y + height + 60 }
}

/** The position for a brick that is added after another. Values flow to the right, and a brick that a trigger starts goes below it. */
export function placeBeside(graph: Graph, catalogue: Catalogue, id: string, next: Brick, gapX = GAP_X): Point {
  const node = graph.nodes.find((one) => one.id === id)
  if (!node) return { x: 0, y: 0 }
  const brick = findBrick(catalogue, node.brick, node.version)
  const { x, y } = node.position
  const { width, height } = brickLayoutOf(node, brick, undefined, NO_WIRES, false)
  const passesValue = brick?.kind !== 'trigger' || (brick.trigger?.watch !== undefined && next.kind !== 'observe')
  if (passesValue) return { x: x + width + gapX, y }
  return {
    x: x + (width - brickLayoutOf({ ...node, config: {} }, next, undefined, NO_WIRES, false).width) / 2,
    y: y + Math.max(MIN_OFFSET_Y, height + GAP_Y),
  }
}

/** A free position to the left or right of all bricks. */
export function freePosition({ nodes }: Graph, side: 'left' | 'right'): Point {
  if (nodes.length === 0) return { x: 0, y: 0 }
  const xs = nodes.map(({ position }) => position.x)
  const ys = nodes.map(({ position }) => position.y)
  return { x: side === 'left' ? Math.min(...xs) - 264 : Math.max(...xs) + 264, y: Math.min(...ys) }
}

/** The size of a brick’s card, with the footer that a dry run adds. */
export const sizeOf = ({ graph, catalogue, views }: GraphContext, node: GraphNode): BrickLayout =>
  brickLayoutOf(node, findBrick(catalogue, node.brick, node.version), views[node.id], usedPorts(graph.wires)(node.id), true)

/** The position for a trigger above the brick that it starts. Undefined if either is not in the graph. */
export function placeAbove(context: GraphContext, triggerId: string, startedId: string): Point | undefined {
  const [trigger, started] = [triggerId, startedId].map((id) => context.graph.nodes.find((node) => node.id === id))
  if (!trigger || !started) return undefined
  const { width, height } = sizeOf(context, trigger)
  return snap({ x: started.position.x + (sizeOf(context, started).width - width) / 2, y: started.position.y - height - GAP_Y })
}

/** The position right of a brick, in its row. */
export function placeInRow(context: GraphContext, id: string): Point {
  const node = context.graph.nodes.find((one) => one.id === id)
  if (!node) return freePosition(context.graph, 'right')
  return snap({ x: node.position.x + sizeOf(context, node).width + GAP_X, y: node.position.y })
}

/**
 * The position for a brick that has been wired after another. A signal leaves at the bottom and enters at the top, so a brick that the
 * other starts goes below it, beside any that it already starts. If it also takes the other’s value, it goes one column further right.
 */
export function placeWired(context: GraphContext, origin: string, id: string, brick: Brick): Point {
  const { graph, catalogue } = context
  const beside = placeBeside(graph, catalogue, origin, brick)
  const node = graph.nodes.find((one) => one.id === origin)
  const leaving = graph.wires.filter(({ from }) => from.node === origin)
  const started = new Set(leaving.filter(({ to }) => to.port === 'run').map(({ to }) => to.node))
  if (!node || !started.has(id) || beside.y !== node.position.y) return snap(beside)
  const y = node.position.y + sizeOf(context, node).height + GAP_Y
  const takesValue = leaving.some(({ to }) => to.node === id && to.port !== 'run')
  const siblings = graph.nodes.filter((one) => one.id !== id && started.has(one.id) && Math.abs(one.position.y - y) < MIN_OFFSET_Y)
  // A card widens when its settings are filled in, so each sibling is given the room of a wide one.
  return snap({
    x: Math.max(takesValue ? beside.x : node.position.x, ...siblings.map(({ position }) => position.x + SIZE.wide + GAP_Y)),
    y,
  })
}
