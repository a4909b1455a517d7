import { add, defineBrick, hostOf, type InputPort, readDecimal, splitPair, writeDecimal } from '../kit'
import { fieldName } from '../kit/confirmed/describe'
import { describeIdle } from '../kit/hours/describe'
import { averagingLagOf, describeBounds } from '../kit/onchain/bounds'
import { refuseOutOfRange, refuseOutside } from '../kit/sources/check-guards'
import { countProviders, MIN_PROVIDERS_APART } from '../kit/sources/compare'
import { crashStopsOfSources } from '../kit/sources/crash-stops'
import { describeEntry } from '../kit/sources/describe-entry'
import {
  followsPriceRule,
  isUrlEntry,
  mainEntriesOf,
  minSourcesOf,
  noteKeyOfEntry,
  otherQuotesOf,
  providerOfEntry,
  quotePortOf,
  voterOf,
} from '../kit/sources/entry-traits'
import { describeSpread } from '../kit/sources/majority'
import { type SourcesConfig, sourcesConfig } from '../kit/sources/schema'
import { impliedSpreadLimit } from '../kit/sources/spread-limit'
import { asWarning, splitReason } from '../kit/warning'
import { aggregate } from './aggregate'
import { checkSources, unitOf } from './check'
import { PRICE_CODES } from './check-prices'
import { availabilityOf, HOURS_CODES } from './hours'
import { migrate } from './migrate'
import { endpointsOf, limitsOf, permissionsOf } from './reach'
import { readEntries } from './read-price'

export default defineBrick({
  id: 'sources',
  version: 3,
  migrate,
  kind: 'observe',
  title: 'Sources',
  summary: 'Each worker reads a number from your sources, compares them, and takes their median.',
  keywords: [
    'apis',
    'several apis',
    'spread',
    'outlier',
    'redundancy',
    'opening hours',
    'market hours',
    'pool',
    'uniswap',
    'curve',
    'vault',
    'token address',
  ],
  icon: 'layers',
  needs: ['http', 'chain'],
  config: sourcesConfig,
  inputs: quoteInputs,
  outputs({ config }) {
    if (config.pair) return { value: `price(${config.pair})` }
    const unit = config.sources.map(unitOf).find(Boolean)
    return { value: unit ? `decimal(${unit})` : 'decimal' }
  },
  check: ({ config }) => checkSources(config),
  permissions: permissionsOf,
  limits: limitsOf,
  source: {
    identity: ({ sources, pair, name }) => ({
      provider: sources.map(providerOfEntry).sort().join(),
      subject: pair ? splitPair(pair).base : name,
    }),
    availability: availabilityOf,
    refuseAmount,
    redundancy: (config) => ({ minSources: minSourcesOf(config) }),
    followsPriceRule,
    impliedLimits: (config) => ({
      minSources: minSourcesOf(config),
      spreadLimit: impliedSpreadLimit(followsPriceRule(config)),
    }),
    endpoints: endpointsOf,
    averagingLagMs: averagingLagOf,
    bounds: describeBounds,
    crashStops: crashStopsOfSources,
  },
  flow: { valueRanges },
  data: { outputName: valueName },
  summaryPhrase(config) {
    const [first, second] = config.sources
    return `read ${valueName(config)} from ${first && !second ? (isUrlEntry(first) ? hostOf(first.request.url) : first.name) : `${config.sources.length} sources`}`
  },
  editor: {
    subtitle,
    rows: ({ sources }) =>
      sources.map((entry) => ({ label: entry.name, value: describeEntry(entry), note: noteKeyOfEntry(entry, sources) })),
  },
  codes: {
    ...HOURS_CODES,
    ...PRICE_CODES,
    no_sources: {
      title: 'There is no source',
      cause: 'The list of the Sources brick is empty.',
      remedy: 'Add a source in the brick’s settings, and confirm its value on a real response.',
    },
    source_deviates: {
      title: 'A source is far from the others',
      cause: 'The source’s value is outside “Max spread” or “Outlier threshold”, so it does not agree with the others.',
      remedy: 'Check that it reads the same thing in the same unit as the others. Correct or remove it if it does not.',
    },
    sources_apart: {
      title: 'The sources are far apart',
      cause: 'The values are further apart than “Max spread”, as in a crash or depeg. Their median is still used.',
      remedy: 'Compare the value with the markets. Correct a source that is wrong, or raise “Max spread” if the difference is normal.',
    },
    outliers_unused: {
      title: '“Outlier threshold” has no effect',
      cause: 'A price is the median of all its votes. Leaving a right one out would let one wrong source move it.',
      remedy: 'Clear the setting. A source that is outside “Max spread” still raises an alert.',
    },
    source_units_differ: {
      title: 'The sources have different units',
      cause: 'Two sources were confirmed with different units, such as USD and EUR, so their values cannot be compared.',
      remedy: 'Choose values in the same unit. If only the spelling differs, give both the same unit.',
    },
    one_source_suffices: {
      title: 'One source can decide alone',
      cause: '“Min sources” is 1, so a wrong value passes whenever its source is the only one that answers.',
      remedy: 'Require at least 2 sources. Add a third if the feed must survive an outage.',
    },
  },
  async execute(context) {
    const availability = availabilityOf(context.config)
    const answers = await readEntries(context)
    const remarks = answers.flatMap(({ source, remarks }) => remarks.map((remark) => ({ ...source, ...splitReason(remark) })))
    for (const { title, note } of remarks) if (note) context.explain(`${title}: ${note}`)
    try {
      const result = aggregate(answers, context)
      const { pair } = context.config
      if (result) {
        const amount = writeDecimal(result.amount)
        return { value: pair ? { amount, ...splitPair(pair), timeMs: result.timeMs, sources: result.sources } : amount }
      }
      if (availability) context.explain(describeIdle(availability, context.nowMs))
      return {}
    } finally {
      // Warnings come after the plain notes, and also explain a failure.
      for (const { title, warning } of remarks) if (warning) context.explain(asWarning(`${title}: ${warning}`))
    }
  },
})

/** A quote currency’s price may fail without stopping the sources that do not need it. */
function quoteInputs(config: SourcesConfig): Record<string, InputPort> {
  const pairOf = (currency: string) => `${currency}/${splitPair(config.pair ?? '').quote}`
  return Object.fromEntries(
    otherQuotesOf(config).map((currency) => [
      quotePortOf(currency),
      { title: pairOf(currency), accepts: [`price(${pairOf(currency)})`], absent: 'omit' },
    ]),
  )
}

function refuseAmount(config: SourcesConfig, amount: string) {
  const sources = mainEntriesOf(config.sources)
  const faults = sources.flatMap((entry) => {
    if (!isUrlEntry(entry) || entry.invert || entry.quote) return []
    const { guards } = entry
    const surprise = refuseOutside(amount, guards.proposedRange)
    return refuseOutOfRange(amount, guards) ?? (surprise && countProviders(sources.map(voterOf)) === 1 ? surprise : [])
  })
  return sources.length - faults.length < minSourcesOf(config) ? faults[0] : undefined
}

/** Three providers of a price may be far apart, so its card names no spread. */
function subtitle(config: SourcesConfig): string {
  if (config.sources.length <= 1) return config.name
  const entries = mainEntriesOf(config.sources)
  const mayBeApart = followsPriceRule(config) && countProviders(entries.map(voterOf)) >= MIN_PROVIDERS_APART
  return `${minSourcesOf(config)} of ${entries.length} ${mayBeApart ? 'must answer' : `within ${describeSpread(config)}`}`
}

function valueName({ name, pair, sources: [first] }: SourcesConfig): string {
  return name || pair || (first && isUrlEntry(first) ? fieldName(first.confirmed.value.path) : 'a number')
}

/** Returns those limits of the entries beyond which too few sources are left. */
function valueRanges(config: SourcesConfig) {
  const ifBinding = (limit: string | undefined, step: string) =>
    limit && refuseAmount(config, writeDecimal(add(readDecimal(limit), readDecimal(step)))) ? limit : ''
  return mainEntriesOf(config.sources).flatMap((entry) => {
    if (!isUrlEntry(entry)) return []
    const { range, proposedRange, positive } = entry.guards
    const { min = positive ? '0' : '', max } = range ?? proposedRange ?? {}
    return [{ min: ifBinding(min, '-0.000001'), max: ifBinding(max, '0.000001') }]
  })
}
