import { defineBrick, type ExecuteContext, hostOf, type Price, splitPair, totalBackoffMs, writeDecimal } from '../kit'
import { ask } from '../kit/exchanges/ask'
import { maxSourceBytes, type Source } from '../kit/exchanges/market-source'
import { crashStopsOfMarkets } from '../kit/sources/crash-stops'
import { noteKeyOf } from '../kit/sources/note-key'
import { impliedSpreadLimit } from '../kit/sources/spread-limit'
import { asWarning } from '../kit/warning'
import { aggregateLeg, aggregateRate, combine } from './aggregate-leg'
import { checkSources } from './check'
import { isPositivePrice, minMarketsOf, type PriceOracleConfig, priceOracleConfig } from './config'
import { migrate } from './migrate'
import { everySource, legsOf, ratesOf } from './sources'

const marketsOf = (config: PriceOracleConfig) => legsOf(config)[0]?.sources ?? []

export default defineBrick({
  id: 'price-oracle',
  version: 6,
  migrate,
  kind: 'observe',
  title: 'Price oracle',
  summary: 'Each worker fetches a price from several markets and takes their median.',
  keywords: [
    'coinbase',
    'binance',
    'kraken',
    'crypto',
    'exchange',
    'market',
    'bitcoin',
    'btc',
    'eth',
    'coingecko',
    'ticker',
    'price feed',
    'cross rate',
    'price',
  ],
  icon: 'chart-candlestick',
  needs: ['http'],
  config: priceOracleConfig,
  settingConditions: { rateSources: { convertTether: ['true'] } },
  inputs: {},
  outputs: ({ config }) => ({ price: `price(${config.pair})` }),
  check: ({ config }) => checkSources(config),
  permissions: (config) => ({
    hosts: everySource(config)
      .map(({ url }) => hostOf(url))
      .sort(),
  }),
  source: {
    identity: (config) => ({
      provider: everySource(config)
        .map(({ url }) => url)
        .sort()
        .join(),
      subject: splitPair(config.pair).base,
    }),
    endpoints: (config) => everySource(config),
    redundancy: (config) => ({ minSources: minMarketsOf(config) }),
    followsPriceRule: isPositivePrice,
    impliedLimits: (config) => ({ minSources: minMarketsOf(config), spreadLimit: impliedSpreadLimit(isPositivePrice(config)) }),
    crashStops: (config) => crashStopsOfMarkets(config, legsOf(config)),
  },
  limits(config) {
    const requests = everySource(config).length * (config.retries + 1)
    return {
      requests,
      bytes: requests * maxSourceBytes,
      timeMs: config.timeoutMs * (config.retries + 1) + totalBackoffMs(config.retries, 200),
    }
  },
  summaryPhrase: (config) =>
    `read ${config.pair} from ${formatMarketCount(marketsOf(config).length)}${config.demo ? ' (demo)' : ''}${viaSuffix(config)}`,
  data: { outputName: ({ pair }) => pair },
  editor: {
    subtitle: (config) => `${formatMarketCount(marketsOf(config).length)}${config.demo ? ' · demo' : ''}${viaSuffix(config)}`,
    rows: (config) => marketsOf(config).map(({ title, symbol }) => ({ label: title, value: symbol })),
  },
  codes: {
    sources_disagree: {
      title: 'The sources disagree',
      cause: 'Two sources are further apart than “Max spread”, or more sources are evenly split or have no majority within “Spread limit”.',
      remedy:
        'Correct or remove the source that is wrong, or add one to break the tie. Raise “Max spread” only if the difference is normal.',
    },
    every_source_needed: {
      title: 'One source can stop the price',
      cause: '“Min sources” equals the number of sources, so there is no price while one of them is down or wrong.',
      remedy: 'Require more than half of the sources, or add another.',
    },
    measure_missing: {
      title: 'The market does not report this price type',
      cause: 'The exchange’s ticker has no bid and ask, or no volume-weighted average, so Price oracle excludes it.',
      remedy: 'Set “Price type” to last, or choose other markets.',
    },
    shared_upstream: {
      title: 'Two sources are not independent',
      cause: 'One source takes its prices from another, or both are on the same host. Together they can outvote correct sources.',
      remedy: 'Remove one of them, or raise “Min sources” so that the two are not enough on their own.',
    },
    dead_symbol: {
      title: 'The symbol is outdated',
      cause: 'The coin was renamed, migrated or discontinued. Some markets keep showing the last price of the old symbol.',
      remedy: 'Use the new symbol, and check the rate at which the old coin was converted.',
    },
    way_of_itself: {
      title: 'The cross rate currency is part of the pair',
      cause: 'The currency in “Cross rate via” is the pair’s base or quote.',
      remedy: 'Clear it, or enter a currency that both sides of the pair trade against, such as USD.',
    },
    way_and_inverse: {
      title: '“Invert pair” has no effect',
      cause:
        '“Invert pair” cannot be combined with a cross rate. For a cross rate, the brick always requests its two pairs in the direction in which the markets list them.',
      remedy: 'Turn off “Invert pair”.',
    },
  },
  execute: fetchPrice,
})

async function fetchPrice({ config, host, nowMs, explain, note }: ExecuteContext<PriceOracleConfig, 'http'>) {
  const doubts: string[] = []
  const warn = (doubt: string) => void doubts.push(doubt)
  const fetchAll = (all: readonly Source[]) => Promise.all(all.map((source) => ask(host.http, source, config, nowMs, warn)))
  const [rates, legResults] = await Promise.all([
    Promise.all(ratesOf(config).map(async (rate) => ({ rate, answers: await fetchAll(rate.sources) }))),
    Promise.all(legsOf(config).map(async (leg) => ({ leg, answers: await fetchAll(leg.sources) }))),
  ])
  for (const answer of [...rates, ...legResults].flatMap(({ answers }) => answers))
    note(noteKeyOf(answer.source), answer.ok ? answer.amount : answer.fault.code)
  const reporter = { explain, note, warn }
  const usdRates = new Map(rates.map(({ rate, answers }) => [rate.coin, aggregateRate(config, rate, answers, reporter)]))
  try {
    const legs = legResults.map(({ leg, answers }) => aggregateLeg(config, leg, answers, usdRates, reporter))
    const { amount, timeMs, sources } = combine(legs, config)
    const price: Price = { amount: writeDecimal(amount), ...splitPair(config.pair), timeMs, sources }
    return { price }
  } finally {
    // Warnings come after the plain notes, and also explain a failure.
    for (const doubt of doubts.sort()) explain(asWarning(doubt))
  }
}

const formatMarketCount = (n: number): string => `${n} market${n === 1 ? '' : 's'}`

const viaSuffix = ({ via }: PriceOracleConfig): string => (via === undefined ? '' : ` via ${via}`)
