import { canonicalJson } from '@/bricks/kit'
import { sniffFormat } from '@/bricks/kit/text-format'
import { type Catalogue, findBrick, type Graph, INPUT_VALUES, newestBrick } from '@/engine/core'
import {
  type ConfirmedGraph,
  type ConfirmedSource,
  choicesOfReader,
  confirmReader,
  READERS,
  type ReaderInGraph,
  type SourceChoices,
} from '@/engine/workflow/source'
import { initialSettings } from '../catalogue/brick-metadata'
import { addNode, connect, samePort } from '../edit/nodes'
import { resolveCurrentInputs } from '../inspector/data/current-inputs'
import type { DryRunState } from '../state/dry-run'
import { findDeparture } from './compare/compare-responses'
import { tracesOfRefusal } from './refusals'
import type { SourceRequest } from './request/fetch-response'
import { withSample } from './samples'

const FETCH_OFFSET_X = 264

const inputOf = ({ node, format }: ReaderInGraph) => ({ node: node.id, port: READERS[format].input })

const isUnwired = ({ wires }: Graph, reader: ReaderInGraph): boolean =>
  reader.node.config[INPUT_VALUES] === undefined && !wires.some(({ to }) => samePort(to, inputOf(reader)))

/**
 * Returns the request that gives a reader’s input: that of its HTTP fetch, or an empty one if nothing is wired to it. It is undefined if
 * the input depends on other bricks, so that only a dry run can give it.
 */
export function requestOf(graph: Graph, reader: ReaderInGraph): SourceRequest | undefined {
  const fetch = reader.fetch?.node
  if (!fetch) return isUnwired(graph, reader) ? {} : undefined
  const hasInputs = fetch.config[INPUT_VALUES] !== undefined || graph.wires.some(({ to }) => to.node === fetch.id && to.port !== 'run')
  return hasInputs ? undefined : fetch.config
}

/** Returns what a reader received in the last dry run, as text. If it refused that, this is the response that it refused. */
export function lastResponseOf(graph: Graph, reader: ReaderInGraph, { run, seenBy, inputs }: DryRunState): string | undefined {
  const { node, port } = inputOf(reader)
  const done = run.state === 'done' && !run.sample ? run : undefined
  const traces = done && tracesOfRefusal(done, node)
  // The text of a JSON response has its fields in their order.
  const fetched = reader.fetch && traces?.[reader.fetch.node.id]?.outputs.text
  if (typeof fetched === 'string') return fetched
  const input =
    traces?.[node]?.inputs[port] ?? resolveCurrentInputs(graph, node, { result: done?.result, seenBy, edited: inputs[node] })[port]
  if (input === undefined || input === null) return undefined
  return typeof input === 'string' && reader.format !== 'json' ? input : canonicalJson(input)
}

/** Returns the choices that a reader’s settings imply for a response. With `mayChangeFormat`, the response may need another reader. */
export function startingChoices(
  { node, format, confirmed }: ReaderInGraph,
  catalogue: Catalogue,
  text: string,
  mayChangeFormat: boolean,
): SourceChoices {
  const brick = findBrick(catalogue, node.brick, node.version)
  const initial = brick ? initialSettings(brick, {}) : {}
  // A brick fresh from the palette says nothing about the response.
  if (Object.entries(node.config).every(([name, value]) => value === initial[name])) return mayChangeFormat ? {} : { format }
  if (confirmed) return choicesAfter({ format, confirmed }, text, mayChangeFormat)
  return mayChangeFormat && hasOtherFormat(text, format) ? {} : choicesOfReader(format, node.config, text)
}

/** A table in a web page is read as CSV. */
const hasOtherFormat = (text: string, format: ConfirmedSource['format']): boolean =>
  (sniffFormat(text) ?? format).replace('html', 'csv') !== format

/** Returns the choices that confirm a response as an earlier one was confirmed. */
export function choicesAfter(
  { format, confirmed }: Pick<ConfirmedSource, 'format' | 'confirmed'>,
  text: string,
  mayChangeFormat: boolean,
): SourceChoices {
  const departure = findDeparture({ format, confirmed }, text)
  if (mayChangeFormat && departure && hasOtherFormat(text, format)) return {}
  const choices = choicesOfReader(format, { confirmed }, text)
  // If the field that stated the unit has changed, the unit is proposed again.
  const unit = confirmed.value.unit
  // A trace has no facts of a fault, so this parses the reader’s message.
  const hasOtherUnit = unit && departure?.message.endsWith(`but was “${unit}”.`)
  return hasOtherUnit ? { ...choices, unit: undefined } : choices
}

/** Confirms a reader, and stores its response. A reader without an input first gets an HTTP fetch, which the trigger starts. */
export function confirmInGraph(
  graph: Graph,
  catalogue: Catalogue,
  reader: ReaderInGraph,
  source: ConfirmedSource,
  sample: string,
): ConfirmedGraph {
  const newestVersion = (brick: string) => newestBrick(catalogue, brick)?.version ?? 1
  let wired = graph
  if (isUnwired(graph, reader)) {
    const { x, y } = reader.node.position
    const fetch = addNode(graph, { id: 'http-fetch', version: newestVersion('http-fetch') }, { x: x - FETCH_OFFSET_X, y })
    wired = connect(fetch.graph, { node: fetch.id, port: READERS[reader.format].output }, inputOf(reader)).graph
    const trigger = graph.nodes.find(
      ({ brick, version, disabled }) => !disabled && findBrick(catalogue, brick, version)?.kind === 'trigger',
    )
    if (trigger) wired = connect(wired, { node: trigger.id, port: 'run' }, { node: fetch.id, port: 'run' }).graph
  }
  const confirmed = confirmReader(wired, reader.node.id, source, newestVersion)
  return { ...confirmed, graph: withSample(confirmed.graph, reader.node.id, sample) }
}
