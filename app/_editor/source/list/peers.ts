import { formatDecimal } from '@/app/_ui/format'
import { Fault, readDecimal } from '@/bricks/kit'
import { openConfirmed } from '@/bricks/kit/confirmed/open-text'
import { formatPath } from '@/bricks/kit/confirmed/path'
import { readConfirmed } from '@/bricks/kit/confirmed/read-confirmed'
import { combineRows } from '@/bricks/kit/sources/combine-rows'
import { isRateEntry, providerOfEntry, quoteOfEntry } from '@/bricks/kit/sources/entry-traits'
import { DEFAULT_MAX_SPREAD } from '@/bricks/kit/sources/limits'
import { describeSpread, isWithinSpread, type Spread } from '@/bricks/kit/sources/majority'
import type { PriceEntry } from '@/bricks/kit/sources/price-entries'
import { type Graph, type GraphNode, sampleKeyOf } from '@/engine/core'
import {
  type ConfirmedSource,
  describeInverse,
  type Guards,
  givesNumber,
  inverseOf,
  numbersIn,
  priceEntriesIn,
  proposeAbsoluteSpread,
  proposeSource,
  sourcesIn,
} from '@/engine/workflow/source'
import type { DryRun } from '../../state/dry-run'
import { same } from '../../versions/same'
import { sampleOf } from '../samples'
import { noteIn } from './notes'
import { sourceListTexts as texts } from './texts'

/** The other sources of a Sources brick, with which a source is compared before it is confirmed. */
export interface Peers {
  quotes: { name: string; amount: string }[]
  spread: Spread
  unit: string | undefined
  /** The max age of the last of them, which suggests how often a further source publishes. */
  maxAgeMs?: number | undefined
  /** Set if confirming may give the brick an absolute spread. A price needs none. */
  canSetSpread?: boolean
  /** The brick’s pair, and the quote currency of the source that is confirmed again. */
  pair?: unknown
  quote?: string | undefined
}

/** Values below this size may be temperatures or rates, for which a percentage is the wrong measure. */
const NEAR_ZERO = 50
/** A longer response is not searched for a matching number, because that would block the page. */
const MAX_SEARCHED_CHARS = 300_000

/** The amounts that were confirmed on this page, by sample key. A workflow does not store large responses. */
const confirmedAmounts = new Map<string, string | undefined>()

/** Keeps the amount in a confirmed response until the page is closed. */
export function rememberAmount(source: ConfirmedSource, sample: string): void {
  confirmedAmounts.set(sampleKeyOf(source), amountIn(source, sample))
}

const priceKeyOf = (entry: PriceEntry, pair: unknown): string => `${providerOfEntry(entry)} ${quoteOfEntry(entry)} ${pair}`

/** Keeps the price that a pool, a market or a feed had when it was added, in the same way. */
export function rememberPrice(entry: PriceEntry, pair: string, price: string): void {
  confirmedAmounts.set(priceKeyOf(entry, pair), price)
}

/** Reads a source’s number from a response, even while its condition is not met. */
export function amountIn(source: Omit<ConfirmedSource, 'request'>, text: string): string | undefined {
  const { when: _, ...confirmed } = source.confirmed
  if (!givesNumber(source)) return undefined
  try {
    const { value } = readConfirmed(openConfirmed(text, source.format, confirmed), confirmed, Date.now())
    return Array.isArray(value) ? combineRows(value, source.combine) : value?.toString()
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}

const isDecimal = (text: string): boolean => /^-?\d{1,60}(?:\.\d{1,36})?$/.test(text)
const decimalOr = <T>(value: unknown, otherwise: T) => (typeof value === 'string' && isDecimal(value) ? value : otherwise)
const unitOf = ({ confirmed, combine, invert }: Omit<ConfirmedSource, 'request'>) =>
  combine === 'count' || invert ? undefined : confirmed.value.unit

/** Returns the sources of a brick except the one at `entry`, with their amounts in the last dry run or else when they were confirmed. */
export function peersOf(graph: Graph, list: GraphNode, entry?: number, run?: DryRun): Peers {
  const { id, config } = list
  const others = sourcesIn(config).flatMap((source, at) => (source && at !== entry ? [source] : []))
  const done = run?.state === 'done' && !run.sample ? run : undefined
  const ran = done?.graph.nodes.find((node) => node.id === id)?.config ?? {}
  const ranEntries = ran.pair === config.pair ? [...sourcesIn(ran), ...priceEntriesIn(ran)] : []
  const isConverted = (source: ConfirmedSource | undefined) =>
    source?.quote !== undefined && !String(config.pair).endsWith(`/${source.quote}`)
  function confirmedAmountOf(source: ConfirmedSource | PriceEntry) {
    if (!('request' in source)) return confirmedAmounts.get(priceKeyOf(source, config.pair))
    if (isConverted(source)) return undefined
    const key = sampleKeyOf(source)
    const sample = sampleOf(graph, key)
    const amount = (sample && amountIn(source, sample)) || confirmedAmounts.get(key)
    return source.invert ? inverseOf(amount) : amount
  }
  const entries = Array.isArray(config.sources) ? config.sources : []
  // A rate is not compared with market prices, and a number in another currency cannot be before it is converted.
  const prices = priceEntriesIn({ sources: entries.filter((_, at) => at !== entry) }).filter((each) => !isRateEntry(each))
  const comparable = entry !== undefined && isConverted(sourcesIn(config)[entry]) ? [] : [...others, ...prices]
  const quotes = comparable.flatMap((source) => {
    const noted = done && ranEntries.some((each) => same(each, source)) && noteIn(done.result, id, source.name)
    const amount = decimalOr(noted, undefined) ?? confirmedAmountOf(source)
    return amount === undefined ? [] : [{ name: source.name, amount }]
  })
  const spread = { maxSpread: decimalOr(config.maxSpread, DEFAULT_MAX_SPREAD), maxSpreadAbs: decimalOr(config.maxSpreadAbs, '0') }
  return {
    quotes,
    spread,
    // With a pair, each source may have its own currency, which `countedCurrencyOf` checks.
    unit: config.pair ? undefined : others.map(unitOf).find(Boolean),
    maxAgeMs: others.map(({ guards }) => guards.maxAgeMs).findLast(Boolean),
    canSetSpread: !config.pair,
    pair: config.pair,
    quote: entry === undefined ? undefined : sourcesIn(config)[entry]?.quote,
  }
}

/** Says why a source cannot join the others. */
export function refuseSource(source: Omit<ConfirmedSource, 'request'>, peers: Peers): string | undefined {
  if (!givesNumber(source)) return texts.notNumber
  const unit = unitOf(source)
  return unit && peers.unit && unit !== peers.unit ? texts.otherUnit(unit, peers.unit) : undefined
}

/** Whether an amount would be part of a majority, which takes at least half of the others. */
const isNear = (amount: string, { quotes, spread }: Peers): boolean =>
  2 * quotes.filter((other) => isWithinSpread(readDecimal(amount), readDecimal(other.amount), spread)).length >= quotes.length

/** Returns a warning if an amount is far from those of the other sources. */
export function describeDistance(amount: string, peers: Peers, { offersSpread = false } = {}): string | undefined {
  if (isNear(amount, peers)) return undefined
  const others = peers.quotes.map((quote) => `${formatDecimal(quote.amount)} from ${quote.name}`).join(', ')
  const isNearZero = [{ amount }, ...peers.quotes].every((quote) => Math.abs(Number(quote.amount)) < NEAR_ZERO)
  return `${texts.far(formatDecimal(amount), describeSpread(peers.spread), others)}${isNearZero && !offersSpread ? ` ${texts.nearZero}` : ''}`
}

/** Returns the absolute spread that would let an amount near zero agree with the other sources. */
export function findSpread(amount: string, guards: Guards, { quotes, spread, canSetSpread }: Peers): string | undefined {
  return canSetSpread ? proposeAbsoluteSpread([amount, ...quotes.map((quote) => quote.amount)], guards, spread) : undefined
}

/** Returns 1 divided by an amount, if that is what the other sources give. */
export function findInverse(amount: string, { quotes, spread }: Peers): string | undefined {
  const others = quotes.map(({ name, amount: value }) => ({ name, value }))
  return describeInverse({ name: '', value: amount }, others, spread) ? inverseOf(amount) : undefined
}

/** A field with such a name can be close to the other sources without being the same quantity. */
const OTHER_QUANTITY = /\b(?:open|high|low|min|max|prev|previous|yesterday|ath|change|vol|volume|size|qty|count|limit)(?![a-z])/

const columnOf = (path: string): string => path.replace(/\[\d+\]/g, '[*]')

/**
 * Returns the path of the number that matches the other sources, if the usual proposal does not. The proposed column comes first, so that
 * the last price of the right row wins over its high and low.
 */
export function findMatch(text: string, peers: Peers): string | undefined {
  if (peers.quotes.length === 0 || text.length > MAX_SEARCHED_CHARS) return undefined
  const propose = (value?: string) => proposeSource(text, { value }, { nowMs: Date.now() })
  const matches = (value: unknown) => typeof value === 'string' && isDecimal(value) && isNear(value, peers)
  const { response, result, suggestions } = propose()
  if (!response || matches(result?.value)) return undefined
  const proposed = columnOf(suggestions[0]?.path ?? '')
  const distanceOf = (amount: string) => Math.min(...peers.quotes.map((quote) => Math.abs(Number(quote.amount) - Number(amount))))
  const candidates = numbersIn(response.source).flatMap(({ steps, name, text }) => {
    if (OTHER_QUANTITY.test(name)) return []
    // Either mark may be the decimal one. The proposal for the chosen field decides that.
    const amount = [text.replace(/[^\d.-]/g, ''), text.replace(/[^\d,-]/g, '').replace(',', '.')].find(matches)
    const path = formatPath(steps)
    return amount === undefined ? [] : [{ path, rank: Number(columnOf(path) !== proposed), distance: distanceOf(amount) }]
  })
  const [best] = candidates.sort((a, b) => a.rank - b.rank || a.distance - b.distance)
  // A match in an old row of a series does not count, because a run reads the newest.
  return best && matches(propose(best.path).result?.value) ? best.path : undefined
}
