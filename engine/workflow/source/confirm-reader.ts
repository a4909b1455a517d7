import { Fault } from '../../../bricks/kit'
import type { Graph, GraphNode, PortRef, Wire } from '../graph/graph'
import { INPUT_VALUES } from '../graph/input-values'
import { detachSetting } from '../graph/parameters/edit-parameters'
import { syncParameters } from '../graph/parameters/sync-parameters'
import { type AddBrick, type ConfirmedSource, drawSource, READERS } from './draw-sources'
import { textTypeSetting } from './field/field-reader'
import { consumersOf, downstreamOf, findReader, type ReaderInGraph } from './find-reader'

const COLUMN_WIDTH = 280

/** Settings that change what a reader outputs, and that a confirmation cannot hold. */
const LOST_SETTINGS: readonly [applies: (config: GraphNode['config']) => boolean, note: string][] = [
  [({ scale }) => scale !== undefined, 'The reader no longer rounds its value. Add a Round brick if you need that.'],
  [
    ({ ifMissing, ifNone }) => ifMissing === 'default' || (ifNone ?? 'fail') !== 'fail',
    'A missing value now fails the run, without a default.',
  ],
]

/** A graph after an edit, and what the edit changed besides the reader, in sentences for the user. */
export interface ConfirmedGraph {
  graph: Graph
  notes: string[]
}

/**
 * Confirms a reader in place. It becomes the newest reader of the source’s format, and the confirmation replaces its settings. Its HTTP
 * fetch takes `source.request`, unless that is empty. List, Max age and Bound are added only where the graph lacks them.
 * @throws {Fault} `bad_confirmation` if the brick is no reader.
 */
export function confirmReader(graph: Graph, id: string, source: ConfirmedSource, newestVersion: (brick: string) => number): ConfirmedGraph {
  const reader = findReader(graph, id)
  if (!reader)
    throw new Fault('bad_confirmation', `“${id}” is not a CSV, XML or JSON select brick.`, { remedy: 'Choose one of those bricks.' })
  const notes = LOST_SETTINGS.flatMap(([applies, note]) => (applies(reader.node.config) ? [note] : []))
  const { fetch } = reader
  const isShared = fetch && graph.wires.filter(({ from }) => from.node === fetch.node.id).length > 1
  if (isShared && source.request.url !== undefined && source.request.url !== fetch.node.config.url)
    notes.push(`Other bricks also use the response of “${fetch.node.id}”, and now get that of the new URL. Check them.`)
  const detached = detachParameters(graph, id, notes)
  const readsSameField = reader.confirmed?.value.path === source.confirmed.value.path
  const { textAs, mayBeEmpty } = reader.node.config
  const staysOptional = readsSameField && mayBeEmpty === true && source.format === 'json' && source.confirmed.rows?.take !== 'all'
  const settings = {
    confirmed: source.confirmed,
    ...(readsSameField && textTypeSetting(source, textAs)),
    ...(staysOptional && { mayBeEmpty }),
  }
  const replaced = replaceReader(detached, reader, source, settings, newestVersion)
  const edited = addMissing(fitMaxAge(fitList(replaced, reader, source, notes), id, source, notes), reader, source, newestVersion, notes)
  return { graph: syncParameters(detached, edited), notes }
}

/** A parameter that still filled a replaced setting would write it back. */
export function detachParameters(graph: Graph, id: string, notes: string[]): Graph {
  return (graph.meta.parameters ?? []).reduce((now, { label, settings }) => {
    const own = settings.filter(({ node, path }) => node === id && path[0] !== INPUT_VALUES)
    if (own.length > 0) notes.push(`The parameter “${label}” no longer applies to this reader.`)
    return own.reduce(detachSetting, now)
  }, graph)
}

const isAt = (a: PortRef, b: PortRef): boolean => a.node === b.node && a.port === b.port

const withConfig = (graph: Graph, id: string, config: GraphNode['config']): Graph => ({
  ...graph,
  nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config } : node)),
})

/** Returns the values typed into a brick’s inputs, as a part of its settings. */
const typedInputsOf = ({ config }: GraphNode) => (config[INPUT_VALUES] === undefined ? {} : { [INPUT_VALUES]: config[INPUT_VALUES] })

/** Replaces a reader with the newest one of a format, which gets these settings, and fits its HTTP fetch. */
export function replaceReader(
  graph: Graph,
  reader: ReaderInGraph,
  source: Pick<ConfirmedSource, 'format' | 'request'>,
  settings: GraphNode['config'],
  newestVersion: (brick: string) => number,
): Graph {
  const { node: old, fetch } = reader
  const { brick, input, output } = READERS[source.format]
  const node = { ...old, brick, version: newestVersion(brick), config: { ...typedInputsOf(old), ...settings } }
  const changesFormat = source.format !== reader.format
  const wires = graph.wires.map(({ from, to }) => ({
    from: fetch && changesFormat && isAt(to, fetch.to) ? { ...from, port: output } : from,
    to: isAt(to, { node: old.id, port: READERS[reader.format].input }) ? { ...to, port: input } : to,
  }))
  // A pinned value would hide what the confirmed reader reads.
  const pins = graph.meta.pins && Object.fromEntries(Object.entries(graph.meta.pins).filter(([id]) => id !== old.id))
  const next = {
    ...graph,
    nodes: graph.nodes.map((each) => (each.id === old.id ? node : each)),
    wires,
    meta: { ...graph.meta, ...(pins && { pins }) },
  }
  if (!fetch) return next
  const { expect, ...request } = source.request.url === undefined ? fetch.node.config : source.request
  const format = source.format === 'json' ? expect === 'json' && { expect } : { expect: 'text' }
  return withConfig(next, fetch.node.id, { ...typedInputsOf(fetch.node), ...request, ...format })
}

/** Removes a brick, and wires what it received at `value` to what it fed. */
function bypass(graph: Graph, id: string): Graph {
  const from = graph.wires.find(({ to }) => isAt(to, { node: id, port: 'value' }))?.from
  const wires = graph.wires.flatMap((wire): Wire[] =>
    wire.to.node === id ? [] : wire.from.node !== id ? [wire] : from && wire.from.port === 'value' ? [{ from, to: wire.to }] : [],
  )
  const groups = graph.meta.groups?.map((group) => ({ ...group, nodes: group.nodes.filter((each) => each !== id) }))
  return { ...graph, nodes: graph.nodes.filter((node) => node.id !== id), wires, meta: { ...graph.meta, ...(groups && { groups }) } }
}

function fitList(graph: Graph, { list, ...reader }: ReaderInGraph, { confirmed, combine }: ConfirmedSource, notes: string[]): Graph {
  if (!list || !readsAllRows(reader)) return graph
  if (confirmed.rows?.take !== 'all') {
    notes.push(`The List “${list.node.id}” was removed, because the reader now outputs one value.`)
    return bypass(graph, list.node.id)
  }
  if (combine === undefined || combine === list.combine) return graph
  notes.push(`The List “${list.node.id}” now takes the ${combine} instead of the ${list.combine}.`)
  const convention = combine === 'median' && { convention: 'mean-of-two' }
  return withConfig(graph, list.node.id, { ...list.node.config, operation: combine, ...convention })
}

const readsAllRows = ({ node, confirmed }: Pick<ReaderInGraph, 'node' | 'confirmed'>): boolean =>
  (confirmed ? confirmed.rows?.take : node.config.take) === 'all' || node.config.as === 'json'

/** Adapts each Max age that takes the reader’s time, which is now ISO 8601 text or a period, or no longer exists. */
function fitMaxAge(graph: Graph, id: string, { confirmed: { time } }: ConfirmedSource, notes: string[]): Graph {
  const guards = consumersOf(graph, { node: id, port: 'time' }).filter(({ brick }) => brick === 'max-age')
  return guards.reduce((now, { id: guard, config: { format: _format, dateOrder: _dateOrder, ...config } }) => {
    if (time) return withConfig(now, guard, { ...config, ...(time.format === 'period' && { format: 'period' }) })
    notes.push(`The Max age “${guard}” was removed, because the source has no time.`)
    return bypass(now, guard)
  }, graph)
}

/** Draws the source as for a new workflow, and splices in those of its bricks after the reader that the graph lacks. */
function addMissing(
  graph: Graph,
  before: ReaderInGraph,
  source: ConfirmedSource,
  newestVersion: (brick: string) => number,
  notes: string[],
): Graph {
  const { node: reader, list, maxAge, bound } = findReader(graph, before.node.id) ?? before
  const isWired = consumersOf(graph, { node: reader.id, port: 'value' }).length > 0
  const passesRowsOn = source.confirmed.rows?.take === 'all' && readsAllRows(before) && isWired
  const last = passesRowsOn && list ? list.node : reader
  // A range was proposed for the combined value, and so does not fit rows that the graph treats in its own way.
  const guards = {
    maxAgeMs: maxAge ? undefined : source.guards.maxAgeMs,
    range: bound || (passesRowsOn && !list) ? undefined : source.guards.range,
  }
  const [nodes, wires]: [GraphNode[], Wire[]] = [[], []]
  const add: AddBrick = (brick, config, inputs) => {
    const existing = brick === 'list' && passesRowsOn ? last : brick === 'http-fetch' || brick === reader.brick ? reader : undefined
    const id = existing?.id ?? freeId(brick, graph.nodes)
    if (!existing) {
      const position = { ...last.position, x: last.position.x + COLUMN_WIDTH * (nodes.length + 1) }
      nodes.push({ id, brick, version: newestVersion(brick), config, position })
      wires.push(...Object.entries(inputs).map(([port, from]) => ({ from, to: { node: id, port } })))
    }
    return { id, port: (port) => ({ node: id, port }) }
  }
  const end = { node: last.id, port: 'value' }
  const { value } = drawSource(add, end, { ...source, guards })
  if (maxAge && source.guards.maxAgeMs !== undefined) notes.push(`The Max age “${maxAge.id}” keeps its limit.`)
  if (passesRowsOn && !list) notes.push('The workflow takes these rows as a list, so it may combine them in another way.')
  if (bound && source.guards.range) notes.push(`The Bound “${bound.id}” keeps its range.`)
  const moved = new Set(downstreamOf(graph, last.id))
  const shift = (node: GraphNode) => ({ ...node, position: { ...node.position, x: node.position.x + COLUMN_WIDTH * nodes.length } })
  return {
    ...graph,
    nodes: [...graph.nodes.map((node) => (moved.has(node) ? shift(node) : node)), ...nodes],
    wires: [...graph.wires.map((wire) => (isAt(wire.from, end) ? { ...wire, from: value } : wire)), ...wires],
  }
}

function freeId(brick: string, nodes: readonly GraphNode[]): string {
  let id = brick
  for (let n = 2; nodes.some((node) => node.id === id); n++) id = `${brick}-${n}`
  return id
}
