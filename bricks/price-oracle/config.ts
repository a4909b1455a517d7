import * as z from 'zod'
import { currencySetting, decimalSetting, durationSetting, MEDIAN_CONVENTIONS, pairSetting, readDecimal } from '../kit'
import { EXCHANGE_IDS, type ExchangeId, exchanges, FIRST_EXCHANGE_IDS, MEASURES } from '../kit/exchanges'
import { MAX_DEFAULT_MIN_PRICES } from '../kit/sources/limits'
import { spreadLimitSetting } from '../kit/sources/spread-limit'
import { httpUrl } from '../kit/standards/url/http-url'
import { dateOrderSetting } from '../kit/time/date-order'

const titlesOf = (ids: readonly ExchangeId[]) => Object.fromEntries(ids.map((id) => [id, exchanges[id].title]))

const exchangeId = z.enum(EXCHANGE_IDS).meta({ names: titlesOf(EXCHANGE_IDS) })

const customSource = z.object({
  name: z
    .string()
    .regex(/^[a-z][a-z0-9-]{0,31}$/, 'Use lower-case letters, digits and “-”.')
    .refine((name) => !FIRST_EXCHANGE_IDS.some((id) => id === name), 'An exchange already has this name.')
    .meta({ title: 'Name', widget: 'text' }),
  url: httpUrl('Enter a full URL.').max(2000).meta({ title: 'URL', widget: 'url' }),
  path: z
    .string()
    .min(1)
    .max(2000)
    .default('$.price')
    .meta({ title: 'Path', widget: 'path', description: 'The JSONPath of the price in the response.' }),
  timePath: z.string().max(2000).optional().meta({
    title: 'Timestamp path',
    widget: 'path',
    description: 'The JSONPath of the price’s timestamp. If empty, a field such as timestamp or date near the price is used.',
  }),
  maxAgeMs: durationSetting(1000, 366 * 86_400_000)
    .optional()
    .meta({
      title: 'Max age',
      widget: 'duration',
      unit: 'ms',
      description: 'The default is 6 days, so that a daily rate passes a long weekend.',
    }),
  dateOrder: dateOrderSetting(),
  ignoreTime: z
    .boolean()
    .optional()
    .meta({ title: 'Ignore timestamp', widget: 'toggle', description: 'Accepts this source’s price whatever its age.' }),
})

/** These all quote in USD, and every worker still has three if one fails and one is rate limited. */
const DEFAULT_MARKETS = ['coinbase', 'kraken', 'bitstamp', 'gemini', 'bitfinex', 'cryptocom'] as const

/** The markets that give a stablecoin’s price in dollars. */
export const RATE_MARKETS = ['kraken', 'bitstamp', 'bitfinex', 'coinbase', 'cryptocom'] as const

/** The settings of the price oracle. */
export const priceOracleConfig = z.object({
  pair: pairSetting().default('ETH/USD').meta({ title: 'Pair', widget: 'pair', exampleDefault: 'value' }),
  sources: z
    .array(exchangeId)
    .default([...DEFAULT_MARKETS])
    .meta({ title: 'Markets', widget: 'list' }),
  custom: z.array(customSource).max(8).default([]).meta({ title: 'Custom sources', widget: 'list', advanced: true }),
  minSources: z
    .int()
    .min(1)
    .max(24)
    .optional()
    .meta({
      title: 'Min sources',
      widget: 'number',
      unit: 'markets',
      placeholder: String(MAX_DEFAULT_MIN_PRICES),
      description: 'How many markets must be within “Spread limit” of the price. If it is empty, three that answer are enough.',
    }),
  timeoutMs: durationSetting(100, 10_000).default(2500).meta({
    title: 'Timeout',
    widget: 'duration',
    unit: 'ms',
    description: 'Applies to each market. All markets are requested in parallel.',
  }),
  maxAgeMs: durationSetting(1000, 86_400_000).default(60_000).meta({
    title: 'Max price age',
    widget: 'duration',
    unit: 'ms',
    description: 'Older prices are excluded, if the market reports a timestamp.',
  }),
  convention: z
    .enum(MEDIAN_CONVENTIONS)
    .default('mean-of-two')
    .meta({ title: 'Median of an even count', widget: 'select', advanced: true }),
  convertTether: z.boolean().default(false).meta({
    title: 'Convert to dollars',
    widget: 'toggle',
    description: 'Multiplies prices in USDT or USDC by that stablecoin’s median price on several dollar markets.',
    advanced: true,
  }),
  rateSources: z
    .array(z.enum(RATE_MARKETS).meta({ names: titlesOf(RATE_MARKETS) }))
    .min(1)
    .optional()
    .meta({
      title: 'Conversion markets',
      since: '0.7.0',
      widget: 'list',
      description: 'Limits the markets that give a stablecoin’s dollar price. Nothing checks the price of a single one.',
      advanced: true,
    }),
  retries: z.int().min(0).max(2).default(0).meta({ title: 'Retries', widget: 'number', advanced: true }),
  measure: z.enum(MEASURES).optional().meta({
    title: 'Price type',
    widget: 'select',
    placeholder: 'last',
    description: 'The last trade (the default), the midpoint of bid and ask, or the day’s volume-weighted average.',
    advanced: true,
  }),
  via: currencySetting().optional().meta({
    title: 'Cross rate via',
    widget: 'text',
    placeholder: 'USD',
    description: 'ETH/EUR via USD is ETH/USD divided by EUR/USD. Custom sources supply the first pair.',
    advanced: true,
  }),
  inverse: z.boolean().optional().meta({
    title: 'Invert pair',
    widget: 'toggle',
    description: 'Requests the reversed pair, as the markets list it, and outputs 1 divided by its price.',
    advanced: true,
  }),
  outliers: decimalSetting().optional().meta({
    title: 'Outlier threshold',
    widget: 'number',
    unit: '× MAD',
    description: 'Applies only with “Allow zero and negative prices”, or a max spread of 0.',
    advanced: true,
  }),
  demo: z.boolean().default(false).meta({
    title: 'Demo market',
    widget: 'toggle',
    description: 'Reads simulated prices, which work offline. Never use them where real funds are at stake.',
  }),
  maxSpread: decimalSetting().default('5').meta({
    title: 'Max spread',
    widget: 'number',
    unit: '%',
    description:
      'Prices this close to each other agree. If only two markets answer, they must agree. Otherwise a difference raises an alert.',
  }),
  allowNegative: z.boolean().default(false).meta({
    title: 'Allow zero and negative prices',
    widget: 'toggle',
    description: 'For custom sources whose prices can fall below zero, such as electricity or oil futures.',
    advanced: true,
  }),
  spreadLimit: spreadLimitSetting(),
})

/** The settings of the price oracle, with defaults applied. */
export type PriceOracleConfig = z.output<typeof priceOracleConfig>

/** Returns how many markets a run needs. */
export const minMarketsOf = ({ minSources }: PriceOracleConfig): number => minSources ?? MAX_DEFAULT_MIN_PRICES

/** Whether the markets are compared by the price rule. */
export const isPositivePrice = ({ allowNegative, maxSpread }: PriceOracleConfig): boolean =>
  !allowNegative && readDecimal(maxSpread).coefficient > 0n

/** The settings of one of the user’s own sources. */
export type CustomSource = z.output<typeof customSource>
