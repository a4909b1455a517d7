import * as z from 'zod'
import { currencySetting, decimalSetting, durationSetting, MEDIAN_CONVENTIONS, pairSetting, readDecimal } from '../kit'
import { EXCHANGE_IDS, exchanges, FIRST_EXCHANGE_IDS, MEASURES } from '../kit/exchanges'
import { MAX_DEFAULT_MIN_PRICES } from '../kit/sources/limits'
import { fixedSpreadLimitSetting, spreadLimitSetting } from '../kit/sources/spread-limit'
import { httpUrl } from '../kit/standards/url/http-url'
import { dateOrderSetting } from '../kit/time/date-order'

const exchangeId = z.enum(EXCHANGE_IDS).meta({ names: Object.fromEntries(EXCHANGE_IDS.map((id) => [id, exchanges[id].title])) })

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
})

/**
 * The default markets of each version. Those of version 2 all quote in USD, and every worker still has three if one fails and one is rate
 * limited.
 */
export const FIRST_MARKETS = {
  1: ['coinbase', 'kraken', 'bitstamp', 'okx'],
  2: ['coinbase', 'kraken', 'bitstamp', 'gemini', 'bitfinex', 'cryptocom'],
} as const

/** The settings of versions 1 and 2, which version 3 extends. */
const baseConfigAt = (version: keyof typeof FIRST_MARKETS) =>
  z.object({
    pair: pairSetting().default('ETH/USD').meta({ title: 'Pair', widget: 'pair', exampleDefault: 'value' }),
    sources: z
      .array(exchangeId)
      .default([...FIRST_MARKETS[version]])
      .meta({ title: 'Markets', widget: 'list' }),
    custom: z.array(customSource).max(8).default([]).meta({ title: 'Custom sources', widget: 'list', advanced: true }),
    minSources: z.int().min(1).max(24).default(3).meta({ title: 'Min sources', widget: 'number', unit: 'markets' }),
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
    convertTether: z
      .boolean()
      .default(false)
      .meta({
        title: 'Convert to dollars',
        widget: 'toggle',
        description: `Multiplies prices in ${version === 1 ? 'USDT' : 'USDT or USDC'} by that stablecoin’s dollar price on Kraken.`,
        advanced: true,
      }),
    retries: z.int().min(0).max(2).default(0).meta({ title: 'Retries', widget: 'number', advanced: true }),
    // The settings below were added later. If they are absent, the oracle behaves as it did before.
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
      description: 'Excludes prices that are more than this many median absolute deviations from the median. 3 is typical.',
      advanced: true,
    }),
    demo: z.boolean().default(false).meta({
      title: 'Demo market',
      widget: 'toggle',
      description: 'Reads simulated prices, which work offline. Never use them where real funds are at stake.',
    }),
  })

const datedSource = customSource.extend({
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
      description: 'More than half of the prices must be this close to each other. The others do not count towards “Min sources”.',
    }),
    allowNegative: z.boolean().default(false).meta({
      title: 'Allow zero and negative prices',
      widget: 'toggle',
      description: 'For custom sources whose prices can fall below zero, such as electricity or oil futures.',
      advanced: true,
    }),
  })
}

const comparedConfig = () => {
  const guarded = guardedConfig()
  const { convertTether } = guarded.shape
  const description = 'Multiplies prices in USDT or USDC by that stablecoin’s median price on several dollar markets.'
  return guarded.extend({
    convertTether: convertTether.meta({ ...convertTether.meta(), description }),
    spreadLimit: fixedSpreadLimitSetting(),
  })
}

const priceRuleConfig = () => {
  const compared = comparedConfig()
  const { minSources, maxSpread, outliers } = compared.shape
  return compared.extend({
    minSources: minSources
      .unwrap()
      .optional()
      .meta({
        ...minSources.meta(),
        placeholder: String(MAX_DEFAULT_MIN_PRICES),
        description: 'How many markets must be within “Spread limit” of the price. If it is empty, three that answer are enough.',
      }),
    maxSpread: maxSpread.meta({
      ...maxSpread.meta(),
      description:
        'Prices this close to each other agree. If only two markets answer, they must agree. Otherwise a difference raises an alert.',
    }),
    spreadLimit: spreadLimitSetting(),
    outliers: outliers.meta({
      ...outliers.meta(),
      description: 'Applies only with “Allow zero and negative prices”, or a max spread of 0.',
    }),
  })
}

const CONFIGS = { 1: () => baseConfigAt(1), 2: () => baseConfigAt(2), 3: guardedConfig, 5: comparedConfig, 6: priceRuleConfig }

/** Returns the settings of the price oracle at a version. */
export const priceOracleConfigAt = (version: keyof typeof CONFIGS) => CONFIGS[version]()

type GuardedConfig = z.output<ReturnType<typeof priceRuleConfig>>
type Guards = 'maxSpread' | 'allowNegative' | 'spreadLimit'

/** The settings of the price oracle, with defaults applied. Versions 1 and 2 lack the guards, and the spread limit came with version 5. */
export type PriceOracleConfig = Omit<GuardedConfig, Guards> & Partial<Pick<GuardedConfig, Guards>>

/** Returns how many markets a run needs. */
export const minMarketsOf = ({ minSources }: PriceOracleConfig): number => minSources ?? MAX_DEFAULT_MIN_PRICES

/** Whether the newest version compares these markets by the price rule. */
export const isPositivePrice = ({ allowNegative, maxSpread = '0' }: PriceOracleConfig): boolean =>
  !allowNegative && readDecimal(maxSpread).coefficient > 0n

/** The settings of one of the user’s own sources. */
export type CustomSource = z.output<typeof datedSource>
