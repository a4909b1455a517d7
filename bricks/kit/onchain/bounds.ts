import { writeDecimal } from '../numbers/decimal'
import { toSignificant } from '../numbers/significant'
import { countProviders, MIN_PROVIDERS_APART } from '../sources/compare'
import {
  followsPriceRule,
  isMixed,
  isPoolEntry,
  isRateEntry,
  mainEntriesOf,
  minimumOfList,
  otherQuotesOf,
  voterOf,
} from '../sources/entry-traits'
import { describeSpread } from '../sources/majority'
import type { CurveEntry, PoolEntry, RateEntry } from '../sources/price-entries'
import type { SourceEntry, SourcesConfig } from '../sources/schema'
import { rateLimitAt } from './rate'

type Pool = PoolEntry | CurveEntry

/** Ethereum’s block time, which is the longest of the chains that have such pools. */
const BLOCK_MS = 12_000

/** Returns the most, in percent, that a tenfold price moves a pool’s average if it lasts for one block. The result is only displayed. */
export function swapPercentOf(pool: Pool): number {
  // Curve caps each price that enters its average at 2, and a pair is the quotient of two such averages.
  const share = pool.kind === 'curve' ? 1 - Math.exp(-BLOCK_MS / pool.averageMs) : 0
  const factor = pool.kind === 'pool' ? 10 ** (BLOCK_MS / pool.windowMs) * 1.0001 : (1 + share) / (1 - share)
  return Math.ceil((factor - 1) * 1000) / 10
}

/** An exponential average has followed 95 % of a move after three time constants. */
const lagOf = (pool: Pool): number => (pool.kind === 'pool' ? pool.windowMs : 3 * pool.averageMs)

const neededOf = (config: SourcesConfig): number => minimumOfList(config).needed

const countOf = (entries: readonly SourceEntry[]): number => countProviders(entries.map(voterOf))

/** Returns the lag of a list’s pools if they are most of its sources, or enough without the others. */
function decidingLagOf(config: SourcesConfig): number | undefined {
  const entries = mainEntriesOf(config.sources)
  const pools = entries.filter(isPoolEntry)
  const canDecide = 2 * countOf(pools) > countOf(entries) || countOf(pools) >= neededOf(config)
  return pools.length > 0 && canDecide ? Math.max(...pools.map(lagOf)) : undefined
}

/** Whether the price is the median of the exchanges and APIs while they answer. */
const areExchangesEnough = (config: SourcesConfig): boolean =>
  followsPriceRule(config) && countOf(config.sources.filter((entry) => !isPoolEntry(entry))) >= MIN_PROVIDERS_APART

/** Returns how long the value takes to follow a move, if averages can decide it. */
export const averagingLagOf = (config: SourcesConfig): number | undefined =>
  areExchangesEnough(config) ? undefined : decidingLagOf(config)

/** Says how far a swap, a donation and a wrong source can move the value of a list that reads pools or rates. */
export function describeBounds(config: SourcesConfig, nowMs: number): string[] {
  const pools = config.sources.filter(isPoolEntry)
  const rates = config.sources.filter((entry) => entry.kind === 'rate')
  if (pools.length + rates.length === 0) return []
  const entries = mainEntriesOf(config.sources)
  const withRates = pools.filter((pool) => pool.kind === 'curve').filter(({ confirmed }) => confirmed.rate !== '1')
  const bounds = [...rates, ...withRates].map((entry) => describeDonation(entry, nowMs))
  if (pools.length > 0) {
    const percent = Math.max(...pools.map(swapPercentOf))
    bounds.unshift(`A swap that moves a pool tenfold for one block moves its average by at most ${percent}\u00a0%.`)
  }
  if (neededOf(config) > 1) bounds.push(describeWrongSource(config))
  else if (!entries.every(isRateEntry)) bounds.push(describeLoneSource(entries))
  if (isMixed(config.sources)) bounds.push('A wrong rate can lower the price without limit, because the lower of both is used.')
  if (pools.length > 0 && areExchangesEnough(config)) bounds.push('Pools cause no lag while three exchanges or APIs answer.')
  const currencies = otherQuotesOf({ ...config, sources: pools }).join(' or ')
  if (currencies && decidingLagOf(config))
    bounds.push(`While only pools answer, a move of ${currencies} also moves the price, until their averages have caught up.`)
  return bounds
}

function describeWrongSource(config: SourcesConfig): string {
  const spread = describeSpread(config)
  return `One wrong source, such as another token with the same symbol, takes the price at most ${spread} beyond those that the others have shown.`
}

function describeDonation(entry: RateEntry | CurveEntry, nowMs: number): string {
  const limit = writeDecimal(toSignificant(rateLimitAt(entry, nowMs), 6, 'up'))
  const growth = `That limit grows by ${entry.yearlyGrowth}\u00a0% of ${writeDecimal(toSignificant(rateLimitAt({ ...entry, margin: '0' }, 0), 6))} a year`
  const [rate, most] =
    entry.kind === 'rate' ? [entry.name, `${limit} ${entry.quote}`] : [`the rate of ${entry.baseToken.symbol} in ${entry.name}`, limit]
  return `A donation can raise ${rate} to at most ${most}. ${growth}, and every fall passes.`
}

function describeLoneSource([only, second]: readonly SourceEntry[]): string {
  if (second || !only || !isPoolEntry(only)) return 'One source can set the price alone.'
  return `Nothing checks ${only.name}, so a larger or longer swap moves the feed further.`
}
