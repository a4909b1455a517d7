import { excerptName } from '@/app/_format/format-setting'
import { brickLayoutOf, zoneOf } from '@/app/_graph/brick-layout'
import { hasKind } from '@/app/_graph/custom-bricks'
import { bricksInside } from '@/app/_graph/instances'
import { type Catalogue, findBrick, type Graph, type GraphNode } from '@/engine/core'
import { staleReason } from '../dry-run/stale-reason'
import type { Json } from '../edit/config'
import type { Compiled } from '../state/compiled'
import { type FindTerm, parseQuery } from './query'

/** The graph to search, and the other data that a search uses. */
export interface SearchContext {
  graph: Graph
  compiled: Compiled
  catalogue: Catalogue
  /** The graph of the last dry run: what changed since is stale. */
  ran?: Graph | undefined
}

type Test = (node: GraphNode, value: string) => boolean

/** The ids of the bricks that meet every term of a search, in reading order; all of them when there is no term. Never throws. */
export function findBricks(searchContext: SearchContext, query: string): string[] {
  const terms = parseQuery(query)
  const tests = testsOf(searchContext)
  const meets = (node: GraphNode, { key, value, negated }: FindTerm) => tests[key ?? 'text'](node, value) !== negated
  return searchContext.graph.nodes
    .filter((node) => terms.every((term) => meets(node, term)))
    .sort((a, b) => a.position.x - b.position.x || a.position.y - b.position.y || (a.id < b.id ? -1 : 1))
    .map(({ id }) => id)
}

function testsOf(searchContext: SearchContext): Record<NonNullable<FindTerm['key']> | 'text', Test> {
  const { graph, compiled, catalogue } = searchContext
  const withInner = (node: GraphNode) => [node, ...bricksInside(graph, node.id)]
  const brickOf = ({ brick, version }: GraphNode) => findBrick(catalogue, brick, version)
  const states = statesOf(searchContext)
  return {
    text: (node, value) => textsOf(searchContext, node).some((text) => text.toLowerCase().includes(value)),
    is: (node, value) => states[value]?.(node) ?? false,
    type: ({ id }, value) => {
      const view = compiled.views[id]
      const inputs = Object.values(view?.inputs ?? {}).flatMap(({ wired, accepts }) => (wired === undefined ? accepts : [wired]))
      return [...inputs, ...Object.values(view?.outputs ?? {})].some((type) => type.toLowerCase().startsWith(value))
    },
    brick: (node, value) => withInner(node).some(({ brick }) => brick.toLowerCase().startsWith(value)),
    zone: (node, value) => zoneOf(brickOf(node), compiled.views[node.id])?.startsWith(value) ?? false,
    has: (node, value) => 'note'.startsWith(value) && notesBeside(searchContext, node).length > 0,
  }
}

function statesOf({ graph, compiled, catalogue, ran }: SearchContext): Readonly<Record<string, (node: GraphNode) => boolean>> {
  const reached = reachedFromTriggers(graph, catalogue)
  const feeding = new Set(graph.wires.map(({ from }) => from.node))
  const writes = (node: GraphNode) => hasKind(findBrick(catalogue, node.brick, node.version), 'settle', 'effect')
  const hasDiagnostic =
    (severity: 'error' | 'warning') =>
    ({ id }: GraphNode) =>
      compiled.result.diagnostics.some((one) => one.node === id && one.severity === severity)
  return Object.assign(Object.create(null), {
    invalid: hasDiagnostic('error'),
    warning: hasDiagnostic('warning'),
    unused: (node: GraphNode) => !reached.has(node.id) || (!feeding.has(node.id) && !writes(node)),
    disabled: (node: GraphNode) => node.disabled === true,
    pinned: (node: GraphNode) =>
      [node, ...bricksInside(graph, node.id)].some(({ id }) => Object.keys(graph.meta.pins?.[id] ?? {}).length > 0),
    stale: ({ id }: GraphNode) => ran !== undefined && staleReason(ran, graph, id) !== undefined,
  })
}

function reachedFromTriggers(graph: Graph, catalogue: Catalogue): Set<string> {
  const reached = new Set(
    graph.nodes.filter(({ brick, version }) => findBrick(catalogue, brick, version)?.kind === 'trigger').map(({ id }) => id),
  )
  const next = new Map<string, string[]>()
  for (const { from, to } of graph.wires) next.set(from.node, [...(next.get(from.node) ?? []), to.node])
  // A set grows while it is walked, so this visits each brick once.
  for (const id of reached) for (const other of next.get(id) ?? []) reached.add(other)
  return reached
}

/** A brick’s searchable texts: its names, settings, inner bricks, group and nearby notes. */
function textsOf(searchContext: SearchContext, node: GraphNode): string[] {
  const { graph, catalogue } = searchContext
  return [
    ...[node, ...bricksInside(graph, node.id)].flatMap(({ id, name = '', brick, version, config }) => {
      const { title = '', summary = '' } = findBrick(catalogue, brick, version) ?? {}
      return [id, name, brick, title, summary, ...leaves(config)]
    }),
    ...(graph.meta.groups ?? []).filter(({ nodes }) => nodes.includes(node.id)).map(({ name }) => name),
    ...notesBeside(searchContext, node).map(({ text }) => text),
  ]
}

function leaves(value: Json): string[] {
  const entry = excerptName(value)
  if (entry !== undefined) return [entry]
  if (Array.isArray(value)) return value.flatMap(leaves)
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(leaves)
  return value === null ? [] : [String(value)]
}

const NO_WIRES = { inputs: [], outputs: [] }

/** A note within this many pixels of a brick is about it. */
const NOTE_DISTANCE = 32

function notesBeside({ graph, catalogue, compiled }: SearchContext, node: GraphNode) {
  const { notes = [] } = graph.meta
  if (notes.length === 0) return []
  const { x, y } = node.position
  const { width, height } = brickLayoutOf(node, findBrick(catalogue, node.brick, node.version), compiled.views[node.id], NO_WIRES, false)
  return notes.filter(
    ({ position, size }) =>
      position.x < x + width + NOTE_DISTANCE &&
      position.x + size.width > x - NOTE_DISTANCE &&
      position.y < y + height + NOTE_DISTANCE &&
      position.y + size.height > y - NOTE_DISTANCE,
  )
}
