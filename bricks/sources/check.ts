import { type ConfigIssue, canonicalJson, compareDecimals, readDecimal } from '../kit'
import { checkAccess } from '../kit/access/check-access'
import { findContradiction } from '../kit/confirmed/describe'
import { checkCount, checkSettings } from '../kit/fetch/check'
import { checkUnusedOutliers } from '../kit/sources/check-outliers'
import { accountOf, followsPriceRule, isChainEntry, isUrlEntry, mainEntriesOf, minSourcesOf } from '../kit/sources/entry-traits'
import type { ListedSource, SourceEntry, SourcesConfig } from '../kit/sources/schema'
import { checkPair, checkPriceEntry, checkQuoteUnit } from './check-prices'
import { checkHours, checkOverlap } from './hours'
import { fetchSettingsOf } from './read-source'

/** Reports invalid sources, sources that cannot be compared, and a minimum that is impossible or unsafe. */
export function checkSources(config: SourcesConfig): ConfigIssue[] {
  const { sources } = config
  if (sources.length === 0) return [{ code: 'no_sources', path: 'sources', message: 'There is no source yet. Add one, and confirm it.' }]
  const issues = sources.flatMap((source, index) => {
    const earlier = sources.slice(0, index)
    const own = isUrlEntry(source)
      ? [...checkRequest(source), ...checkReader(source), ...checkHours(source), ...checkQuoteUnit(source, config)]
      : checkPriceEntry(source, config, earlier)
    return [...own, ...checkAgainst(source, earlier)].map((issue) => ({
      ...within(`sources.${index}`, withOwnSecretName(issue, index)),
      message: issue.message.startsWith(`${source.name} `) ? issue.message : `${source.name}: ${issue.message}`,
    }))
  })
  return [
    ...issues,
    ...checkPair(config),
    ...checkMinimum(config),
    ...checkOverlap(config),
    ...checkUnusedOutliers(config, followsPriceRule(config)),
  ]
}

/** Suggests another name for each source’s secret, so that storing one key does not collide with another. */
const withOwnSecretName = (issue: ConfigIssue, index: number): ConfigIssue =>
  index > 0 && issue.fix && 'secret' in issue.fix
    ? { ...issue, fix: { ...issue.fix, secret: { ...issue.fix.secret, name: `${issue.fix.secret.name}_${index + 1}` } } }
    : issue

/** Moves an issue and its fix into a nested setting. */
const within = (parent: string, { path, fix, ...issue }: ConfigIssue): ConfigIssue => ({
  ...issue,
  path: path ? `${parent}.${path}` : parent,
  ...(fix && { fix: { ...fix, path: `${parent}.${fix.path}` } }),
})

function checkRequest(source: ListedSource): ConfigIssue[] {
  const settings = fetchSettingsOf(source)
  // A source has no “Response format” that a fix could set.
  return [...checkSettings(settings, false), ...checkCount(settings), ...checkAccess(settings)].map(({ fix, ...issue }) =>
    within('request', fix && fix.path !== 'expect' ? { ...issue, fix } : issue),
  )
}

function checkReader({ format, confirmed, combine, guards }: ListedSource): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  const contradiction = findContradiction(confirmed, format === 'csv')
  if (contradiction) issues.push({ code: 'bad_confirmation', path: 'confirmed', message: contradiction })
  if (confirmed.value.as !== 'decimal' && !(confirmed.rows?.take === 'all' && combine === 'count'))
    issues.push({ code: 'bad_confirmation', path: 'confirmed', message: 'Sources compares numbers. Confirm a number, or count the rows.' })
  if (guards.maxAgeMs !== undefined && !confirmed.time)
    issues.push({
      code: 'timestamp_missing',
      path: 'guards.maxAgeMs',
      message: 'A max age needs a time. Confirm one, or remove the max age.',
    })
  for (const name of ['range', 'proposedRange'] as const) {
    const { min, max } = guards[name] ?? {}
    if (min && max && compareDecimals(readDecimal(min), readDecimal(max)) > 0)
      issues.push({ code: 'bad_bounds', path: `guards.${name}`, message: `The range’s min (${min}) is above its max (${max}).` })
  }
  return issues
}

/** Returns the unit of a source’s value, if it states one. A count of rows has none, and an inversion or conversion changes it. */
export function unitOf(entry: SourceEntry): string | undefined {
  if (!isUrlEntry(entry) || entry.invert || entry.quote) return undefined
  return entry.confirmed.rows?.take === 'all' && entry.combine === 'count' ? undefined : entry.confirmed.value.unit || undefined
}

function identityOf(entry: SourceEntry): string {
  if (!isUrlEntry(entry)) return isChainEntry(entry) ? accountOf(entry) : `${entry.exchange} ${entry.pair}`
  const { url, query, body, form } = entry.request
  return canonicalJson([url, query, body, form ?? {}, entry.confirmed.value.path, entry.confirmed.rows?.where ?? {}])
}

function checkAgainst(source: SourceEntry, earlier: readonly SourceEntry[]): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  if (earlier.some(({ name }) => name === source.name))
    issues.push({ code: 'duplicate_source', path: 'name', message: 'Another source has this name. Rename one of them.' })
  const twin = earlier.find((other) => identityOf(other) === identityOf(source))
  if (twin) {
    const message = `It reads the same value as ${twin.name}, so one wrong response counts twice. Remove one of them.`
    issues.push({ code: 'shared_upstream', severity: 'warning', path: isUrlEntry(source) ? 'request.url' : 'name', message })
  }
  const unit = unitOf(source)
  const other = unit && earlier.find((each) => (unitOf(each) ?? unit) !== unit)
  if (other) {
    const message = `Its unit is ${unit}, but that of ${other.name} is ${unitOf(other)}. Choose a value in the same unit, or correct the unit.`
    issues.push({ code: 'source_units_differ', path: 'confirmed', message })
  }
  return issues
}

function checkMinimum(config: SourcesConfig): ConfigIssue[] {
  const { minSources, sources } = config
  const { length } = mainEntriesOf(sources)
  const value = minSourcesOf({ ...config, minSources: undefined })
  const base = { path: 'minSources', fix: { title: `Require ${value}`, path: 'minSources', value } }
  if (minSources !== undefined && minSources > length)
    return [{ ...base, code: 'too_few_sources', message: `${minSources} sources must answer, but the list has ${length}.` }]
  if (minSources !== 1 || length === 1) return []
  const message = 'While the other sources are down, the value of one source is used without a comparison.'
  return [{ ...base, code: 'one_source_suffices', severity: 'warning', message }]
}
