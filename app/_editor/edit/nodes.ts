import { type Point, snap } from '@/app/_graph/geometry'
import { withInnerIds } from '@/app/_graph/instances'
import { type Brick, truncate } from '@/bricks/kit'
import { allNodeIds, type Graph, type GraphNode, type PortRef, type Wire } from '@/engine/core'
import { initialSettings } from '../catalogue/brick-metadata'

/** A graph after an edit, and what is selected in it. */
export interface Edit {
  graph: Graph
  /** Node ids; absent keeps the selection. */
  selection?: readonly string[]
  /** A wire that is not in `graph` yet, because its input may have a condition to keep. `addWired` draws it. */
  pendingWire?: Wire
}

/** Returns a free node id that is based on the brick’s id: `median`, `median-2`… */
export function freeId(taken: ReadonlySet<string>, brick: string): string {
  const base = brick.replace(/[^A-Za-z0-9_-]/g, '-').slice(0, 56) || 'brick'
  if (!taken.has(base)) return base
  for (let n = 2; ; n++) if (!taken.has(`${base}-${n}`)) return `${base}-${n}`
}

/** Adds a brick and selects it. Settings that are not given are its initial ones, or else its defaults. */
export function addNode(
  graph: Graph,
  brick: Brick | { id: string; version: number },
  position: Point,
  config: GraphNode['config'] = {},
  baseId = brick.id,
): Edit & { id: string } {
  const id = freeId(allNodeIds(graph), baseId)
  const settings = 'config' in brick ? { ...initialSettings(brick, config), ...config } : config
  const node: GraphNode = { id, brick: brick.id, version: brick.version, config: settings, position: snap(position) }
  return { graph: { ...graph, nodes: [...graph.nodes, node] }, selection: [id], id }
}

/** Removes bricks with their wires, targets and pins, including those of the bricks inside a custom brick. */
export function removeNodes(graph: Graph, ids: ReadonlySet<string>): Edit {
  if (!graph.nodes.some(({ id }) => ids.has(id))) return { graph }
  return {
    graph: {
      ...graph,
      nodes: graph.nodes.filter(({ id }) => !ids.has(id)),
      wires: graph.wires.filter(({ from, to }) => !ids.has(from.node) && !ids.has(to.node)),
      meta: metaWithout(graph.meta, withInnerIds(graph, ids)),
    },
    selection: [],
  }
}

/** Removes some bricks from a graph’s metadata. A group that loses its last brick is removed too. */
function metaWithout(meta: Graph['meta'], ids: ReadonlySet<string>): Graph['meta'] {
  const { pins, groups, ...rest } = meta
  const remainingGroups = groups?.flatMap((group) => {
    const nodes = group.nodes.filter((id) => !ids.has(id))
    return nodes.length > 0 ? [{ ...group, nodes }] : []
  })
  const remainingPins = Object.entries(pins ?? {}).filter(([id]) => !ids.has(id))
  return {
    ...rest,
    targets: Object.fromEntries(Object.entries(meta.targets).filter(([id]) => !ids.has(id))),
    ...(remainingGroups && remainingGroups.length > 0 ? { groups: remainingGroups } : {}),
    ...(remainingPins.length > 0 ? { pins: Object.fromEntries(remainingPins) } : {}),
  }
}

/** Moves bricks to `positions`, which is keyed by node id. */
export function moveNodes(graph: Graph, positions: ReadonlyMap<string, Point>): Edit {
  const nodes = graph.nodes.map((node) => {
    const to = positions.get(node.id)
    return to && (to.x !== node.position.x || to.y !== node.position.y) ? { ...node, position: { x: to.x, y: to.y } } : node
  })
  // If no position changed, the same graph is returned, so that the move is not an edit.
  return { graph: nodes.every((node, at) => node === graph.nodes[at]) ? graph : { ...graph, nodes } }
}

/** Whether two port references are the same. */
export const samePort = (a: PortRef, b: PortRef): boolean => a.node === b.node && a.port === b.port

/** Adds a wire. An input has at most one, so this replaces any that ends there. */
export function connect(graph: Graph, from: PortRef, to: PortRef): Edit {
  const wire: Wire = { from: { node: from.node, port: from.port }, to: { node: to.node, port: to.port } }
  return { graph: { ...graph, wires: [...graph.wires.filter((other) => !samePort(other.to, to)), wire] } }
}

/** Removes the wires that end at these inputs. */
export function removeWires(graph: Graph, ends: readonly PortRef[]): Edit {
  return { graph: { ...graph, wires: graph.wires.filter(({ to }) => !ends.some((end) => samePort(end, to))) } }
}

/** The horizontal distance from one brick to the next, with room for a wire, px. */
const COLUMN_STEP = 264

/** Shifts everything at or right of the x coordinate `from` to the right. */
export const pushRight = (graph: Graph, from: number, by: number): Graph =>
  moveNodes(graph, new Map(graph.nodes.flatMap(({ id, position: { x, y } }) => (x >= from ? [[id, snap({ x: x + by, y })]] : [])))).graph

/** The ports through which a brick is spliced into a wire. */
export interface SplicePorts {
  in: string
  /** Absent for a brick that tests the value but outputs none. The original wire then stays. */
  out?: string
  /** The signal output that starts the wire’s target, if the brick decides whether that runs. */
  gate?: string
  /** For a filter in a signal wire: its input for the value to test, and the target’s input that has this value. */
  tests?: { own: string; target: string }
}

/** Splices a new brick into a wire, and shifts the bricks on its right to make room. */
export function spliceNode(
  graph: Graph,
  brick: { id: string; version: number },
  to: PortRef,
  through: SplicePorts,
  config: GraphNode['config'] = {},
): Edit {
  const wire = graph.wires.find((other) => samePort(other.to, to))
  const room = roomBefore(graph, wire?.from.node, to.node)
  if (!room) return { graph }
  const added = addNode(room.graph, brick, room.place, config)
  return { ...passThrough(added.graph, wire?.from, added.id, to, through), selection: [added.id] }
}

/** Adds the wires that connect a brick between an output and an input. Its signal stays pending if the target already waits for one. */
export function passThrough(graph: Graph, from: PortRef | undefined, node: string, to: PortRef, through: SplicePorts): Edit {
  const sourceOf = (port: string) => graph.wires.find((wire) => samePort(wire.to, { node: to.node, port }))?.from
  const { tests, out, gate } = through
  const tested = tests && sourceOf(tests.target)
  let wired = from ? connect(graph, from, { node, port: through.in }).graph : graph
  if (tests && tested) wired = connect(wired, tested, { node, port: tests.own }).graph
  if (out !== undefined) wired = connect(wired, { node, port: out }, to).graph
  if (gate === undefined) return { graph: wired }
  const control = { from: { node, port: gate }, to: { node: to.node, port: 'run' } }
  return sourceOf('run') ? { graph: wired, pendingWire: control } : connect(wired, control.from, control.to)
}

/**
 * Returns the position for a brick between two others, and the graph with the bricks on its right shifted to make room. Undefined if the
 * target no longer exists.
 */
export function roomBefore(graph: Graph, from: string | undefined, to: string): { graph: Graph; place: Point } | undefined {
  const nodes = new Map(graph.nodes.map((node) => [node.id, node.position]))
  const start = from === undefined ? undefined : nodes.get(from)
  const end = nodes.get(to)
  if (!end) return undefined
  const isLeftToRight = start && end.x - start.x > COLUMN_STEP / 2
  const place = isLeftToRight
    ? { x: start.x + COLUMN_STEP, y: (start.y + end.y) / 2 }
    : start
      ? { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }
      : { x: end.x - 240, y: end.y }
  const missingWidth = isLeftToRight ? start.x + 2 * COLUMN_STEP - end.x : 0
  return { graph: missingWidth > 0 ? pushRight(graph, end.x, missingWidth) : graph, place: snap(place) }
}

/** Renames the workflow. */
export const rename = (graph: Graph, name: string): Edit => ({ graph: { ...graph, name: truncate(name, 120) } })
