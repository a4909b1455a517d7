import {
  allNodeIds,
  expandGraph,
  type Graph,
  type GraphNode,
  instancesAround,
  movedPaths,
  type SourcesFix,
  sampleKeysOf,
  unpackBrick,
  updateParameters,
} from '@/engine/core'
import {
  asProposed,
  choicesOf,
  describePriceGuess,
  downstreamOf,
  placeProposedRange,
  proposeSource,
  sourcesIn,
  withPriceGuess,
  withSource,
} from '@/engine/workflow/source'
import { sampleOf, withSample } from '../../source/samples'
import { same } from '../../versions/same'
import { type Edit, removeNodes, samePort } from '../nodes'

/** The room of one card, with the gap to the next. */
const CELL = { width: 264, height: 300 }

/**
 * Replaces the bricks of several sources and their average with one Sources brick. All other bricks keep their ids, on which their state and
 * their feeds’ addresses depend. Returns undefined if the fix no longer fits the graph.
 */
export function replaceWithSources(packed: Graph, fix: SourcesFix): (Edit & { notes: string[] }) | undefined {
  const graph = unpackAround(packed, [...fix.removes, ...fix.moves.map(({ node }) => node)])
  const removed = graph.nodes.filter(({ id }) => fix.removes.includes(id))
  const run = graph.wires.find(({ to }) => fix.moves.some(({ node }) => samePort(to, { node, port: 'run' })))?.from
  if (!run || removed.length < fix.removes.length) return undefined
  const usedIds = allNodeIds(graph)
  let id = 'sources'
  for (let count = 2; usedIds.has(id); count++) id = `sources-${count}`
  const least = (axis: 'x' | 'y') => Math.min(...removed.map(({ position }) => position[axis]))
  const config = withPriceGuess(markProposals(graph, fix))
  const node = { id, brick: 'sources', version: 3, config, position: { x: least('x'), y: least('y') } }

  const wires = graph.wires.map((wire) => (wire.from.node === fix.node ? { ...wire, from: { node: id, port: 'value' } } : wire))
  const groups = graph.meta.groups?.map((group) => (group.nodes.includes(fix.node) ? { ...group, nodes: [...group.nodes, id] } : group))
  const added = {
    ...graph,
    nodes: [...graph.nodes, node],
    wires: [...wires, { from: run, to: { node: id, port: 'run' } }],
    meta: { ...graph.meta, ...(groups && { groups }) },
  }
  const replaced = moveParameters(removeNodes(added, new Set(fix.removes)).graph, fix, id)
  const sampled = sampleKeysOf(node).reduce((edited, key, at) => {
    const sample = sampleAt(graph, fix, at)
    return sample === undefined ? edited : withSample(edited, key, sample)
  }, replaced)
  return { graph: placeProposedRange(closeGap(sampled, node), id), selection: [id], notes: describePriceGuess(fix.config, config) }
}

const sampleAt = (graph: Graph, { moves }: SourcesFix, entry: number) =>
  sampleOf(graph, moves.filter(({ path }) => path[0] === 'confirmed')[entry]?.node ?? '')

/** A Bound does not record who chose its range. It counts as proposed if its source’s sample gives the same one, and no parameter fills it. */
function markProposals(graph: Graph, fix: SourcesFix): GraphNode['config'] {
  const filled = (graph.meta.parameters ?? []).flatMap(({ settings }) => settings.flatMap((binding) => movedPaths(fix, binding)))
  return sourcesIn(fix.config).reduce((config, source, at) => {
    const sample = sampleAt(graph, fix, at)
    if (!source?.guards.range || sample === undefined || filled.some((path) => path[1] === at && path[3] === 'range')) return config
    const { format, confirmed, combine, guards } = source
    const { range } = proposeSource(sample, { format, ...choicesOf(confirmed) }, { nowMs: Date.now(), combine }).guards
    return same(range, guards.range) ? withSource(config, { ...source, guards: asProposed(guards) }, at) : config
  }, fix.config)
}

/** Unpacks the custom bricks around some bricks, which keeps the ids of everything inside them. */
function unpackAround(graph: Graph, ids: readonly string[]): Graph {
  const instances = new Set(ids.flatMap((id) => instancesAround(expandGraph(graph), id)))
  return [...instances].reduce((edited, { node }) => {
    const unpacked = unpackBrick(edited, node.id)
    return unpacked.ok ? unpacked.graph : edited
  }, graph)
}

function moveParameters(graph: Graph, fix: SourcesFix, id: string): Graph {
  const parameters = graph.meta.parameters?.flatMap((parameter) => {
    const settings = parameter.settings.flatMap((binding) => [
      ...(fix.removes.includes(binding.node) ? [] : [binding]),
      ...movedPaths(fix, binding).map((path) => ({ ...binding, node: id, path })),
    ])
    return settings.length > 0 ? [{ ...parameter, settings }] : []
  })
  return parameters ? updateParameters(graph, parameters) : graph
}

/** Moves the bricks after the new one next to it, and all of them down until they cover no other brick. */
function closeGap(graph: Graph, start: GraphNode): Graph {
  const after = downstreamOf(graph, start.id)
  const columns = new Map([[start.id, 0]])
  // Each pass settles one more column. The bound ends the loop if the wires form a cycle.
  for (let pass = 0, isSettled = false; !isSettled && pass < after.length; pass++) {
    isSettled = true
    for (const { from, to } of graph.wires) {
      const column = columns.get(from.node)
      if (column === undefined || column < (columns.get(to.node) ?? 0)) continue
      columns.set(to.node, column + 1)
      isSettled = false
    }
  }
  const rows: number[] = []
  const cells = [...columns].map(([id, column]) => {
    const row = rows[column] ?? 0
    rows[column] = row + 1
    return { id, x: start.position.x + column * CELL.width, y: start.position.y + row * CELL.height }
  })
  // A brick above the removed ones did not reach down to them.
  const others = graph.nodes.filter(({ id, position }) => !columns.has(id) && position.y >= start.position.y)
  const covers = (drop: number) =>
    cells.some(({ x, y }) =>
      others.some(({ position }) => Math.abs(position.x - x) < CELL.width - 24 && Math.abs(position.y - y - drop) < CELL.height),
    )
  let drop = 0
  while (covers(drop)) drop += CELL.height / 4
  const positions = new Map(cells.map(({ id, x, y }) => [id, { x, y: y + drop }]))
  return { ...graph, nodes: graph.nodes.map((node) => ({ ...node, position: positions.get(node.id) ?? node.position })) }
}
