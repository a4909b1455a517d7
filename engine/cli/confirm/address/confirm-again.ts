import { isPoolEntry } from '../../../../bricks/kit/sources/entry-traits'
import type { ChainEntry, PriceEntry } from '../../../../bricks/kit/sources/price-entries'
import type { Graph, GraphNode } from '../../../workflow/graph/graph'
import { syncParameters } from '../../../workflow/graph/parameters/sync-parameters'
import { describeExcess, describeThinning, findEntryDeparture, hasSameTokens } from '../../../workflow/source/address'
import { UsageError } from '../../command'
import type { Outcome } from '../confirm-sources'
import { readListValues, withoutEntry } from '../current-values'
import { type AddressChoices, applyChoices, limitsOf, selectorOf } from './choices'
import { storeReviews } from './confirm-addresses'
import { askAboutMix, type ProbeContext, probe, reviewAddress, withDistanceDoubts } from './review-address'

/**
 * Reviews a contract in a Sources brick, starting from its settings, and confirms it in a copy of the graph. It keeps its name and guards.
 * With `proposesLimits`, a pool gets a new min depth, and a rate is accepted even above its limit.
 * @throws {Fault | UsageError}
 */
export async function confirmContractAgain(
  graph: Graph,
  { node, index, entry }: { node: GraphNode; index: number; entry: ChainEntry },
  { choices: given, proposesLimits }: { choices: AddressChoices; proposesLimits: boolean },
  context: ProbeContext,
): Promise<Outcome> {
  if (given.select ?? given.pair) throw new UsageError('--select and --pair need an address. They do not apply to a source in a workflow.')
  const choices = { ...queryOf(entry), ...given, name: entry.name, select: [entry.contract] }
  const source = { chain: entry.chain, address: entry.contract, choices }
  const result = await probe(
    { ...source, choices: { ...choices, ...limitsOf(entry), ...limitsOf(given) } },
    withoutEntry(node.config, index),
    context,
  )
  const candidates = result.candidates
    .filter((each) => selectorOf(each.entry).toLowerCase() === entry.contract.toLowerCase())
    .map((each) => ({ ...each, entry: withGuardsOf(entry, each.entry, proposesLimits), fresh: each.entry }))
  const [found] = candidates
  if (!found && result.questions.every(({ answer }) => answer !== undefined))
    return { reviews: [], objection: `The contract of “${entry.name}” no longer gives a price. Remove that source.` }
  const reviewed = reviewAddress(source, { ...result, candidates: candidates.map(({ fresh: _, ...candidate }) => candidate) })
  const now = reviewed.candidates[0]?.entry
  if (!found || !now) return { reviews: [], addresses: [reviewed] }

  const stored = { ...node.config, ...(given.lowerOfBoth && { lowerOfBoth: true }) }
  const listed = await readListValues(graph, node, context, index)
  const review = {
    ...reviewed,
    name: `${reviewed.name}, source “${entry.name}”`,
    departure: findEntryDeparture(entry, now),
    doubts: describeThinning(now, found.fresh).map((doubt) => `${doubt} To accept that, pass --min-depth or --range proposed.`),
    questions: askAboutMix(stored),
  }
  const addresses = withDistanceDoubts([review], listed.of, node.config)
  const excess = proposesLimits ? undefined : describeExcess(entry, now)
  const objection = excess && `${excess} If the rise is real, pass --range proposed.`
  if (objection || review.questions.length > 0) return { reviews: [], addresses, ...(objection && { objection }) }
  const edited = storeReviews(graph, node.id, { reviews: addresses, settings: { pair: result.pair, ...stored } }, context, index)
  return { reviews: [], addresses, graph: syncParameters(graph, edited), notes: listed.notes }
}

/** Returns the answers that an entry has stored. A vault is recognised again, because its asset gives its decimals. */
function queryOf(entry: ChainEntry): AddressChoices {
  if (isPoolEntry(entry)) return { token: entry.baseToken.address, quote: entry.quote }
  if (entry.kind === 'feed') return { quote: entry.pair.split('/')[1] }
  const { quote, call, argument, decimals, hasShares } = entry
  return hasShares ? { quote } : { quote, call, argument, decimals }
}

function withGuardsOf(old: ChainEntry, fresh: PriceEntry, proposesLimits: boolean): PriceEntry {
  if (fresh.kind !== old.kind) return fresh
  const isRate = old.kind === 'feed' && old.isRate !== undefined && { isRate: old.isRate }
  const keepsDepth = !proposesLimits && hasSameTokens(old, fresh)
  const [kept = fresh] = applyChoices([{ ...fresh, ...isRate }], { ...limitsOf(old), ...(!keepsDepth && { minDepth: undefined }) })
  return kept
}
