import { writeDecimal } from '../numbers/decimal'
import { toSignificant } from '../numbers/significant'
import { isMixed, isPoolEntry, isRateEntry, mainEntriesOf, minimumOfList, otherQuotesOf, providerOfEntry } from '../sources/entry-traits'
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

/** Returns how long the value takes to follow a move, if averages can decide it. */
export function averagingLagOf(config: SourcesConfig): number | undefined {
  const entries = mainEntriesOf(config.sources)
  const count = (some: readonly SourceEntry[]) => new Set(some.map(providerOfEntry)).size
  const pools = entries.filter(isPoolEntry)
  return pools.length > 0 && (2 * count(pools) > count(entries) || count(pools) >= neededOf(config))
    ? Math.max(...pools.map(lagOf))
    : undefined
}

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
  const during = pools.length > 0 ? ', or within a move that the pools still lag behind' : ''
  if (neededOf(config) > 1)
    bounds.push(
      `One wrong source, such as another token with the same symbol, moves the price by at most ${describeSpread(config)}${during}.`,
    )
  else if (!entries.every(isRateEntry)) bounds.push(describeLoneSource(entries))
  if (isMixed(config.sources)) bounds.push('A wrong rate can lower the price without limit, because the lower of both is used.')
  const currencies = otherQuotesOf({ ...config, sources: pools }).join(' or ')
  if (currencies && averagingLagOf(config))
    bounds.push(`While only pools answer, a move of ${currencies} also moves the price, until their averages have caught up.`)
  return bounds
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
