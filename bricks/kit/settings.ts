import * as z from 'zod'
import type { Brick } from './brick'
import { isDecimal } from './numbers/decimal-text'
import { MISSED_RUN_POLICIES } from './trigger'

/**
 * A config field for an exact, non-negative decimal. It is stored as a string, so that the value never passes through a float.
 *
 * @example
 * const threshold = decimalSetting().default('0.5').meta({ title: 'Threshold', widget: 'number', unit: '%' })
 * threshold.parse(undefined) // => '0.5'
 * threshold.safeParse('-1').success // => false
 */
export const decimalSetting = () =>
  z.string().refine((text) => isDecimal(text) && !text.startsWith('-'), 'Use a plain number such as 0.5, without a sign or exponent.')

/** A currency’s ticker symbol: capitals and digits with at least one letter, such as `ETH`, `1INCH`, `S` or `1000000BABYDOGE`. */
const SYMBOL = '(?=\\d*[A-Z])[A-Z0-9]{1,20}'

/** A config field for a currency such as `USD`. */
export const currencySetting = () => z.string().regex(new RegExp(`^${SYMBOL}$`), 'Use a currency such as USD.')

/**
 * A config field for a currency pair such as `ETH/USD`.
 *
 * @example
 * const pair = pairSetting().default('ETH/USD').meta({ title: 'Pair', widget: 'pair' })
 * splitPair(pair.parse('BTC/EUR')) // => { base: 'BTC', quote: 'EUR' }
 */
export const pairSetting = () => z.string().regex(new RegExp(`^${SYMBOL}/${SYMBOL}$`), 'Use a pair such as ETH/USD.')

/** Splits a pair setting into its base and quote currencies. */
export function splitPair(pair: string): { base: string; quote: string } {
  const [base = '', quote = ''] = pair.split('/')
  return { base, quote }
}

/**
 * A config field for a duration, as an integer number of milliseconds.
 *
 * @example
 * const maxAgeMs = durationSetting(1000, 3_600_000).default(60_000).meta({ title: 'Maximum age', widget: 'duration' })
 * maxAgeMs.safeParse(500).success // => false
 */
export const durationSetting = (minMs: number, maxMs: number) => z.int().min(minMs).max(maxMs)

/**
 * A schedule’s config field for how to handle due times missed during downtime. It has no default, so that the bundle ids of triggers that
 * omit it do not change.
 */
export const missedSetting = () =>
  z.enum(MISSED_RUN_POLICIES).optional().meta({
    title: 'After downtime',
    widget: 'select',
    placeholder: 'last',
    description:
      'What to do with runs that were missed while the engine was down: run the last (default), skip all, or run all (up to 24).',
    advanced: true,
  })

/** In a brick’s `settingConditions`, the value of an optional setting that is not set. */
export const UNSET = String(undefined)

const parsedSettingsCache = new WeakMap<object, { brick: Brick; parsed: z.ZodSafeParseResult<Record<string, unknown>> }>()

/**
 * Parses settings with the brick’s schema, memoized by the identity of `settings`. A graph is compiled, drawn and described many times, and
 * the cache is safe because edits create a new settings object instead of mutating the old one.
 */
export function readSettings(brick: Brick, settings: object): z.ZodSafeParseResult<Record<string, unknown>> {
  const cached = parsedSettingsCache.get(settings)
  if (cached?.brick === brick) return cached.parsed
  const parsed = brick.config.safeParse(settings)
  parsedSettingsCache.set(settings, { brick, parsed })
  return parsed
}

/** Returns the settings that a newly added brick starts with, or undefined if a required field has no default. */
export function defaultConfig(brick: Brick): Record<string, unknown> | undefined {
  const parsed = brick.config.safeParse({})
  return parsed.success ? parsed.data : undefined
}

/** Formats a count with commas as thousands separators. It avoids `Intl.NumberFormat`, whose first use costs a browser 20 ms. */
export const formatCount = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',')

/** Formats a duration for display: `250 ms`, `2.5 s`, `12 min`, `1 h`. */
export function formatDuration(ms: number): string {
  if (ms < 1000) return `${ms}\u00a0ms`
  const units = [
    { name: 'd', ms: 86_400_000 },
    { name: 'h', ms: 3_600_000 },
    { name: 'min', ms: 60_000 },
    { name: 's', ms: 1000 },
  ]
  const unit = units.find((each) => ms >= each.ms && (each.name === 's' || ms % each.ms === 0)) ?? { name: 's', ms: 1000 }
  return `${Math.round((ms / unit.ms) * 10) / 10}\u00a0${unit.name}`
}
