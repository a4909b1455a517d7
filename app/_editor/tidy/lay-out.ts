import type { ElkNode, ElkPort } from 'elkjs/lib/elk-api'
import type { BrickLayout } from '@/app/_graph/brick-layout'
import { type Point, snap } from '@/app/_graph/geometry'
import type { Graph, Group } from '@/engine/core'
import { FRAME, groupBoxes, slotY } from '../edit/layout/group-frame'
import { groupKey } from '../edit/parts'
import { findStacks } from './stacks'
import { triggerAbove, triggerPosition } from './trigger-above'
import { wrapRows } from './wrap-rows'

const SIDES = { left: 'WEST', right: 'EAST', top: 'NORTH', bottom: 'SOUTH' } as const
const COLUMNS = { worker: '0', agreed: '1', chain: '2' } as const
const OPTIONS = {
  'elk.algorithm': 'layered',
  'elk.direction': 'RIGHT',
  'elk.partitioning.activate': 'true',
  'elk.spacing.nodeNode': '48',
  // A signal wire steps down to the next brick, and needs room for that even after a dry run has added footers.
  'elk.spacing.edgeNode': '24',
  'elk.layered.spacing.nodeNodeBetweenLayers': '80',
  'elk.layered.nodePlacement.strategy': 'NETWORK_SIMPLEX',
  'elk.layered.nodePlacement.favorStraightEdges': 'true',
} as const

/** The layout engine: elkjs, on this thread or in a Web Worker. */
type Layout = (root: ElkNode) => Promise<ElkNode>

/** A unit of the layout: a brick, or a group or stack with its bricks’ relative positions. */
interface Block {
  node: ElkNode
  /** The position of each brick within the block, by id. */
  inside: ReadonlyMap<string, Point>
}

/**
 * Computes positions for all bricks, from left to right along the data flow and by zone. A long graph wraps into rows, a group’s bricks stay
 * together, and a brick that a signal starts goes below its source where it can.
 */
export async function layOut(graph: Graph, brickLayouts: ReadonlyMap<string, BrickLayout>, layout: Layout): Promise<Map<string, Point>> {
  const groupFrames = groupBoxes(graph, brickLayouts)
  const groupByBrick = new Map(groupFrames.flatMap(({ group }) => group.nodes.map((id): [string, Group] => [id, group])))
  const above = triggerAbove(graph, brickLayouts, groupByBrick)
  const blocks = new Map<string, Block>()
  for (const { group, box, entering, leaving } of groupFrames) {
    const at = group.collapsed ? collapsedBlock(graph, group, box) : await layOutGroup(graph, brickLayouts, group, layout)
    const ports = group.collapsed
      ? [
          ...entering.map(({ to }, index) => port(portId('in', to), 'left', { x: 0, y: slotY(index) })),
          ...leaving.map(({ from }, index) => port(portId('out', from), 'right', { x: box.width, y: slotY(index) })),
        ]
      : framePorts(graph, brickLayouts, at)
    const size = group.collapsed ? { width: box.width, height: box.height } : at.size
    blocks.set(groupKey(group), { node: blockOf(groupKey(group), size, ports, zoneOf(brickLayouts, group)), inside: at.positions })
  }
  const isPlaced = (id: string) => groupByBrick.has(id) || id === above?.trigger
  const headByBrick = new Map<string, string>()
  for (const stack of findStacks(graph, brickLayouts, isPlaced)) {
    const { head, size, positions } = stack
    blocks.set(head, { node: blockOf(head, size, framePorts(graph, brickLayouts, stack), brickLayouts.get(head)?.zone), inside: positions })
    for (const id of positions.keys()) headByBrick.set(id, head)
  }
  for (const { id } of graph.nodes)
    if (!isPlaced(id) && !headByBrick.has(id))
      blocks.set(id, { node: nodeOf(id, brickLayouts.get(id)), inside: new Map([[id, { x: 0, y: 0 }]]) })

  const blockAt = (id: string): string => {
    const group = groupByBrick.get(id)
    return group ? groupKey(group) : (headByBrick.get(id) ?? id)
  }
  const laidOut = await layout({
    id: 'graph',
    layoutOptions: OPTIONS,
    children: [...blocks.values()].map(({ node }) => node),
    edges: edgesOf(graph, ({ from, to }) => blocks.has(blockAt(from)) && blocks.has(blockAt(to)) && blockAt(from) !== blockAt(to)),
  })
  const links = graph.wires.map(({ from, to }) => {
    const source = brickLayouts.get(from.node)
    const isValue = source?.ports.some(({ id, side }) => id === from.port && side === 'right') === true
    return { from: blockAt(from.node), to: blockAt(to.node), isRibbon: isValue && source?.zone === 'worker' && !source.agreed }
  })
  const corners = wrapRows(
    new Map((laidOut.children ?? []).map(({ id, x = 0, y = 0, width = 0, height = 0 }) => [id, { ...snap({ x, y }), width, height }])),
    links,
  )
  const positions = new Map(
    [...blocks].flatMap(([key, { inside }]) => {
      const corner = corners.get(key) ?? { x: 0, y: 0 }
      return [...inside].map(([id, { x, y }]): [string, Point] => [id, snap({ x: corner.x + x, y: corner.y + y })])
    }),
  )
  if (above) positions.set(above.trigger, triggerPosition(above, positions, corners, brickLayouts))
  return positions
}

interface BlockContent {
  positions: ReadonlyMap<string, Point>
  size: { width: number; height: number }
}

/** The bricks of an open group laid out by themselves, within its frame. */
async function layOutGroup(
  graph: Graph,
  brickLayouts: ReadonlyMap<string, BrickLayout>,
  { id, nodes }: Group,
  layout: Layout,
): Promise<BlockContent> {
  const members = new Set(nodes)
  const laidOut = await layout({
    id,
    layoutOptions: OPTIONS,
    children: graph.nodes.flatMap((node) => (members.has(node.id) ? [nodeOf(node.id, brickLayouts.get(node.id))] : [])),
    edges: edgesOf(graph, ({ from, to }) => members.has(from) && members.has(to)),
  })
  const boxes = (laidOut.children ?? []).map(({ id: brick, x = 0, y = 0, width = 0, height = 0 }) => ({
    brick,
    ...snap({ x, y }),
    width,
    height,
  }))
  const [left, top] = [Math.min(...boxes.map(({ x }) => x)), Math.min(...boxes.map(({ y }) => y))]
  const corner = { x: FRAME.pad - left, y: FRAME.pad + FRAME.bar - top }
  return {
    positions: new Map(boxes.map(({ brick, x, y }) => [brick, { x: x + corner.x, y: y + corner.y }])),
    size: {
      width: Math.max(...boxes.map(({ x, width }) => x + width)) + corner.x + FRAME.pad,
      height: Math.max(...boxes.map(({ y, height }) => y + height)) + corner.y + FRAME.foot,
    },
  }
}

/** The bricks of a folded group keep their relative positions. */
function collapsedBlock(graph: Graph, { nodes }: Group, box: Point & BlockContent['size']): BlockContent {
  const members = new Set(nodes)
  return {
    size: box,
    positions: new Map(
      graph.nodes.flatMap(({ id, position: { x, y } }): [string, Point][] =>
        members.has(id) ? [[id, { x: x - box.x, y: y - box.y }]] : [],
      ),
    ),
  }
}

/** Projects the ports of the bricks in a group or stack onto the left and right edges of its frame. */
function framePorts(graph: Graph, brickLayouts: ReadonlyMap<string, BrickLayout>, { positions, size }: BlockContent): ElkPort[] {
  const members = new Set(positions.keys())
  const at = (brick: string, id: string): number =>
    (positions.get(brick)?.y ?? 0) + (brickLayouts.get(brick)?.ports.find((one) => one.id === id)?.y ?? 24)
  const entering = graph.wires.filter(({ from, to }) => members.has(to.node) && !members.has(from.node))
  const leaving = graph.wires.filter(({ from, to }) => members.has(from.node) && !members.has(to.node))
  const ports = [
    ...entering.map(({ to }) => port(portId('in', to), 'left', { x: 0, y: at(to.node, to.port) })),
    ...leaving.map(({ from }) => port(portId('out', from), 'right', { x: size.width, y: at(from.node, from.port) })),
  ]
  return [...new Map(ports.map((one) => [one.id, one])).values()]
}

/** The zone that all of a group’s bricks are in. A group that spans zones has none, and is placed by its wires alone. */
function zoneOf(brickLayouts: ReadonlyMap<string, BrickLayout>, { nodes }: Group): BrickLayout['zone'] {
  const zones = new Set(nodes.map((id) => brickLayouts.get(id)?.zone))
  return zones.size === 1 ? [...zones][0] : undefined
}

const edgesOf = ({ wires }: Graph, keep: (ends: { from: string; to: string }) => boolean) =>
  wires
    .filter(({ from, to }) => keep({ from: from.node, to: to.node }))
    .map(({ from, to }, index) => ({ id: `w${index}`, sources: [portId('out', from)], targets: [portId('in', to)] }))

const portId = (direction: 'in' | 'out', { node, port: name }: { node: string; port: string }): string => `${node}/${direction}/${name}`

const port = (id: string, side: keyof typeof SIDES, { x, y }: Point): ElkPort => ({
  id,
  x,
  y,
  width: 0,
  height: 0,
  layoutOptions: { 'elk.port.side': SIDES[side] },
})

const nodeOf = (id: string, brickLayout: BrickLayout | undefined): ElkNode =>
  blockOf(
    id,
    { width: brickLayout?.width ?? 178, height: brickLayout?.height ?? 100 },
    (brickLayout?.ports ?? []).map((one) =>
      port(portId(one.side === 'left' || one.side === 'top' ? 'in' : 'out', { node: id, port: one.id }), one.side, one),
    ),
    brickLayout?.zone,
  )

const blockOf = (id: string, size: BlockContent['size'], ports: ElkPort[], zone: BrickLayout['zone']): ElkNode => ({
  id,
  width: size.width,
  height: size.height,
  layoutOptions: {
    'elk.portConstraints': 'FIXED_POS',
    ...(zone ? { 'elk.partitioning.partition': COLUMNS[zone] } : {}),
  },
  // A port may be entered by several wires.
  ports: [...new Map(ports.map((one) => [one.id, one])).values()],
})
