import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { newestBrick } from '../../workflow/compile/catalogue'
import type { Graph, GraphNode } from '../../workflow/graph/graph'
import {
  asProposed,
  type ConfirmedSource,
  choicesOfReader,
  confirmReader,
  countedCurrencyOf,
  type ListProposal,
  mergeChoices,
  type ReaderInGraph,
  type SourceChoices,
} from '../../workflow/source'
import { describeParity, type NamedValue } from '../../workflow/source/entries/far-values'
import { withRoomFor } from '../../workflow/source/entries/size-limit'
import { UsageError } from '../command'
import { readFrom } from '../read-graph'
import type { AddressReview } from './address/review-address'
import { type FetchedResponse, fetchForReader, fetchRequest, type Network } from './fetch-response'
import { findMismatch, findUninvertible, withSpreadDoubt } from './find-mismatch'
import { boundOfValue, findOutOfRange, withRange } from './kept-bound'
import { maskKeys, refusePlainKeys } from './plain-keys'
import { type Review, usedValueOf } from './print-review'
import type { SourceArgument } from './read-arguments'
import { type Redirect, redirectOf } from './redirect-question'
import { withRequestFlags } from './request-flags'
import { findDeparture, reviewSource } from './review-source'

/** The reviews of the sources and, if all of them can be confirmed, the workflow that reads them. */
export interface Outcome {
  reviews: Review[]
  /** A pay list, which is reviewed instead of sources. */
  list?: { name: string; proposal: ListProposal; departure: { code: string; message: string } | undefined }
  addresses?: AddressReview[]
  graph?: Graph
  notes?: string[]
  /** What a new feed risks. It is written all the same. */
  warnings?: string[]
  /** Why there is no workflow, although each source can be read. */
  objection?: string
  /** The source after the reviewed ones, if its redirect needs approval. */
  redirect?: Redirect
}

export const isUrl = (name: string): boolean => /^https?:\/\//i.test(name)

/** Reads a saved response. @throws {Fault} */
export const readSaved = (file: string, nowMs: number): Promise<FetchedResponse> => readFrom(file, (text) => ({ text, nowMs }))

export function sourceOf({ proposal, combine, guards, invert, quote }: Review, request: GraphNode['config']): ConfirmedSource | undefined {
  const { response, confirmed, result, questions } = proposal
  return response && confirmed && result && questions.length === 0
    ? { request, format: response.format, confirmed, combine, guards, invert, quote }
    : undefined
}

/** Adds the flags’ guards to the proposed ones. @throws {UsageError} for a guard that could not work. */
export function guardsOf(
  { guards, confirmed, result, isFinal }: Review['proposal'],
  { name, guards: given }: SourceArgument,
): Review['guards'] {
  if (result && given.maxAgeMs !== undefined && (!confirmed?.time || isFinal))
    throw new UsageError(
      `--max-age needs a time, which ${maskKeys(name, name)} lacks, and does not apply to a final result. Choose the time with --time.`,
    )
  if (isFinal && given.openingHours !== undefined) throw new UsageError('--opening-hours does not apply to a final result.')
  return result ? { ...guards, ...('range' in given && { proposedRange: undefined, positive: undefined }), ...given } : {}
}

/** Adds choices to those of a confirmation. A corrected layout keeps the others, whereas the paths of another format mean nothing. */
export const withNewChoices = (own: SourceChoices, given: SourceChoices): SourceChoices =>
  mergeChoices({ ...own, delimiter: given.delimiter ?? own.delimiter, headerRow: given.headerRow ?? own.headerRow }, given)

interface UrlContext {
  network: Network
  nowMs: number
  /** Those of their Sources brick. */
  settings: GraphNode['config']
  /** The values of its other market prices. */
  peers: readonly NamedValue[]
  /** Whether the requests go into a workflow, and whether that has a pair or other sources. */
  isStored: boolean
  isJoining: boolean
}

/** Reviews URLs and saved responses. Returns `confirmed` if nothing is open. @throws {Fault | UsageError} */
export async function reviewUrls(
  sources: readonly SourceArgument[],
  { network, nowMs, settings, peers, isStored, isJoining }: UrlContext,
): Promise<Outcome & { confirmed?: ConfirmedSource[] }> {
  const [single, confirmed]: [Review[], ConfirmedSource[]] = [[], []]
  const requested = sources.map((source) => ({ source, request: withRequestFlags({ url: source.name }, source.requestFlags) }))
  if (isStored) for (const { request } of requested) refusePlainKeys(request)
  for (const { source, request } of requested) {
    const { choices, combine, entryName, invert, quote } = source
    const name = maskKeys(source.name, source.name)
    const file = source.responseFile ?? (isUrl(source.name) ? undefined : source.name)
    const fetching = file === undefined ? fetchRequest(request, choices.format, network) : readSaved(file, nowMs)
    const response = await fetching.catch((error: unknown) => redirectOf(error, name, request))
    if ('host' in response) return { reviews: single, redirect: response }
    const isLive = isJoining || sources.length > 1 || invert || source.guards.openingHours !== undefined
    const proposal = reviewSource(response, { ...(isLive && { final: false }), ...choices }, combine, source.guards)
    const guards = guardsOf(proposal.isFinal ? proposal : { ...proposal, guards: asProposed(proposal.guards) }, source)
    const counted = countedCurrencyOf(
      { url: isUrl(source.name) ? source.name : undefined, confirmed: proposal.confirmed, quote },
      settings.pair,
    )
    const review = { name, proposal, combine, guards, invert, quote, counted }
    const own = sourceOf(review, withRoomFor(response.text, request))
    single.push(review)
    if (own) confirmed.push({ ...own, ...(entryName && { name: entryName }) })
  }
  if (confirmed.length < sources.length) return { reviews: single }
  // A value in another currency is compared only in a run, which has that currency’s price.
  const valuesIn = (quote: string | undefined) => (review: Review) =>
    review.quote === quote ? { name: review.name, value: usedValueOf(review) } : []
  const reviews = single.map((review, at) =>
    withSpreadDoubt(review, [...(review.quote ? [] : peers), ...single.toSpliced(at, 1).flatMap(valuesIn(review.quote))], settings),
  )
  const objection = findUninvertible(reviews) ?? findMismatch(reviews, sources)
  if (objection) return { reviews, objection }
  const parity = single.length > 0 && describeParity([...peers, ...single.flatMap(valuesIn(undefined))])
  return { reviews, confirmed, notes: parity ? [parity] : [] }
}

/** Reviews a reader of a workflow, starting from its settings, and confirms it in a copy of the graph. @throws {Fault | UsageError} */
export async function confirmInWorkflow(
  graph: Graph,
  reader: ReaderInGraph,
  source: SourceArgument,
  { network, nowMs }: { network: Network; nowMs: number },
): Promise<Outcome> {
  const { node, maxAge, bound, list } = reader
  if (source.proposesRange) throw new UsageError('--range proposed needs a Sources brick. Give this reader a range with --range MIN..MAX.')
  if (source.invert || source.quote) throw new UsageError('--invert and --quote need a URL or a Sources brick.')
  if (source.choices.announced === 'wait') throw new UsageError('--announced wait needs a URL or a Sources brick.')
  const ownBound = boundOfValue(graph, reader)
  const range = ownBound && source.guards.range
  const existing = ('maxAgeMs' in source.guards && maxAge) || ('range' in source.guards && !range && bound)
  if (existing) throw new UsageError(`The workflow already has that guard. Change the settings of “${existing.id}” in the file.`)
  const [flag] = source.requestFlags
  if (flag) throw new UsageError(`--${flag.name} needs a URL or a Sources brick. Change the settings of HTTP fetch in the file.`)
  if (source.guards.openingHours !== undefined) throw new UsageError('--opening-hours needs a URL or a Sources brick.')
  const { format = reader.format } = source.choices
  const response = await (source.responseFile === undefined
    ? fetchForReader(graph, reader, format, network)
    : readSaved(source.responseFile, nowMs))
  const own = choicesOfReader(reader.format, node.config, response.text)
  const combine = source.combine ?? list?.combine
  // A reader with a condition gives null until it is met, which no age guard accepts.
  const proposal = reviewSource(response, withNewChoices({ ...own, final: true }, source.choices), combine, source.guards, {
    ignoresAnnounced: true,
  })
  const guards = guardsOf(proposal, source)
  const review = {
    name: `${source.name}, reader “${node.id}”`,
    proposal,
    combine,
    guards,
    departure: reader.confirmed && findDeparture(response, reader.confirmed, reader.format),
  }
  const request = reader.fetch ? withRoomFor(response.text, reader.fetch.node.config) : {}
  const confirmed = sourceOf({ ...review, guards: range ? { ...guards, range: undefined } : guards }, request)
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
