import { type ConfigIssue, checkUrl, compilePath, Fault, splitPair } from '../kit'
import { exchanges } from '../kit/exchanges'
import { checkUnusedOutliers } from '../kit/sources/check-outliers'
import { minimumOf } from '../kit/sources/compare'
import { defaultMinSources } from '../kit/sources/limits'
import { isPositivePrice, minMarketsOf, type PriceOracleConfig } from './config'
import { findObsoleteSymbol, sharedUpstreams } from './known-problems'
import { type Leg, legsOf, measureOf, quotesInStablecoin, supportsMeasure } from './sources'

/** Reports too few markets, unlisted pairs, stablecoins treated as dollars, sources that are not independent, and obsolete symbols. */
export function checkSources(config: PriceOracleConfig): ConfigIssue[] {
  const legs = legsOf(config)
  return [
    ...legs.flatMap((leg) => [...checkCount(config, leg), ...checkListed(config, leg), ...checkQuotes(config, leg)]),
    ...checkSpare(config, legs),
    ...checkUnusedOutliers(config, isPositivePrice(config)),
    ...checkMeasure(config),
    ...checkSharedUpstreams(legs),
    ...checkSymbols(config),
    ...checkRoute(config),
    ...checkCustom(config),
  ]
}

const nameOf = ({ base, quote }: Leg): string => `${base}/${quote}`

function checkCount(config: PriceOracleConfig, leg: Leg): ConfigIssue[] {
  const found = leg.sources.length
  if (found >= minMarketsOf(config)) return []
  const of = config.via === undefined ? '' : ` for ${nameOf(leg)}`
  return [
    {
      code: 'too_few_sources',
      path: 'minSources',
      message: `${minMarketsOf(config)} sources must respond${of}, but only ${found} can be used. Add markets, or lower “Min sources”.`,
      ...(found > 0 ? { fix: { title: `Require ${found}`, path: 'minSources', value: found } } : {}),
    },
  ]
}

function checkSpare(config: PriceOracleConfig, legs: readonly Leg[]): ConfigIssue[] {
  const minSources = minMarketsOf(config)
  const needsAll = ({ sources }: Leg) =>
    sources.length === minSources &&
    !minimumOf(
      sources.map((source) => ({ source })),
      minSources,
    ).countsProviders
  const value = defaultMinSources(minSources)
  if (value === minSources || !legs.some(needsAll)) return []
  const message = `All ${minSources} sources must respond and agree, so one that is down or wrong stops the price.`
  const fix = { title: `Require ${value}`, path: 'minSources', value }
  return [{ code: 'every_source_needed', severity: 'warning', path: 'minSources', message, fix }]
}

function checkListed(config: PriceOracleConfig, leg: Leg): ConfigIssue[] {
  const found = new Set(leg.sources.map(({ exchange }) => exchange))
  return config.sources
    .filter((id) => supportsMeasure(exchanges[id], measureOf(config)) && !found.has(id))
    .map((id) => ({
      code: 'pair_not_listed',
      severity: 'warning',
      path: 'sources',
      message: `${exchanges[id].title} does not list ${nameOf(leg)} and is excluded.`,
    }))
}

function checkQuotes(config: PriceOracleConfig, leg: Leg): ConfigIssue[] {
  if (config.convertTether) return []
  return leg.sources
    .filter((source) => quotesInStablecoin(leg, source))
    .map((source) => ({
      code: 'quote_mismatch',
      severity: 'warning',
      path: 'sources',
      message: `${source.title} quotes ${source.quote}, not dollars: ${source.symbol} is treated as ${nameOf(leg)}. If ${source.quote} loses its peg, this market will skew the median.`,
      fix: { title: `Convert with ${source.quote}/USD`, path: 'convertTether', value: true },
    }))
}

function checkMeasure(config: PriceOracleConfig): ConfigIssue[] {
  return config.sources
    .filter((id) => !supportsMeasure(exchanges[id], measureOf(config)))
    .map((id) => ({
      code: 'measure_missing',
      severity: 'warning',
      path: 'sources',
      message: `${exchanges[id].title} reports no ${measureOf(config) === 'mid' ? 'bid and ask' : 'volume-weighted average'} and is excluded.`,
    }))
}

function checkSharedUpstreams(legs: readonly Leg[]): ConfigIssue[] {
  return legs
    .slice(0, 1)
    .flatMap(({ sources }) => sharedUpstreams(sources))
    .map(({ follower, of, why }) => ({
      code: 'shared_upstream',
      severity: 'warning',
      path: follower.exchange ? 'sources' : 'custom',
      message: `${follower.title} and ${of.title} are not independent: ${why}. Count them as one in “Min sources”.`,
    }))
}

function checkSymbols({ pair, via }: PriceOracleConfig): ConfigIssue[] {
  const { base, quote } = splitPair(pair)
  return [base, quote, ...(via === undefined ? [] : [via])].flatMap((symbol): ConfigIssue[] => {
    const obsolete = findObsoleteSymbol(symbol)
    if (!obsolete) return []
    const value = symbol === base ? `${obsolete.now}/${quote}` : `${base}/${obsolete.now}`
    return [
      {
        code: 'dead_symbol',
        severity: 'warning',
        path: symbol === via ? 'via' : 'pair',
        message: `${symbol} is outdated: ${obsolete.why}. Markets may keep showing its last price.`,
        ...(obsolete.now === undefined || symbol === via ? {} : { fix: { title: `Use ${obsolete.now}`, path: 'pair', value } }),
      },
    ]
  })
}

function checkRoute({ pair, via, inverse }: PriceOracleConfig): ConfigIssue[] {
  const { base, quote } = splitPair(pair)
  if (via === base || via === quote)
    return [
      {
        code: 'way_of_itself',
        path: 'via',
        message: `${via} is already part of the pair. Clear “Cross rate via”, or enter another currency.`,
      },
    ]
  if (via === undefined || inverse !== true) return []
  return [
    {
      code: 'way_and_inverse',
      severity: 'warning',
      path: 'inverse',
      message: '“Invert pair” has no effect when “Cross rate via” is set.',
      fix: { title: 'Turn it off', path: 'inverse', value: false },
    },
  ]
}

function checkCustom(config: PriceOracleConfig): ConfigIssue[] {
  const seen = new Set<string>(config.sources)
  return config.custom.flatMap(({ name, path, timePath, url }, index): ConfigIssue[] => {
    // The fix is dropped, because a fix can only change a whole setting and not an item of a list.
    const issues: ConfigIssue[] = checkUrl(url, `custom.${index}.url`, false).map(({ fix: _, ...issue }) => issue)
    if (seen.has(name)) issues.push({ code: 'duplicate_source', path: `custom.${index}.name`, message: `Two sources are named “${name}”.` })
    seen.add(name)
    return [...issues, ...checkPath(path, `custom.${index}.path`), ...(timePath ? checkPath(timePath, `custom.${index}.timePath`) : [])]
  })
}

function checkPath(jsonPath: string, setting: string): ConfigIssue[] {
  try {
    compilePath(jsonPath)
    return []
  } catch (error) {
    const { code, message } = Fault.from(error)
    return [{ code, path: setting, message }]
  }
}
