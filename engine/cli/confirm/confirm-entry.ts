import { isChainEntry } from '../../../bricks/kit/sources/entry-traits'
import type { ChainEntry } from '../../../bricks/kit/sources/price-entries'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import type { Graph, GraphNode } from '../../workflow/graph/graph'
import { syncParameters } from '../../workflow/graph/parameters/sync-parameters'
import {
  asProposed,
  choicesOfReader,
  confirmedSettings,
  countedCurrencyOf,
  describePriceGuess,
  findReader,
  type Guards,
  givesNumber,
  type NamedSource,
  type ReaderInGraph,
  rangeOf,
  sourcesIn,
  storeSource,
} from '../../workflow/source'
import { wireQuotePrices } from '../../workflow/source/address'
import { withRoomFor } from '../../workflow/source/entries/size-limit'
import { UsageError } from '../command'
import { quoteWord } from '../terminal/quote-word'
import { guardsOf, type Outcome, readSaved, sourceOf, withNewChoices } from './confirm-sources'
import { entriesIn, NO_VALUES, readListValues } from './current-values'
import { fetchRequest, type Network } from './fetch-response'
import { findUninvertible, withSpreadDoubt } from './find-mismatch'
import { describeOutOfRange } from './kept-bound'
import { refusePlainKeys } from './plain-keys'
import type { SourceArgument } from './read-arguments'
import { redirectOf } from './redirect-question'
import { withRequestFlags } from './request-flags'
import { findDeparture, reviewSource } from './review-source'

/** One source in the list of a Sources brick. */
interface EntryInGraph<Entry = NamedSource> {
  node: GraphNode
  index: number
  entry: Entry
}

/** Finds the reader or the entry that the options name. `name` is an entry’s name, or its number from 1. @throws {UsageError} */
export function chooseInWorkflow(
  graph: Graph,
  id: string | undefined,
  name: string | undefined,
): ReaderInGraph | EntryInGraph | (EntryInGraph<ChainEntry> & { isContract: true }) {
  const readers = graph.nodes.flatMap((node) => findReader(graph, node.id) ?? [])
  const lists = graph.nodes.filter(({ brick }) => brick === 'sources')
  const entries = lists.flatMap((node) => {
    const urls = sourcesIn(confirmedSettings(graph, node))
    return entriesIn(node.config).flatMap((entry, index): Exclude<ReturnType<typeof chooseInWorkflow>, ReaderInGraph>[] => {
      const url = urls[index]
      if (entry && isChainEntry(entry)) return [{ node, index, entry, isContract: true }]
      if (entry?.kind === 'market' && name === entry.name)
        throw new UsageError(`“${name}” is an exchange whose format is built in, so it has nothing to confirm.`)
      return url ? [{ node, index, entry: url }] : []
    })
  })
  const named = entries.filter(({ entry }) => entry.name === name)
  const candidates =
    name === undefined ? [...readers, ...entries] : named.length > 0 ? named : entries.filter(({ index }) => `${index + 1}` === name)
  const [only, other] = candidates.filter(({ node }) => id === undefined || node.id === id)
  if (only && !other) return only
  if (readers.length + entries.length === 0)
    throw new UsageError(
      'The workflow has no valid URL or contract in Sources, and no CSV, XML or JSON select brick, outside its custom bricks.',
    )
  const options = [
    ...readers.map(({ node }) => `--reader ${node.id}`),
    ...entries.map(({ node, entry }) => `${lists.length > 1 ? `--reader ${node.id} ` : ''}--source ${quoteWord(entry.name)}`),
  ]
  throw new UsageError(`Choose what to confirm: ${options.join(', ')}.`)
}

/** Reviews one entry of a Sources brick, starting from its settings, and confirms it in a copy of the graph. @throws {Fault | UsageError} */
export async function confirmEntry(
  graph: Graph,
  { node, index, entry }: EntryInGraph,
  source: SourceArgument,
  { network, nowMs }: { network: Network; nowMs: number },
): Promise<Outcome> {
  const { choices, responseFile, requestFlags, combine = entry.combine, invert = entry.invert, quote = entry.quote } = source
  if (choices.final) throw new UsageError('Sources reads live numbers. For a final result, confirm its URL with --final and --out.')
  if (source.quote && node.config.pair === undefined)
    throw new UsageError('--quote needs the setting “pair” of Sources, to which it converts.')
  const name = `${source.name}, source “${entry.name}”`
  const request = withRequestFlags(entry.request, requestFlags)
  if (requestFlags.some((flag) => flag.name !== 'redirect-host')) refusePlainKeys(request)
  const fetching =
    responseFile === undefined ? fetchRequest(request, choices.format ?? entry.format, network) : readSaved(responseFile, nowMs)
  const response = await fetching.catch((error: unknown) => redirectOf(error, name, request))
  if ('host' in response) return { reviews: [], redirect: response }

  const own = { ...choicesOfReader(entry.format, { confirmed: entry.confirmed }, response.text), final: false }
  const proposal = reviewSource(response, withNewChoices(own, choices), combine, { ...entry.guards, ...source.guards })
  // The entry keeps its limits, unless the user has just said how often it publishes, or it no longer has a time.
  const { maxAgeMs, ...kept } = source.proposesRange ? withoutRange(entry.guards) : entry.guards
  const keepsAge = maxAgeMs !== undefined && proposal.confirmed?.time && !choices.publishes
  const proposed = kept.range ? proposal.guards : asProposed(proposal.guards)
  const guards = guardsOf({ ...proposal, guards: { ...proposed, ...kept, ...(keepsAge && { maxAgeMs }) } }, source)
  const counted = countedCurrencyOf({ url: request.url, confirmed: proposal.confirmed, quote }, node.config.pair)
  const departure = findDeparture(response, entry.confirmed, entry.format)
  const review = { name, proposal, combine, guards, invert, quote, counted, departure }
  const confirmed = sourceOf(review, withRoomFor(response.text, request))
  if (!confirmed) return { reviews: [review] }
  if (!givesNumber(confirmed)) throw new UsageError('Sources compares numbers. Choose one with --value.')
  if (guards.positive && Number(proposal.result?.value) <= 0)
    return {
      reviews: [review],
      objection: `The source “${entry.name}” gives 0 or less, which every run would refuse. If that is right, allow it with --range MIN..MAX.`,
    }
  const range = rangeOf(guards)
  const objection =
    findUninvertible([review]) ?? (range && describeOutOfRange(range, proposal.result?.value, `the source “${entry.name}”`, !guards.range))
  if (objection) return { reviews: [review], objection }

  const catalogue = await loadWholeCatalogue()
  const listed = responseFile === undefined ? await readListValues(graph, node, { network, catalogue }, index) : NO_VALUES
  const stored = storeSource(graph, node, { ...confirmed, name: entry.name }, index)
  return {
    // A value in another currency is compared only in a run, which has that currency’s price.
    reviews: [withSpreadDoubt(review, quote ? [] : listed.of(false), node.config)],
    graph: syncParameters(graph, quote === entry.quote ? stored : wireQuotePrices(stored, node.id, catalogue)),
    notes: [
      ...(maxAgeMs !== undefined && !confirmed.confirmed.time ? ['The max age was removed, because the source has no time.'] : []),
      ...describePriceGuess(node.config, stored.nodes.find(({ id }) => id === node.id)?.config),
      ...listed.notes,
    ],
  }
}

/** A price still refuses 0, even if the crash in its history makes the new proposal signed. */
const withoutRange = ({ range, proposedRange, ...others }: Guards): Guards =>
  Number((range ?? proposedRange)?.min) > 0 ? { ...others, positive: true } : others
