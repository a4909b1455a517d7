import { readDecimal, splitPair, writeDecimal } from '@/bricks/kit'
import { productOf, toSignificant } from '@/bricks/kit/numbers/significant'
import { accountOf, isChainEntry, isPoolEntry, isRateEntry } from '@/bricks/kit/sources/entry-traits'
import { MAX_SOURCES } from '@/bricks/kit/sources/limits'
import type { ChainEntry, PriceEntry } from '@/bricks/kit/sources/price-entries'
import type { GraphNode } from '@/engine/core'
import {
  type AddressQuery,
  type AddressQuestion,
  addressGuardsSchema,
  type Candidate,
  describeExcess,
  describeOutlier,
  describeThinning,
  findEntryDeparture,
  hasSameTokens,
  priceEntriesIn,
} from '@/engine/workflow/source'
import type { Peers } from '../list/peers'
import { PRICE_GUARDS, readPriceEntry } from '../list/price-entry'

/** The Sources brick that the sources at an address would join. */
export interface AddressTarget {
  /** Its settings, without the entry that is being replaced. */
  settings: GraphNode['config']
  /** The entry that is confirmed again, and those of its settings that are invalid. */
  earlier?: { entry: ChainEntry; invalid: readonly string[] } | undefined
  /** What its other market prices last gave. */
  peers?: Peers | undefined
}

/** What the user has said about an address. */
export type Answers = Omit<AddressQuery, 'chain' | 'address'>

const entriesIn = ({ sources }: GraphNode['config']) => (Array.isArray(sources) ? sources : [])

/** Returns the target for a new Sources brick, for a new entry of `node`, or for its entry at `index`. */
export function addressTargetOf(node: GraphNode | undefined, index?: number, peers?: Peers): AddressTarget {
  if (!node) return { settings: {} }
  const entries = entriesIn(node.config)
  const { entry, invalid = [] } = readPriceEntry(entries[index ?? entries.length]) ?? {}
  return {
    settings: { ...node.config, sources: entries.filter((_, at) => at !== index) },
    earlier: entry && isChainEntry(entry) ? { entry, invalid } : undefined,
    peers,
  }
}

/** Returns the chain of the entry that is confirmed again, or else that of the list’s last contract. */
export const chainOf = ({ earlier, settings }: AddressTarget): string | undefined =>
  earlier?.entry.chain ??
  entriesIn(settings)
    .flatMap((stored) => readPriceEntry(stored)?.entry ?? [])
    .findLast(isChainEntry)?.chain

/** Returns the answers that were given when a contract was first confirmed, and its guards. `contract` is its CAIP-10 id. */
export function answersOf(target: AddressTarget | undefined, contract: string): Answers {
  const { entry, invalid = [] } = target?.earlier ?? {}
  if (!entry || accountOf(entry) !== contract) return {}
  const guards = addressGuardsSchema.parse(entry)
  if (entry.kind === 'feed') return guards
  const known = { ...guards, quote: invalid.includes('quote') ? undefined : entry.quote }
  if (isPoolEntry(entry)) return { ...known, token: entry.baseToken.address }
  // A vault is recognised by itself, and a typed function would lose the check of its shares.
  return entry.hasShares ? known : { ...known, call: entry.call, argument: entry.argument, decimals: entry.decimals }
}

/** A candidate as the editor offers it. With `excess`, it is a rate above its limit, which the user must accept. */
export type Offer = Candidate & { excess?: string | undefined }

/** Returns the candidates to offer. A contract that is confirmed again is the only one, and keeps its name, and its guards except a newly given max age. */
export function offerCandidates(found: readonly Candidate[], target: AddressTarget, { maxAgeMs }: Answers = {}): readonly Offer[] {
  const compared = found.map((candidate) => withDistance(candidate, target))
  if (!target.earlier) return compared
  const { entry: old, invalid } = target.earlier
  const again = compared.find(({ entry }) => isChainEntry(entry) && accountOf(entry) === accountOf(old))
  if (!again) return compared
  const kept = ['name', ...(again.entry.kind === old.kind ? ['sequencer', 'isRate', ...PRICE_GUARDS] : [])].filter(
    (name) => !invalid.includes(name) && (name !== 'minDepth' || hasSameTokens(old, again.entry)),
  )
  const guards = Object.entries({ ...old, ...(old.kind === 'feed' && maxAgeMs && { maxAgeMs }) })
  const entry = { ...again.entry, ...Object.fromEntries(guards.filter(([name]) => kept.includes(name))) }
  const changes = [findEntryDeparture(old, entry)?.message ?? [], describeThinning(entry, again.entry)].flat()
  return [{ ...again, entry, warnings: [...changes, ...again.warnings], excess: describeExcess(old, entry), isSelected: true }]
}

/** A candidate that a run would leave out is not preselected. Rates and market prices are compared apart. */
function withDistance(candidate: Candidate, { settings, peers }: AddressTarget): Candidate {
  const isRate = isRateEntry(candidate.entry)
  const known = isRate ? [] : (peers?.quotes ?? []).map(({ name, amount }) => ({ name, value: amount }))
  const stored = priceEntriesIn(settings)
    .filter((entry) => isRateEntry(entry) === isRate && !known.some(({ name }) => name === entry.name))
    .map((entry) => ({ name: entry.name, value: confirmedPriceOf(entry, String(settings.pair)) }))
  const doubt = describeOutlier({ name: candidate.entry.name, value: candidate.price }, [...known, ...stored], peers?.spread)
  return doubt ? { ...candidate, warnings: [doubt, ...candidate.warnings], isSelected: false } : candidate
}

/** Returns the price that a pool or a rate has stored, in the pair’s quote. After a reload, nothing newer is known before a dry run. */
function confirmedPriceOf(entry: PriceEntry, pair: string): string | undefined {
  if ('pair' in entry) return undefined
  const price = entry.kind === 'rate' ? entry.confirmed.rate : entry.confirmedPrice
  const { quote } = splitPair(pair)
  if (price === undefined || entry.quote === quote) return price
  const conversion = isPoolEntry(entry) ? entry.confirmedQuote : undefined
  if (conversion?.pair !== `${entry.quote}/${quote}`) return undefined
  return writeDecimal(toSignificant(productOf(readDecimal(price), readDecimal(conversion.price)), 8))
}

/** Returns how many more sources the brick can hold. */
export const roomIn = ({ settings }: AddressTarget): number => MAX_SOURCES - entriesIn(settings).length

/** Whether rates and market prices would be in one list, which is not yet set to take the lower of both. */
export function needsLowerOfBoth(chosen: readonly Candidate[], { settings }: AddressTarget): boolean {
  const entries = [...entriesIn(settings).map((stored) => readPriceEntry(stored)?.entry), ...chosen.map(({ entry }) => entry)]
  const rates = entries.filter((entry) => entry && isRateEntry(entry))
  return settings.lowerOfBoth !== true && chosen.length > 0 && rates.length > 0 && rates.length < entries.length
}

/** Returns the answers with one more. An empty text takes an answer back. */
export function withAnswer(answers: Answers, field: AddressQuestion['field'], text: string): Answers {
  const value = text.trim() || undefined
  if (field === 'decimals') return { ...answers, decimals: value === undefined ? undefined : Number(value) }
  // The pair and the quote were given for the pool’s other token.
  return field === 'token' ? { token: value } : { ...answers, [field]: value?.toUpperCase() }
}
