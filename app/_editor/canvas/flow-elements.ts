import type { Edge, Node, Position } from '@xyflow/react'
import { type BrickLayout, labelOfPort } from '@/app/_graph/brick-layout'
import type { Box, Point } from '@/app/_graph/geometry'
import type { Graph, GraphNode, Wire } from '@/engine/core'
import { routeWire } from '../edit/layout/route'
import type { Compiled } from '../state/compiled'
import { wireKey } from '../state/store'
import { cardTexts } from '../texts/cards'
import { sameBrick } from './nodes/brick-layout-cache'
import { bypassWires, isPerWorker } from './wires/instance-wires'

/** A brick on the canvas. */
export type BrickNode = Node<{ node: GraphNode; brickLayout: BrickLayout }, 'brick'>

/** A wire on the canvas: its corner points, its type, and whether each worker has its own value. */
export type WireEdge = Edge<{ wire: Wire; points: Point[]; type: string; perWorker: boolean; refused: boolean }, 'wire'>

/** Below this zoom a brick is a block with its name, and a wire one line. */
export const OVERVIEW_ZOOM = 0.35
/** Above this many bricks, the zoomed-out view is one bitmap. Smaller graphs keep DOM elements, which assistive technology can read. */
export const LARGE_GRAPH_BRICKS = 150
/** Wires are routed around bricks only in graphs with at most this many bricks. */
const MAX_BRICKS_FOR_ROUTING = 150
/** The size of a port’s pointer target, px. */
export const HANDLE = 24
// These are string literals because this module also runs on the server, where React Flow is not loaded.
const POSITIONS = { left: 'left' as Position, right: 'right' as Position, top: 'top' as Position, bottom: 'bottom' as Position }

/** The inputs of a wire’s cached route: the nodes at its ends, with their positions and layouts. */
interface RouteInputs {
  from: GraphNode
  to: GraphNode
  fromLayout: BrickLayout
  toLayout: BrickLayout
}

/**
 * Converts successive graphs to React Flow nodes and edges. It reuses unchanged objects, so that the canvas re-renders only what changed.
 */
export class FlowElementCache {
  private nodes = new Map<string, BrickNode>()
  private nodeList: BrickNode[] = []
  private edges = new Map<string, WireEdge>()
  private ends = new WeakMap<WireEdge, RouteInputs>()
  private edgeList: WireEdge[] = []
  private lastNodeInputs: { graph: Graph; brickLayouts: ReadonlyMap<string, BrickLayout>; selection: ReadonlySet<string> } | undefined
  private lastEdgeInputs:
    | { graph: Graph; brickLayouts: ReadonlyMap<string, BrickLayout>; selectedWires: ReadonlySet<string>; compiled: Compiled }
    | undefined

  /** Returns the bricks as React Flow nodes. Sizes and ports are given, so rendering does not wait for DOM measurement. */
  nodesOf(graph: Graph, brickLayouts: ReadonlyMap<string, BrickLayout>, selection: ReadonlySet<string>): BrickNode[] {
    const last = this.lastNodeInputs
    this.lastNodeInputs = { graph, brickLayouts, selection }
    // Fast path: if bricks have only moved, only their nodes are rebuilt.
    const moved = last?.brickLayouts === brickLayouts && last.selection === selection ? movedBetween(last.graph, graph) : undefined
    if (moved && [...moved.keys()].every((id) => this.nodes.has(id))) {
      if (moved.size === 0) return this.nodeList
      for (const [id, node] of moved) {
        const before = this.nodes.get(id)
        if (before) this.nodes.set(id, { ...before, position: node.position, data: { node, brickLayout: before.data.brickLayout } })
      }
      this.nodeList = this.nodeList.map((node) => (moved.has(node.id) ? (this.nodes.get(node.id) ?? node) : node))
      return this.nodeList
    }
    const next = new Map<string, BrickNode>()
    for (const node of graph.nodes) {
      const brickLayout = brickLayouts.get(node.id)
      if (!brickLayout) continue
      const before = this.nodes.get(node.id)
      const selected = selection.has(node.id)
      next.set(
        node.id,
        before && before.data.node === node && before.data.brickLayout === brickLayout && before.selected === selected
          ? before
          : {
              id: node.id,
              type: 'brick',
              position: node.position,
              data: before && before.data.node === node && before.data.brickLayout === brickLayout ? before.data : { node, brickLayout },
              selected,
              width: brickLayout.width,
              height: brickLayout.height,
              measured: { width: brickLayout.width, height: brickLayout.height },
              ariaLabel: `${brickLayout.title}${brickLayout.isCustom ? ', custom brick' : ''}${node.disabled ? ', disabled' : ''}${brickLayout.subtitle ? `, ${brickLayout.subtitle}` : ''}`,
              handles: brickLayout.ports.map(({ id, side, x, y }) => ({
                id,
                type: side === 'left' || side === 'top' ? ('target' as const) : ('source' as const),
                position: POSITIONS[side],
                x: x - HANDLE / 2,
                y: y - HANDLE / 2,
                width: HANDLE,
                height: HANDLE,
              })),
            },
      )
    }
    this.nodes = next
    this.nodeList = reuseIfEqual(this.nodeList, [...next.values()])
    return this.nodeList
  }

  /** Returns the wires as React Flow edges. */
  edgesOf(
    graph: Graph,
    brickLayouts: ReadonlyMap<string, BrickLayout>,
    selectedWires: ReadonlySet<string>,
    compiled: Compiled,
  ): WireEdge[] {
    const last = this.lastEdgeInputs
    this.lastEdgeInputs = { graph, brickLayouts, selectedWires, compiled }
    const same =
      last?.brickLayouts === brickLayouts &&
      last.selectedWires === selectedWires &&
      last.compiled === compiled &&
      last.graph.wires === graph.wires &&
      last.graph
    const moved = same && graph.nodes.length > MAX_BRICKS_FOR_ROUTING ? movedBetween(same, graph) : undefined
    return moved ? this.moveEdges(moved) : this.drawEdges(graph, brickLayouts, selectedWires, compiled)
  }

  /** Reroutes only the wires of moved bricks. That is enough in a large graph, where wires do not avoid other bricks. */
  private moveEdges(moved: ReadonlyMap<string, GraphNode>): WireEdge[] {
    const next = this.edgeList.map((edge) => {
      if (!moved.has(edge.source) && !moved.has(edge.target)) return edge
      const before = this.ends.get(edge)
      if (!before || !edge.data) return edge
      const ends = { ...before, from: moved.get(edge.source) ?? before.from, to: moved.get(edge.target) ?? before.to }
      const data = { ...edge.data, points: routeOf(edge.data.wire, ends, [])?.points ?? edge.data.points }
      const kept = sameRoute(edge.data, data) ? edge : { ...edge, data }
      this.ends.set(kept, ends)
      this.edges.set(kept.id, kept)
      return kept
    })
    this.edgeList = reuseIfEqual(this.edgeList, next)
    return this.edgeList
  }

  private drawEdges(
    graph: Graph,
    brickLayouts: ReadonlyMap<string, BrickLayout>,
    selectedWires: ReadonlySet<string>,
    compiled: Compiled,
  ): WireEdge[] {
    const nodes = new Map(graph.nodes.map((node) => [node.id, node]))
    const boxes: Box[] =
      graph.nodes.length > MAX_BRICKS_FOR_ROUTING
        ? []
        : graph.nodes.flatMap(({ id, position }) => {
            const brickLayout = brickLayouts.get(id)
            return brickLayout ? [{ x: position.x, y: position.y, width: brickLayout.width, height: brickLayout.height }] : []
          })
    const invalidWires = new Set(
      compiled.result.diagnostics.flatMap(({ code, node, port }) => (code === 'type_mismatch' && node && port ? [`${node}.${port}`] : [])),
    )
    const bypassedWires = graph.nodes.some(({ disabled }) => disabled) ? bypassWires(graph) : NO_WIRES
    const next = new Map<string, WireEdge>()
    for (const wire of graph.wires) {
      const ends = endsOf(wire, nodes, brickLayouts)
      if (!ends) continue
      const key = wireKey(wire)
      const before = this.edges.get(key)
      // If wires do not avoid bricks, a route depends only on its ends, so it can be reused.
      const isRouteCached = boxes.length === 0 && before?.data?.wire === wire && sameEnds(this.ends.get(before), ends)
      const found = isRouteCached && before?.data ? before.data : routeOf(wire, ends, boxes)
      if (!found) continue
      const { from, to } = wire
      const way = ends.fromLayout.isCustom ? { ...found, perWorker: found.type !== 'signal' && isPerWorker(graph, compiled, from) } : found
      const refused = invalidWires.has(`${to.node}.${to.port}`)
      const selected = selectedWires.has(key)
      const className = !(ends.from.disabled || ends.to.disabled) ? '' : bypassedWires.has(wire) ? 'wire-passing' : 'wire-cut'
      const ariaLabel = cardTexts.names.wire(
        ends.fromLayout.title,
        labelOfPort(ends.fromLayout, from.port, 'output'),
        ends.toLayout.title,
        labelOfPort(ends.toLayout, to.port, 'input'),
      )
      const data = before?.data && before.data.wire === wire && before.data.refused === refused && sameRoute(before.data, way)
      const kept =
        data && before.selected === selected && before.className === className && before.ariaLabel === ariaLabel ? before : undefined
      const edge: WireEdge = kept ?? {
        id: key,
        type: 'wire',
        source: from.node,
        target: to.node,
        sourceHandle: from.port,
        targetHandle: to.port,
        className,
        selected,
        ariaLabel,
        data: data && before.data ? before.data : { ...way, wire, refused },
      }
      this.ends.set(edge, ends)
      next.set(key, edge)
    }
    this.edges = next
    this.edgeList = reuseIfEqual(this.edgeList, [...next.values()])
    return this.edgeList
  }
}

const NO_WIRES: ReadonlySet<Wire> = new Set()

function endsOf(
  { from, to }: Wire,
  nodes: ReadonlyMap<string, GraphNode>,
  brickLayouts: ReadonlyMap<string, BrickLayout>,
): RouteInputs | undefined {
  const ends = {
    from: nodes.get(from.node),
    to: nodes.get(to.node),
    fromLayout: brickLayouts.get(from.node),
    toLayout: brickLayouts.get(to.node),
  }
  return ends.from && ends.to && ends.fromLayout && ends.toLayout
    ? { from: ends.from, to: ends.to, fromLayout: ends.fromLayout, toLayout: ends.toLayout }
    : undefined
}

const sameEnds = (a: RouteInputs | undefined, b: RouteInputs): boolean =>
  a !== undefined && a.from === b.from && a.to === b.to && a.fromLayout === b.fromLayout && a.toLayout === b.toLayout

/** Returns a wire’s corner points and type, or undefined if one of its ports is missing. */
function routeOf({ from, to }: Wire, ends: RouteInputs, boxes: readonly Box[]): WireRoute | undefined {
  const start = wireEndAt(ends.from.position, ends.fromLayout, from.port, 'out')
  const stop = wireEndAt(ends.to.position, ends.toLayout, to.port, 'in')
  if (!start || !stop) return undefined
  const { type } = start
  const perWorker = type !== 'signal' && ends.fromLayout.zone === 'worker' && !ends.fromLayout.agreed
  return { points: routeWire(start, stop, boxes), type, perWorker }
}

type WireRoute = Pick<NonNullable<WireEdge['data']>, 'points' | 'type' | 'perWorker'>

function wireEndAt(brickPosition: Point, brickLayout: BrickLayout, port: string, way: 'in' | 'out') {
  const sides = way === 'in' ? ['left', 'top'] : ['right', 'bottom']
  const found = brickLayout.ports.find(({ id, side }) => id === port && sides.includes(side))
  return found && { x: brickPosition.x + found.x, y: brickPosition.y + found.y, side: found.side, type: found.type }
}

const sameRoute = (a: WireRoute, b: WireRoute): boolean =>
  a === b ||
  (a.type === b.type &&
    a.perWorker === b.perWorker &&
    a.points.length === b.points.length &&
    a.points.every((point, at) => point.x === b.points[at]?.x && point.y === b.points[at]?.y))

/** Returns the bricks that moved between two graphs, or undefined if more than positions changed. */
function movedBetween(before: Graph, after: Graph): ReadonlyMap<string, GraphNode> | undefined {
  const moved = new Map<string, GraphNode>()
  if (before.nodes === after.nodes) return moved
  if (before.nodes.length !== after.nodes.length) return undefined
  for (const [at, node] of after.nodes.entries()) {
    const other = before.nodes[at]
    if (node === other) continue
    if (other === undefined || !sameBrick(other, node) || other.disabled !== node.disabled) return undefined
    moved.set(node.id, node)
  }
  return moved
}

/** Returns the previous array if its items are the same, because React Flow scans every new array. */
const reuseIfEqual = <T>(before: T[], next: T[]): T[] =>
  before.length === next.length && before.every((one, at) => one === next[at]) ? before : next
