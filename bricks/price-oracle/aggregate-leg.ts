import { DIVISION_SCALE, divide, type Exact, type ExecuteContext, Fault, medianOf, multiply, readDecimal, writeDecimal } from '../kit'
import type { Answer, ExcludedAnswer, PricedAnswer } from '../kit/exchanges/ask'
import { type Minimum, minimumOf } from '../kit/sources/compare'
import { tooFewSources } from '../kit/sources/majority'
import { APART_CODE, noteKeyOf, spreadKeyOf } from '../kit/sources/note-key'
import { minMarketsOf, type PriceOracleConfig } from './config'
import { findDissenters, timeOfMedian } from './dissenters'
import { type Leg, MIN_RATE_SOURCES, quotesInStablecoin, type Rate } from './sources'

/** The price aggregated from all sources of one pair. */
export interface LegPrice {
  amount: Exact
  /** Unix ms. */
  timeMs: number
  /** The sorted names of the sources that were not excluded. */
  sources: string[]
}

/** `rate` is set if the market responded but its stablecoin’s USD rate is missing, and names that rate. */
type ExcludedSource = ExcludedAnswer & { rate?: string }

/** A stablecoin’s price in dollars, or why there is none. */
type UsdRate = { ok: true; amount: string; timeMs: number } | { ok: false; name: string; fault: Fault }

type Reporter = Pick<ExecuteContext<PriceOracleConfig, 'http'>, 'explain' | 'note'> & { warn(doubt: string): void }

/** Compares the markets of a rate like those of any pair. A failure is returned, because markets that quote dollars need no rate. */
export function aggregateRate(config: PriceOracleConfig, { coin, sources }: Rate, answers: readonly Answer[], reporter: Reporter): UsdRate {
  const [only, second] = answers
  if (only && !second) return only.ok ? only : { ...only, name: `${only.source.title}’s ${only.source.symbol}` }
  const name = `${coin}/USD`
  const rules = { ...config, minSources: MIN_RATE_SOURCES, outliers: undefined }
  // The same exchange may also quote the main pair, so its exclusion here must not read like one there.
  const named = answers.map((answer) => ({ ...answer, source: { ...answer.source, title: `${answer.source.title} ${name}` } }))
  try {
    const { amount, timeMs } = aggregateLeg(rules, { base: coin, quote: 'USD', sources }, named, new Map(), reporter)
    return { ok: true, amount: writeDecimal(amount), timeMs }
  } catch (error) {
    return { ok: false, name, fault: Fault.from(error) }
  }
}

/** Returns the median price of one pair, excluding failed sources and outliers. @throws {Fault} `too_few_sources`, `sources_disagree`. */
export function aggregateLeg(
  config: PriceOracleConfig,
  leg: Leg,
  answers: readonly Answer[],
  rates: ReadonlyMap<string, UsdRate>,
  { explain, note, warn }: Reporter,
): LegPrice {
  const converted = answers.map((answer) => (config.convertTether ? convertToUsd(leg, answer, rates) : answer))
  const priced = converted.filter((answer) => answer.ok)
  const failed = converted.filter((answer) => !answer.ok)
  const explainExclusion = ({ source, fault, rate }: ExcludedSource) =>
    explain(`${source.title} excluded: ${rate === undefined ? '' : `${rate}: `}${fault.message}`)
  failed.forEach(explainExclusion)
  const minimum = minimumOf(answers, minMarketsOf(config))
  const { dropped, counted, ranked, median, apart } = findDissenters(leg, priced, config, minimum)
  dropped.forEach(explainExclusion)
  for (const { source } of dropped) note(noteKeyOf(source), 'source_deviates')
  const accepted = priced.filter((answer) => !dropped.some(({ source }) => source === answer.source))
  const excluded = [...dropped, ...failed]
  const count = minimum.count(counted ?? accepted)
  if (count < minimum.needed) throw tooFewSourcesFault(minimum, leg, count, excluded)
  const amount =
    median ??
    medianOf(
      accepted.map((answer) => readDecimal(answer.amount)),
      config.convention,
    )
  const timeMs = timeOfMedian(accepted, ranked)
  if (!amount || timeMs === undefined) throw tooFewSourcesFault(minimum, leg, 0, excluded)
  if (apart) {
    note(spreadKeyOf(leg.sources[0]?.group), APART_CODE)
    warn(apart)
  }
  return { amount, timeMs, sources: accepted.map(({ source }) => source.reportedName).sort() }
}

/** Computes the configured pair’s price from its legs: unchanged, inverted, or the first divided by the second. */
export function combine([first, second]: readonly LegPrice[], { via, inverse }: PriceOracleConfig): LegPrice {
  if (!first) throw new RangeError('No pair was asked for.')
  if (via === undefined) return inverse === true ? { ...first, amount: divide(ONE, first.amount, DIVISION_SCALE) } : first
  if (!second) throw new RangeError('A cross rate needs two pairs.')
  return {
    amount: divide(first.amount, second.amount, DIVISION_SCALE),
    timeMs: Math.min(first.timeMs, second.timeMs),
    sources: [...new Set([...first.sources, ...second.sources])].sort(),
  }
}

const ONE: Exact = { coefficient: 1n, scale: 0 }

/** Converts a price in a stablecoin to USD. Without a rate, the source is excluded. */
function convertToUsd(leg: Leg, answer: Answer, rates: ReadonlyMap<string, UsdRate>): PricedAnswer | ExcludedSource {
  if (!answer.ok || !quotesInStablecoin(leg, answer.source)) return answer
  const rate = rates.get(answer.source.quote)
  if (!rate) return { ok: false, source: answer.source, fault: notConvertedFault(answer.source.quote) }
  if (!rate.ok) return { ok: false, source: answer.source, fault: rate.fault, rate: rate.name }
  const product = multiply(readDecimal(answer.amount), readDecimal(rate.amount))
  const source = { ...answer.source, reportedName: answer.source.id }
  return { ...answer, source, amount: writeDecimal(product), timeMs: Math.min(answer.timeMs, rate.timeMs) }
}

const notConvertedFault = (coin: string): Fault =>
  new Fault('source_error', `It quotes ${coin}, which is not converted to dollars here.`, {
    remedy: 'Choose another market.',
  })

function tooFewSourcesFault(
  { needed, countsProviders }: Minimum,
  { base, quote }: Leg,
  acceptedCount: number,
  excluded: readonly ExcludedSource[],
): Fault {
  // Several markets may lack the same rate.
  const reasons = excluded.map(({ source, fault, rate = source.title }) => ({ title: rate, fault }))
  const shortfall = countsProviders
    ? `${acceptedCount} of ${needed} needed providers gave a price of ${base}/${quote}.`
    : `${acceptedCount} of ${needed} needed markets gave a price of ${base}/${quote}.`
  return tooFewSources(shortfall, reasons, 'Add more markets.')
}
