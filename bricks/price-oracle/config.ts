import * as z from 'zod'
import { currencySetting, decimalSetting, durationSetting, MEDIAN_CONVENTIONS, pairSetting } from '../kit'
import { EXCHANGE_IDS, exchanges, FIRST_EXCHANGE_IDS, MEASURES } from '../kit/exchanges'

const exchangeId = z.enum(EXCHANGE_IDS).meta({ names: Object.fromEntries(EXCHANGE_IDS.map((id) => [id, exchanges[id].title])) })

const customSource = z.object({
  name: z
    .string()
    .regex(/^[a-z][a-z0-9-]{0,31}$/, 'Use lower-case letters, digits and “-”.')
    .refine((name) => !FIRST_EXCHANGE_IDS.some((id) => id === name), 'An exchange already has this name.')
    .meta({ title: 'Name', widget: 'text' }),
  url: z
    .url({ protocol: /^https?$/, error: 'Use a full address.' })
    .max(2000)
    .meta({ title: 'URL', widget: 'url' }),
  path: z
    .string()
    .min(1)
    .max(2000)
    .default('$.price')
    .meta({ title: 'Path', widget: 'path', description: 'Where the price stands in the reply.' }),
})

/**
 * The markets that each version begins with. Those of the second all trade for dollars, and when one fails and one limits requests, three are
 * left to every worker.
 */
export const FIRST_MARKETS = {
  1: ['coinbase', 'kraken', 'bitstamp', 'okx'],
  2: ['coinbase', 'kraken', 'bitstamp', 'gemini', 'bitfinex', 'cryptocom'],
} as const

/** The settings of versions 1 and 2, which version 3 extends. */
const baseConfigAt = (version: keyof typeof FIRST_MARKETS) =>
  z.object({
    pair: pairSetting().default('ETH/USD').meta({ title: 'Pair', widget: 'pair' }),
    sources: z
      .array(exchangeId)
      .default([...FIRST_MARKETS[version]])
      .meta({ title: 'Markets', widget: 'list' }),
    custom: z.array(customSource).max(8).default([]).meta({ title: 'Own sources', widget: 'list', advanced: true }),
    minSources: z.int().min(1).max(24).default(3).meta({ title: 'At least', widget: 'number', unit: 'markets' }),
    timeoutMs: durationSetting(100, 10_000)
      .default(2500)
      .meta({ title: 'Wait at most', widget: 'duration', unit: 'ms', description: 'For each market; all are asked at once.' }),
    maxAgeMs: durationSetting(1000, 86_400_000)
      .default(60_000)
      .meta({ title: 'Ignore older than', widget: 'duration', unit: 'ms', description: 'Where the market says when its price was made.' }),
    convention: z
      .enum(MEDIAN_CONVENTIONS)
      .default('mean-of-two')
      .meta({ title: 'Median of an even number', widget: 'select', advanced: true }),
    convertTether: z
      .boolean()
      .default(false)
      .meta({
        title: 'Convert to dollars',
        widget: 'toggle',
        description: `Multiplies prices in ${version === 1 ? 'USDT' : 'USDT or USDC'} by Kraken’s dollar price of them.`,
        advanced: true,
      }),
    retries: z.int().min(0).max(2).default(0).meta({ title: 'Retries', widget: 'number', advanced: true }),
    // The settings below came later: absent, the oracle does what it always did.
    measure: z.enum(MEASURES).optional().meta({
      title: 'Price is',
      widget: 'select',
      placeholder: 'last',
      description: 'The last trade (the default), the middle of bid and ask, or the day’s average by volume.',
      advanced: true,
    }),
    via: currencySetting().optional().meta({
      title: 'By way of',
      widget: 'text',
      placeholder: 'USD',
      description: 'A cross rate: ETH/EUR by way of USD is ETH/USD over EUR/USD. Own sources give the first.',
      advanced: true,
    }),
    inverse: z.boolean().optional().meta({
      title: 'Turned round',
      widget: 'toggle',
      description: 'Asks for the pair the other way round, as markets list it, and takes one over its price.',
      advanced: true,
    }),
    outliers: decimalSetting().optional().meta({
      title: 'Leave out beyond',
      widget: 'number',
      unit: '× MAD',
      description: 'Prices further from the median than so many median absolute deviations. 3 is usual.',
      advanced: true,
    }),
    demo: z
      .boolean()
      .default(false)
      .meta({ title: 'Demo market', widget: 'toggle', description: 'Reads made-up prices that need no internet; never for real value.' }),
  })

const datedSource = customSource.extend({
  timePath: z.string().max(2000).optional().meta({
    title: 'Timestamp path',
    widget: 'path',
    description: 'Where the price’s timestamp is in the reply. If empty, a field such as timestamp or date near the price is used.',
  }),
  maxAgeMs: durationSetting(1000, 366 * 86_400_000)
    .optional()
    .meta({
      title: 'Max age',
      widget: 'duration',
      unit: 'ms',
      description: 'If empty, 6 days, so that a daily rate passes a long weekend.',
    }),
  ignoreTime: z
    .boolean()
    .optional()
    .meta({ title: 'Ignore timestamp', widget: 'toggle', description: 'Accepts this source’s price whatever its age.' }),
})

const guardedConfig = () => {
  const base = baseConfigAt(2)
  return base.extend({
    custom: z
      .array(datedSource)
      .max(8)
      .default([])
      .meta(base.shape.custom.meta() ?? {}),
    maxSpread: decimalSetting().default('5').meta({
      title: 'Max spread',
      widget: 'number',
      unit: '%',
      description: 'More than half of the prices must be this close to each other. The others are left out.',
    }),
    allowNegative: z.boolean().default(false).meta({
      title: 'Allow zero and negative prices',
      widget: 'toggle',
      description: 'For own sources of prices that can fall below zero, such as electricity or oil futures.',
      advanced: true,
    }),
  })
}

/** Returns the settings of the price oracle at a version. */
export const priceOracleConfigAt = (version: 1 | 2 | 3) => (version === 3 ? guardedConfig() : baseConfigAt(version))

type GuardedConfig = z.output<ReturnType<typeof guardedConfig>>
type Guards = 'maxSpread' | 'allowNegative'

/** The settings of the price oracle, with defaults applied. Versions 1 and 2 lack the guards. */
export type PriceOracleConfig = Omit<GuardedConfig, Guards> & Partial<Pick<GuardedConfig, Guards>>

/** The settings of one of the user’s own sources. */
export type CustomSource = z.output<typeof datedSource>
