import { canonicalJson, compareDecimals, keysInFields, secretNames } from '../../../bricks/kit'
import { rateLimitAt } from '../../../bricks/kit/onchain/rate'
import { isUrlEntry } from '../../../bricks/kit/sources/entry-traits'
import { minSourcesOfNode } from '../../../bricks/kit/sources/node-minimum'
import type { PriceEntry } from '../../../bricks/kit/sources/price-entries'
import { type ListedSource, type SourceEntry, sourceEntrySchema } from '../../../bricks/kit/sources/schema'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { comparesPrices, withImpliedLimits } from './implied-limits'
import { consequenceTexts } from './texts'
import { brickOf, longestPauseOf } from './version'

export type Risk = keyof typeof consequenceTexts.guards.risks

/** Whether a setting’s change from `was` to `now` can do harm. */
type IsHarmful = (was: unknown, now: unknown, steps: Record<'was' | 'now', BundleStep>) => boolean
type Rules = Readonly<Record<string, readonly [IsHarmful, Risk?]>>

/** An empty limit is no limit. */
const limitOf = (value: unknown, none: number): number => (value === undefined || value === '' ? none : Number(value))
const raised = (was: unknown, now: unknown) => limitOf(now, Infinity) > limitOf(was, Infinity)
const lowered = (was: unknown, now: unknown) => limitOf(now, -Infinity) < limitOf(was, -Infinity)
const shortened: IsHarmful = (was, now) => raised(now, was)
const enabled: IsHarmful = (_was, now) => now === true
/** The price rule leaves out no outliers. */
const keepsMoreOutliers: IsHarmful = (was, now, steps) => raised(was, now) && !comparesPrices(steps.was)
const always: IsHarmful = () => true
const itemsOf = (list: unknown): string[] => (Array.isArray(list) ? list.map((item) => canonicalJson(item)) : [])
const lostItem: IsHarmful = (was, now) => itemsOf(was).some((item) => !itemsOf(now).includes(item))
const notFaster: IsHarmful = (_was, _now, { was, now }) => longestPauseOf(now) >= longestPauseOf(was)
const otherUrl: IsHarmful = (was, now, steps) => withoutKeys(String(was), steps.now) !== withoutKeys(String(now), steps.now)
/** A limit of Bound that is written in place of the value matters in both directions. */
const isClamping = ({ config }: BundleStep): boolean => config.outside !== 'fault'

const harmless = (...keys: string[]): Rules => Object.fromEntries(keys.map((key) => [key, [() => false]]))

/** Removes the query parameters that hold an API key. In a source’s URL, a parameter that is just called `key` may select the data. */
function withoutKeys(url: string, { kind }: BundleStep): string {
  const keyName = kind === 'effect' ? /^(?:api[-_]?)?key$/i : /^api[-_]?key$/i
  const isKey = (name: string, value: string) =>
    keyName.test(name) || secretNames([value]).length > 0 || keysInFields({ [name]: value }, 'url').length > 0
  return url.replace(/[?&]([^=&]*)=([^&]*)/g, (field, name: string, value: string) => (isKey(name, value) ? '' : field))
}

const HARMLESS_IN_REQUEST = ['timeoutMs', 'retries', 'backoffMs', 'maxBytes', 'headers', 'authValue', 'authKey', 'authPhrase']

/** Returns the entries of a Sources brick’s setting `sources`, or none for any other value. */
export const entriesOf = (sources: unknown) => sourceEntrySchema.array().safeParse(sources).data ?? []
export const urlEntriesOf = (sources: unknown): ListedSource[] => entriesOf(sources).filter(isUrlEntry)
export const minSourcesOf = (step: BundleStep): number => minSourcesOfNode(step, entriesOf(step.config.sources))

const NOT_A_READING = [
  'name',
  'maxAgeMs',
  'minDepth',
  'confirmedPrice',
  'confirmedQuote',
  'windowMs',
  'averageMs',
  'confirmed',
  'margin',
  'yearlyGrowth',
]

/** Identifies what an entry of Sources reads. Its name, keys and guards do not count. */
function readingOf(entry: SourceEntry, step: BundleStep): string {
  if (!isUrlEntry(entry)) return canonicalJson(Object.fromEntries(Object.entries(entry).filter(([key]) => !NOT_A_READING.includes(key))))
  const {
    request: { url, ...request },
    format,
    confirmed,
    combine,
    invert = false,
    quote = '',
  } = entry
  const settings = Object.entries(request).filter(([name]) => !HARMLESS_IN_REQUEST.includes(name))
  return canonicalJson([withoutKeys(url, step), Object.fromEntries(settings), format, confirmed, combine ?? 'sum', invert, quote])
}

/** Says how a source’s ranges become looser, if they do. */
function judgeRanges(was: ListedSource['guards'], now: ListedSource['guards']): 'wider' | 'outranked' | undefined {
  const [before, after] = [limitsAlone(was), limitsAlone(now)]
  if (after.min < before.min || after.max > before.max) return 'wider'
  return lowered(was.range?.min, now.range?.min) || raised(was.range?.max, now.range?.max) ? 'outranked' : undefined
}

/** Returns the limits of a source that no other provider confirms. */
const limitsAlone = ({ range, proposedRange, positive }: ListedSource['guards']) => ({
  min: Math.max(limitOf(range?.min, -Infinity), limitOf(proposedRange?.min, -Infinity), positive ? Number.MIN_VALUE : -Infinity),
  max: Math.min(limitOf(range?.max, Infinity), limitOf(proposedRange?.max, Infinity)),
})

interface EntryChange {
  cause: string
  risk?: Risk
}

/** Lists the guards of a pool, a rate, a market or a feed that become looser. */
function judgeGuards(was: PriceEntry, now: PriceEntry): EntryChange[] {
  const { entries: texts } = consequenceTexts
  const { name } = was
  const changes: EntryChange[] = []
  if ('maxAgeMs' in was && 'maxAgeMs' in now && now.maxAgeMs > was.maxAgeMs) changes.push({ cause: texts.older(name), risk: 'stale' })
  if ('minDepth' in was && 'minDepth' in now && lowered(was.minDepth, now.minDepth))
    changes.push({ cause: texts.thinner(name), risk: 'manipulation' })
  if (was.kind === 'pool' && now.kind === 'pool' && now.windowMs !== was.windowMs)
    changes.push({ cause: texts.otherWindow(name), risk: now.windowMs < was.windowMs ? 'manipulation' : 'lag' })
  if (was.kind === 'rate' && now.kind === 'rate') {
    const atMs = Math.max(was.confirmed.atMs, now.confirmed.atMs)
    const isHigher = compareDecimals(rateLimitAt(now, atMs), rateLimitAt(was, atMs)) > 0 || raised(was.yearlyGrowth, now.yearlyGrowth)
    if (isHigher) changes.push({ cause: texts.higherLimit(name), risk: 'manipulation' })
  }
  return changes
}

/** Lists the changes to the entries of Sources that can do harm. An added entry and a stricter guard are harmless. */
export function judgeEntries(was: BundleStep, now: BundleStep): EntryChange[] {
  const { entries: texts } = consequenceTexts
  const entries = entriesOf(now.config.sources)
  return entriesOf(was.config.sources).flatMap((old) => {
    const { name } = old
    const alike = entries.filter((entry) => readingOf(entry, now) === readingOf(old, now))
    const next = alike.find((entry) => entry.name === name) ?? alike[0] ?? entries.find((entry) => entry.name === name)
    if (!next) return [{ cause: texts.removed(name) }]
    const changes: EntryChange[] = alike.length > 0 ? [] : [{ cause: texts.otherReading(name) }]
    if (!isUrlEntry(old) || !isUrlEntry(next))
      return isUrlEntry(old) || isUrlEntry(next) ? changes : [...changes, ...judgeGuards(old, next)]
    const { guards } = old
    const { maxAgeMs, openingHours = '' } = next.guards
    if (raised(guards.maxAgeMs, maxAgeMs)) changes.push({ cause: texts.older(name), risk: 'stale' })
    const loosening = judgeRanges(guards, next.guards)
    if (loosening) changes.push({ cause: texts[loosening](name), risk: 'range' })
    if (openingHours !== (guards.openingHours ?? ''))
      changes.push({ cause: texts.otherHours(name), risk: guards.openingHours ? 'cases' : 'slower' })
    return changes
  })
}

/** Whether an added Sources brick has the guard that a removed step applied to one source. */
export const isGuardMoved = ({ brick, part, config }: BundleStep, added: readonly BundleStep[]): boolean =>
  part === 'head' &&
  added
    .flatMap((step) => urlEntriesOf(step.config.sources))
    .some(({ confirmed, guards: { maxAgeMs, range } }) => {
      if (brick === 'bound') return range?.min === config.min && range?.max === config.max
      return brick === 'max-age' ? maxAgeMs === config.maxAgeMs : brick === 'when-present' && confirmed.when !== undefined
    })

/** What gets through without each brick that exists to stop something. */
export const GUARDS: Readonly<Record<string, Risk>> = {
  bound: 'range',
  'max-age': 'stale',
  'jump-limit': 'jump',
  condition: 'condition',
  stop: 'condition',
  'when-present': 'condition',
  dedupe: 'repeat',
  once: 'repeat',
  'perform-once': 'repeat',
  'rate-limit': 'repeat',
}

/** The rules of settings that mean the same in every brick that has them. */
export const SHARED_RULES: Rules = {
  ...harmless('sample', 'sampleArgs', 'sampleParams', 'sampleBytesArgs', 'reason'),
  ...harmless(...HARMLESS_IN_REQUEST, 'accessKey', 'secretKey'),
  url: [otherUrl],
  maxAgeMs: [raised, 'stale'],
  maxDispersion: [raised, 'workers'],
  maxDispersionAbs: [raised, 'workers'],
  confirmations: [lowered],
  everyBlocks: [raised, 'slower'],
  deliveryGas: [lowered, 'gas'],
  overheadGas: [lowered, 'gas'],
  refTime: [lowered, 'gas'],
  proofSize: [lowered, 'gas'],
}

/** The rules of single bricks: which change of a setting does harm, and what the harm is. Any change of a setting without a rule does. */
export const BRICK_RULES: Readonly<Record<string, Rules>> = {
  cron: { expression: [notFaster] },
  interval: { everyMs: [raised, 'slower'] },
  bound: {
    min: [(was, now, steps) => lowered(was, now) || isClamping(steps.now), 'range'],
    max: [(was, now, steps) => raised(was, now) || isClamping(steps.now), 'range'],
    outside: [(_was, now) => now !== 'fault', 'replaced'],
  },
  condition: { operator: [always, 'cases'], right: [always, 'cases'] },
  'jump-limit': {
    percent: [raised, 'jump'],
    releaseAfterMs: [shortened, 'jump'],
    expectedMin: [lowered, 'range'],
    expectedMax: [raised, 'range'],
    ...harmless('proposed'),
  },
  'rate-limit': { most: [raised, 'rate'], windowMs: [lowered, 'rate'] },
  'perform-once': { confirmations: [shortened, 'repeat'] },
  dedupe: { keep: [lowered, 'repeat'] },
  deviation: { percent: [raised, 'drift'], heartbeatMs: [raised, 'slower'] },
  'mean-trimmed': { trim: [lowered, 'workers'] },
  'by-field': { fields: [always, 'agreement'] },
  list: { minItems: [lowered, 'sources'] },
  merge: { count: [lowered, 'sources'] },
  // Fallback accepts any age if its limit is 0.
  fallback: { count: [lowered], maxAgeMs: [(was, now) => raised(was || '', now || ''), 'stale'] },
  'price-oracle': {
    sources: [lostItem],
    custom: [lostItem],
    minSources: [lowered, 'sources'],
    maxSpread: [raised, 'spread'],
    spreadLimit: [raised, 'spread'],
    outliers: [keepsMoreOutliers, 'spread'],
    allowNegative: [enabled, 'range'],
    demo: [enabled, 'demo'],
  },
  sources: {
    // The list is judged entry by entry, in `judgeEntries`.
    ...harmless('name', 'sources', 'rpcTimeoutMs'),
    isPrice: [(_was, _now, { was, now }) => comparesPrices(now) && !comparesPrices(was), 'spread'],
    minSources: [lowered, 'sources'],
    maxSpread: [raised, 'spread'],
    spreadLimit: [raised, 'spread'],
    maxSpreadAbs: [raised, 'spread'],
    outliers: [keepsMoreOutliers, 'spread'],
  },
  // The quote reports both settings, because they determine the feed’s address.
  'feed-write': harmless('decimals', 'description'),
  notify: harmless('token', 'password'),
}

export const isGuard = ({ brick }: BundleStep): boolean => GUARDS[brick] !== undefined

/** Whether a step can only hold a run back, and never changes the value that passes it. */
export const onlyFilters = (step: BundleStep): boolean =>
  (isGuard(step) && !(step.brick === 'bound' && isClamping(step))) || brickOf(step)?.flow?.gate !== undefined

/** Whether each input of a step is another source of the same value. */
export const joinsSources = ({ brick }: BundleStep): boolean => brick === 'merge' || brick === 'fallback'

/** Judges the change of one setting. `risk` is undefined if nothing is known about its harm. */
export function judgeSetting(was: BundleStep, now: BundleStep, key: string): { isHarmful: boolean; risk: Risk | undefined } {
  const [isHarmful, risk] = BRICK_RULES[now.brick]?.[key] ?? SHARED_RULES[key] ?? [always]
  return { isHarmful: isHarmful(withImpliedLimits(was).config[key], withImpliedLimits(now).config[key], { was, now }), risk }
}
