import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { newestBrick } from '../../workflow/compile/catalogue'
import type { Graph, GraphNode } from '../../workflow/graph/graph'
import {
  type ConfirmedSource,
  choicesOfReader,
  confirmReader,
  findReader,
  mergeChoices,
  type ReaderInGraph,
  withoutCondition,
} from '../../workflow/source'
import { UsageError } from '../command'
import { readFrom } from '../read-graph'
import { drawFeed } from './draw-feed'
import { type FetchedResponse, fetchForReader, fetchRequest, type Network } from './fetch-response'
import { findMismatch } from './find-mismatch'
import { boundOfValue, findOutOfRange, withRange } from './kept-bound'
import { maskKeys, refusePlainKeys } from './plain-keys'
import type { Review } from './print-review'
import type { SourceArgument } from './read-arguments'
import { findDeparture, reviewSource } from './review-source'

/** The reviews of the sources and, if all of them can be confirmed, the workflow that reads them. */
export interface Outcome {
  reviews: Review[]
  graph?: Graph
  notes?: string[]
  /** Why there is no workflow, although each source can be read. */
  objection?: string
}

export const isUrl = (name: string): boolean => /^https?:\/\//i.test(name)

/** Reads a saved response. @throws {Fault} */
const readSaved = (file: string, nowMs: number): Promise<FetchedResponse> => readFrom(file, (text) => ({ text, nowMs }))

function sourceOf({ proposal, combine, guards }: Review, request: GraphNode['config']): ConfirmedSource | undefined {
  const { response, confirmed, result, questions } = proposal
  return response && confirmed && result && questions.length === 0
    ? { request, format: response.format, confirmed, combine, guards }
    : undefined
}

/** Adds the flags’ guards to the proposed ones. @throws {UsageError} for a guard that could not work. */
function guardsOf(
  { guards, confirmed, result }: Pick<Review['proposal'], 'guards' | 'confirmed' | 'result'>,
  { name, guards: given }: SourceArgument,
): Review['guards'] {
  if (result && given.maxAgeMs !== undefined && (!confirmed?.time || confirmed.when))
    throw new UsageError(
      `--max-age needs a time, which ${maskKeys(name, name)} lacks, and cannot be combined with --when. Choose the time with --time.`,
    )
  return result ? { ...guards, ...given } : {}
}

/** Reviews URLs and saved responses, and draws their feed if `feed` is given. @throws {Fault | UsageError} */
export async function confirmSources(
  sources: readonly SourceArgument[],
  { network, nowMs, feed }: { network: Network; nowMs: number; feed: Parameters<typeof drawFeed>[1] | undefined },
): Promise<Outcome> {
  const [reviews, confirmed]: [Review[], ConfirmedSource[]] = [[], []]
  if (feed) sources.forEach(refusePlainKeys)
  let when: Record<string, string> | undefined
  for (const source of sources) {
    const { name, choices, combine, headers } = source
    const request = { url: name, ...(Object.keys(headers).length > 0 && { headers }) }
    const file = source.responseFile ?? (isUrl(name) ? undefined : name)
    const response = await (file === undefined ? fetchRequest(request, choices.format, network) : readSaved(file, nowMs)).catch(
      (error: unknown) => {
        if (error instanceof Error) error.message = maskKeys(error.message, name)
        throw error
      },
    )
    const proposal = reviewSource(response, choices, combine)
    const own = sourceOf({ name, proposal, combine, guards: proposal.guards }, request)
    const live = own?.confirmed.when && withoutCondition({ source: own, sample: response.text, nowMs: response.nowMs }, false)
    const guards = guardsOf({ ...proposal, ...live }, source)
    when ??= live && own.confirmed.when
    reviews.push({ name: maskKeys(name, name), proposal, combine, guards })
    if (own) confirmed.push({ ...(live ?? own), guards })
  }
  const [first, ...others] = confirmed
  if (!first || confirmed.length < sources.length) return { reviews }
  const objection = findMismatch(reviews, sources)
  if (objection) return { reviews, objection }
  if (!feed) return { reviews }
  if (others.length > 0 && reviews.some(({ proposal }) => proposal.confirmed?.when)) throw new UsageError('--when needs a single source.')
  if (confirmed.some(({ confirmed, combine }) => confirmed.value.as !== 'decimal' && combine !== 'count'))
    throw new UsageError('A feed holds a number. Choose one with --value, or leave out --out and take the settings from --json.')
  return { reviews, graph: drawFeed([first, ...others], { ...feed, when }, await loadWholeCatalogue()) }
}

/** Reviews a reader of a workflow, starting from its settings, and confirms it in a copy of the graph. @throws {Fault | UsageError} */
export async function confirmInWorkflow(
  graph: Graph,
  source: SourceArgument,
  { network, nowMs, readerId }: { network: Network; nowMs: number; readerId: string | undefined },
): Promise<Outcome> {
  const reader = chooseReader(graph, readerId)
  const { node, maxAge, bound, list } = reader
  const ownBound = boundOfValue(graph, reader)
  const range = ownBound && source.guards.range
  const existing = ('maxAgeMs' in source.guards && maxAge) || ('range' in source.guards && !range && bound)
  if (existing) throw new UsageError(`The workflow already has that guard. Change the settings of “${existing.id}” in the file.`)
  if (Object.keys(source.headers).length > 0) throw new UsageError('--header needs a URL. A workflow’s request has its own headers.')
  const { format = reader.format, delimiter, headerRow } = source.choices
  const response = await (source.responseFile === undefined
    ? fetchForReader(graph, reader, format, network)
    : readSaved(source.responseFile, nowMs))
  const own = choicesOfReader(reader.format, node.config, response.text)
  // A corrected layout keeps the other choices, whereas the paths of another format mean nothing.
  const kept = { ...own, delimiter: delimiter ?? own.delimiter, headerRow: headerRow ?? own.headerRow }
  const combine = source.combine ?? list?.combine
  const proposal = reviewSource(response, mergeChoices(kept, source.choices), combine)
  const guards = guardsOf(proposal, source)
  const review = {
    name: `${source.name}, reader “${node.id}”`,
    proposal,
    combine,
    guards,
    departure: reader.confirmed && findDeparture(response, reader.confirmed, reader.format),
  }
  const confirmed = sourceOf({ ...review, guards: range ? { ...guards, range: undefined } : guards }, {})
  if (!confirmed) return { reviews: [{ ...review, guards: {} }] }
  const objection = ownBound && findOutOfRange(ownBound, range, proposal.result?.value)
  if (objection) return { reviews: [{ ...review, guards: {} }], objection }
  const catalogue = await loadWholeCatalogue()
  const edited = confirmReader(
    range ? withRange(graph, ownBound, range) : graph,
    node.id,
    confirmed,
    (brick) => newestBrick(catalogue, brick)?.version ?? 1,
  )
  const isAdded = (brick: string) =>
    edited.graph.nodes.some((each) => each.brick === brick && !graph.nodes.some(({ id }) => id === each.id))
  const added = { ...(isAdded('max-age') && { maxAgeMs: guards.maxAgeMs }), ...((range || isAdded('bound')) && { range: guards.range }) }
  return { reviews: [{ ...review, guards: added }], ...edited }
}

function chooseReader(graph: Graph, id: string | undefined): ReaderInGraph {
  const readers = graph.nodes.flatMap((node) => findReader(graph, node.id) ?? [])
  const [only, other] = readers.filter(({ node }) => id === undefined || node.id === id)
  if (only && !other) return only
  if (readers.length === 0) throw new UsageError('The workflow has no CSV, XML or JSON select brick outside its custom bricks.')
  throw new UsageError(`Choose a reader with --reader: ${readers.map(({ node }) => node.id).join(', ')}.`)
}
