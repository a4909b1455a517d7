// In a crash, liquidity leaves the pools, their averages lag, and exchanges are far apart. A list that cannot write then keeps the old price.

import type { CrashStop } from '../definition/source'
import type { Source } from '../exchanges/market-source'
import { isDemoUrl } from '../http/demo-host'
import { countProviders, MIN_PROVIDERS_APART, type Minimum, minimumOf, type Vote } from './compare'
import { followsPriceRule, isMixed, isPoolEntry, isRateEntry, isUrlEntry, mainEntriesOf, minimumOfList, voterOf } from './entry-traits'
import { DEFAULT_SPREAD_LIMIT, MAX_DEFAULT_MIN_PRICES, PRICE_SPREAD_LIMIT } from './limits'
import { looksLikePrice } from './looks-like-price'
import type { SourceEntry, SourcesConfig } from './schema'

type Voter = Pick<Vote, 'source'>

/** A list of market prices, as either brick compares it. */
interface PriceList {
  subject: string
  /** The sources that are no pools. */
  exchanges: readonly Voter[]
  pools: number
  minimum: Minimum
  maxSpread: string
  /** The limit that applies to three or more providers. */
  spreadLimit: string
  /** What makes that limit a factor of three. */
  widerLimit: string
  /** Set if markets share a vote because they quote in this unconverted stablecoin. */
  sharedCoin?: string | undefined
}

const isWide = (percent: string): boolean => Number(percent) >= Number(PRICE_SPREAD_LIMIT)

/**
 * Says why a list of market prices would give no value in a crash, and what to add or clear. A list of a single exchange gets no warning,
 * because no other source can disagree with it.
 */
function findCrashStops(list: PriceList): CrashStop[] {
  const found = [checkPoolsOnly(list) ?? checkProviders(list), checkMinimum(list), checkSpread(list)]
  return found.flatMap((stop) => (stop ? { ...stop, subject: list.subject } : []))
}

type StopCheck = (list: PriceList) => Omit<CrashStop, 'subject'> | undefined

const checkPoolsOnly: StopCheck = ({ exchanges }) => {
  if (exchanges.length > 0) return undefined
  return {
    key: 'pools',
    reason: 'has only pools as sources, and they become too thin to use when their liquidity leaves',
    remedy: 'Add three independent exchanges or APIs.',
  }
}

const checkProviders: StopCheck = ({ exchanges, pools, maxSpread, sharedCoin }) => {
  const providers = countProviders(exchanges)
  const isCompared = pools > 0 || (exchanges.length > 1 && !isWide(maxSpread))
  if (providers >= MIN_PROVIDERS_APART || !isCompared) return undefined
  const within = `must stay within ${maxSpread}\u00a0% of each other`
  const ofOne =
    pools > 0
      ? 'has only one exchange or API beside its pools, which lag in a fast fall and become thin'
      : `gets all its prices from the same exchange or API, and they ${within}`
  const ofTwo = pools > 0 ? `Once its pools are thin, those two ${within}` : `They ${within}`
  const shared = sharedCoin ? `. The markets in ${sharedCoin} count as one` : ''
  const missing = providers === 1 ? 'two more independent exchanges or APIs' : 'a third independent exchange or API'
  return {
    key: `providers ${providers} ${pools > 0 ? 'with pools' : 'alone'} ${maxSpread}`,
    reason: (providers === 1 ? ofOne : `has only two independent exchanges or APIs. ${ofTwo}`) + shared,
    remedy: `Add ${missing}${sharedCoin ? ', or turn on “Convert to dollars”' : ''}.`,
  }
}

/** A minimum of up to three is met by the exchanges that the other remedies ask for. */
const checkMinimum: StopCheck = ({ exchanges, pools, minimum }) => {
  const available = Math.max(minimum.count(exchanges), MAX_DEFAULT_MIN_PRICES)
  if (pools === 0 || minimum.needed <= available) return undefined
  return {
    key: `minimum ${minimum.needed}`,
    reason: `needs ${minimum.needed} sources, so it depends on pools, which become thin`,
    remedy: `Set “Min sources” to ${MAX_DEFAULT_MIN_PRICES}.`,
  }
}

const checkSpread: StopCheck = ({ exchanges, pools, maxSpread, spreadLimit, widerLimit }) => {
  const limit = Number(maxSpread) > 0 && Number(spreadLimit) > Number(maxSpread) ? spreadLimit : maxSpread
  if (countProviders(exchanges) + pools < MIN_PROVIDERS_APART || isWide(limit)) return undefined
  return {
    key: `spread ${limit}`,
    reason: `needs most of its sources within ${limit}\u00a0% of each other, but real markets have been a factor of two apart`,
    remedy: Number(maxSpread) > 0 ? widerLimit : 'Clear “Max spread”.',
  }
}

const CLEAR_LIMIT = 'Clear “Spread limit”, which then allows a factor of three.'
const setLimitBeside = (setting: string): string => `Set “Spread limit” to ${PRICE_SPREAD_LIMIT}, because “${setting}” keeps it low.`

const isDemoEntry = (entry: SourceEntry): boolean =>
  isUrlEntry(entry) ? isDemoUrl(entry.request.url) : entry.kind === 'market' && entry.demo === true

/** The trait `crashStops` of Sources. */
export function crashStopsOfSources(config: SourcesConfig): CrashStop[] | undefined {
  const entries = mainEntriesOf(config.sources)
  const isPrice = config.pair !== undefined || config.isPrice || looksLikePrice(config)
  if (!isPrice || entries.every(isRateEntry)) return undefined
  if (entries.every(isDemoEntry)) return []
  const unsetLimit = followsPriceRule(config) ? PRICE_SPREAD_LIMIT : DEFAULT_SPREAD_LIMIT
  return findCrashStops({
    subject: config.pair ?? (config.name || 'the price'),
    exchanges: entries.filter((entry) => !isPoolEntry(entry)).map(voterOf),
    pools: entries.filter(isPoolEntry).length,
    minimum: minimumOfList(config),
    maxSpread: config.maxSpread,
    spreadLimit: config.spreadLimit ?? unsetLimit,
    widerLimit: widerLimitOf(config),
  })
}

function widerLimitOf(config: SourcesConfig): string {
  if (isMixed(config.sources)) return setLimitBeside('Lower of rate and market')
  if (followsPriceRule(config)) return CLEAR_LIMIT
  const andLimit = config.spreadLimit === undefined ? '' : ', and clear “Spread limit”'
  if (Number(config.maxSpreadAbs) === 0) return `Turn on “Market price”${andLimit}.`
  const isMarkedAsPrice = config.pair !== undefined || config.isPrice
  return `Set “Absolute spread” to 0${andLimit}.${isMarkedAsPrice ? '' : ' Also turn on “Market price”.'}`
}

/** The settings of Price oracle that decide how its markets are compared. */
interface OracleRules {
  minSources?: number | undefined
  maxSpread: string
  spreadLimit?: string | undefined
  allowNegative: boolean
  convertTether: boolean
}

/** The trait `crashStops` of Price oracle. `legs` are the pairs that it requests. */
export function crashStopsOfMarkets(
  { minSources = MAX_DEFAULT_MIN_PRICES, maxSpread, spreadLimit, allowNegative, convertTether }: OracleRules,
  legs: readonly { base: string; quote: string; sources: readonly Source[] }[],
): CrashStop[] {
  const hasPriceRule = !allowNegative
  const unsetLimit = hasPriceRule ? PRICE_SPREAD_LIMIT : DEFAULT_SPREAD_LIMIT
  const widerLimit = hasPriceRule ? CLEAR_LIMIT : setLimitBeside('Allow zero and negative prices')
  return legs.flatMap(({ base, quote, sources }) => {
    if (sources.every(({ url }) => isDemoUrl(url))) return []
    const groupsCoins = hasPriceRule && !convertTether && sources.some((source) => source.quote === quote)
    const coinOf = (source: Source) => (groupsCoins && source.quote !== quote ? source.quote : undefined)
    const exchanges = sources.map((source) => ({ source: { ...source, provider: coinOf(source) ?? source.provider } }))
    return findCrashStops({
      subject: `${base}/${quote}`,
      exchanges,
      pools: 0,
      minimum: minimumOf(exchanges, minSources),
      maxSpread,
      spreadLimit: spreadLimit ?? unsetLimit,
      widerLimit,
      sharedCoin: sources.map(coinOf).find((coin, at, all) => coin && all.indexOf(coin) < at),
    })
  })
}
