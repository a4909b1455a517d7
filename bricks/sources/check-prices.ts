import { type ConfigIssue, checkEvmAddress, splitPair } from '../kit'
import { exchanges } from '../kit/exchanges'
import { symbolOf } from '../kit/pairs/match-pair'
import { isChainEntry, isMixed, isPoolEntry, isUrlEntry, marketSourceOf, quoteOfEntry } from '../kit/sources/entry-traits'
import type { PriceEntry } from '../kit/sources/price-entries'
import type { SourceEntry, SourcesConfig } from '../kit/sources/schema'

/** Reports a list of prices without a pair, and rates that would share a median with market prices. */
export function checkPair({ pair, sources, lowerOfBoth }: SourcesConfig): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  const priced = sources.find((entry) => quoteOfEntry(entry) !== undefined)
  if (priced && pair === undefined)
    issues.push({ code: 'pair_missing', path: 'pair', message: `${priced.name} gives a price. Enter the pair, such as ETH/USD.` })
  if (isMixed(sources) && !lowerOfBoth)
    issues.push({
      code: 'rate_among_prices',
      path: 'lowerOfBoth',
      message: 'The list has both a rate and a market price. A rate stays up when its token loses its peg, so they cannot share a median.',
      fix: { title: 'Use the lower of both', path: 'lowerOfBoth', value: true },
    })
  return issues
}

/** Reports an entry that cannot be read, or that prices something else than the pair or an earlier pool. */
export function checkPriceEntry(entry: PriceEntry, { pair }: SourcesConfig, earlier: readonly SourceEntry[]): ConfigIssue[] {
  const issues = isChainEntry(entry) ? checkEvmAddress('contract', entry.contract) : []
  if (entry.kind === 'market' && !marketSourceOf(entry)) {
    const { title, dollars } = exchanges[entry.exchange]
    const hint = dollars && entry.pair.endsWith('/USD') ? ` It quotes in ${dollars}.` : ''
    issues.push({ code: 'pair_not_listed', path: 'pair', message: `${title} does not list ${entry.pair}.${hint}` })
  }
  if (entry.kind === 'rate' && entry.call.endsWith('()') !== (entry.argument === undefined))
    issues.push({
      code: 'bad_confirmation',
      path: 'argument',
      message: `The argument does not fit ${entry.call}. Confirm the source again.`,
    })
  if (isPoolEntry(entry)) {
    const { chain, baseToken, quoteToken } = entry
    if (baseToken.index === quoteToken.index || (entry.kind === 'pool' && baseToken.index + quoteToken.index !== 1))
      issues.push({
        code: 'bad_confirmation',
        path: 'baseToken',
        message: 'The positions of its tokens are invalid. Confirm the source again.',
      })
    const other = earlier
      .filter(isPoolEntry)
      .find((pool) => pool.chain === chain && pool.baseToken.address.toLowerCase() !== baseToken.address.toLowerCase())
    if (other) {
      const message = `It prices the token ${baseToken.address}, but ${other.name} prices ${other.baseToken.address}. Remove the wrong one.`
      issues.push({ code: 'source_tokens_differ', path: 'baseToken', message })
    }
  }
  const base = baseOf(entry)
  const wanted = pair && splitPair(pair).base
  if (base && wanted && ![wanted, `W${wanted}`].includes(base) && wanted !== `W${base}`)
    issues.push({ code: 'source_pair_differs', severity: 'warning', message: `It prices ${base}, but the pair is ${pair}.` })
  return issues
}

function baseOf(entry: PriceEntry): string | undefined {
  if ('pair' in entry) return splitPair(entry.pair)[entry.invert ? 'quote' : 'base']
  return isPoolEntry(entry) ? symbolOf(entry.baseToken.symbol) : undefined
}

/** Reports a URL whose confirmed unit is another currency than the one that it is taken to quote. */
export function checkQuoteUnit(entry: SourceEntry, { pair }: SourcesConfig): ConfigIssue[] {
  if (!isUrlEntry(entry) || entry.invert || pair === undefined) return []
  const { unit = '' } = entry.confirmed.value
  const quote = entry.quote ?? splitPair(pair).quote
  if (!/^[A-Z]{3,5}$/.test(unit) || unit === quote) return []
  const fix = { title: `Convert from ${unit}`, path: 'quote', value: unit }
  return [{ code: 'source_units_differ', path: 'quote', message: `Its unit is ${unit}, but it is used as a price in ${quote}.`, fix }]
}

/** The codes of prices, pools and rates. */
export const PRICE_CODES = {
  pair_missing: {
    title: 'The sources have no pair',
    cause: 'A pool, a rate, a market or a feed gives a price in some currency, and “Pair” does not say which one the brick should give.',
    remedy: 'Enter the pair, such as ETH/USD.',
  },
  rate_among_prices: {
    title: 'A rate is listed with market prices',
    cause: 'A contract’s rate stays up when its token loses its peg. In one median, it could outvote the markets that show the loss.',
    remedy: 'Turn on “Lower of rate and market”, or remove one of the two kinds.',
  },
  source_tokens_differ: {
    title: 'Two pools price different tokens',
    cause: 'The pools are on one chain, but their tokens have different addresses. Anyone can create a token with any symbol.',
    remedy: 'Look up the token’s address at its issuer, and remove the pool of the other token.',
  },
  source_pair_differs: {
    title: 'A source prices something else',
    cause: 'The symbol that a source prices is not the first one of “Pair”.',
    remedy: 'Correct the pair, invert the source, or remove it. Ignore the warning if both symbols name the same token.',
  },
  quote_price_missing: {
    title: 'A source’s currency has no price',
    cause: 'The source quotes in another currency than the pair, and the brick that gives that currency’s price failed.',
    remedy: 'Repair that brick, or add sources that quote in the pair’s own currency.',
  },
  pool_too_thin: {
    title: 'A pool is too thin',
    cause: 'A trade below “Min depth” moves its price by 2 %, now or during the window. It can only confirm the price of other sources.',
    remedy: 'Add a deeper pool or an exchange, if the liquidity does not return.',
  },
  pool_empty: {
    title: 'A pool is empty',
    cause: 'The pool holds less than a tenth of “Min depth”, so nobody corrects its price.',
    remedy: 'Find out where the token trades now, and replace this source.',
  },
  pool_history_short: {
    title: 'A pool’s history is too short',
    cause: 'A pool stores one observation for each block with a trade, and has overwritten or never had those of the window.',
    remedy:
      'Call the pool’s increaseObservationCardinalityNext in steps of 500, up to more than the blocks of one window. Anyone may do that.',
  },
  pool_off_peg: {
    title: 'A stable pool’s average cannot follow a depeg',
    cause:
      'The pool’s first coin has lost over half, which its average cannot show, or its quote coin is off its peg and the average lags.',
    remedy: 'Add an exchange or a pool against another coin. This pool can still confirm their price.',
  },
  pool_average_wrong: {
    title: 'A pool averages a wrong price',
    cause: 'A Curve pool’s average is over 2 % from its trades, and no depeg explains it. Some pools from 2023 have that fault.',
    remedy: 'Wait if the coin has just returned to its peg. Otherwise replace the source.',
  },
  rate_missing: {
    title: 'A contract has no rate',
    cause: 'The rate is zero, or the vault has no shares.',
    remedy: 'Check whether the contract is still in use.',
  },
  rate_above_limit: {
    title: 'A rate is above its limit',
    cause: 'The rate grew faster than “Margin” and “Max growth a year” allow, as after a donation to a vault. The limit is used instead.',
    remedy: 'Find out why the rate rose. If it is right, confirm the source again, or raise “Max growth a year”.',
  },
  contract_unreadable: {
    title: 'A source’s contract cannot be read',
    cause: 'A function that worked at the confirmation reverted, or returned something else.',
    remedy: 'Check whether the contract is paused or was upgraded, and confirm the source again.',
  },
  block_too_old: {
    title: 'A chain has no recent block',
    cause: 'The newest block is over 10 minutes old, so its contracts may show an old price.',
    remedy: 'Check whether the chain has halted, or its RPC node is behind.',
  },
}
