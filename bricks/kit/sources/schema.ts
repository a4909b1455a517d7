import * as z from 'zod'
import { accessSettings, redirectSettings } from '../access/settings'
import { confirmedSchema } from '../confirmed/schema'
import { checkedFetchConfig } from '../fetch/config'
import { isDecimal } from '../numbers/decimal'
import { currencySetting, decimalSetting, durationSetting, pairSetting } from '../settings'
import { COMBINATIONS } from './combine-rows'
import { DEFAULT_MAX_SPREAD, MAX_HOURS_LENGTH, MAX_NAME_LENGTH, MAX_SOURCES } from './limits'
import { entryName, priceEntrySchemas } from './price-entries'
import { spreadLimitSetting } from './spread-limit'

/** The settings of HTTP fetch. The format follows from the source, and a fallback value would count as an answer. */
const request = checkedFetchConfig
  .omit({ expect: true, onFailure: true, fallback: true })
  .extend({ url: checkedFetchConfig.shape.url.unwrap(), ...accessSettings(checkedFetchConfig.shape.auth), ...redirectSettings })
  .strict()

const limit = z.string().refine((text) => text === '' || isDecimal(text), 'Use a plain number such as -0.5, or leave it empty.')

/** An empty limit means no limit. */
const range = z.strictObject({ min: limit.default(''), max: limit.default('') })

const guards = z.strictObject({
  maxAgeMs: durationSetting(0, 3650 * 86_400_000).optional(),
  /** The owner’s range, which always applies. */
  range: range.optional(),
  /** Applies only while no other provider answers, so it cannot stop a move that independent sources show. */
  proposedRange: range.optional(),
  /** Refuses zero and negative values. A proposed range that starts above zero implies it. */
  positive: z.boolean().optional(),
  /** In Pyth’s market schedule notation. Without it, the source is always open. */
  openingHours: z.string().trim().max(MAX_HOURS_LENGTH).optional(),
})

/** An entry of a Sources brick that reads a URL. It is the only kind of entry that needs no `kind`. */
export const listedSourceSchema = z.strictObject({
  kind: z.literal('url').optional(),
  name: entryName,
  request,
  format: z.enum(['json', 'csv', 'xml']).default('json'),
  confirmed: confirmedSchema,
  /** Applies if all rows are read. The default is their sum. */
  combine: z.enum(COMBINATIONS).optional(),
  /** They apply to the number as the source gives it, before it is inverted or converted. */
  guards: guards.default({}),
  /** Uses 1 divided by the number. */
  invert: z.boolean().optional(),
  /** The currency of the number after any inversion, if it is not the quote of the brick’s pair. */
  quote: currencySetting().optional(),
})

/** Any entry in the list of a Sources brick. */
export const sourceEntrySchema = z.discriminatedUnion('kind', [listedSourceSchema, ...priceEntrySchemas])

/** The settings of the Sources brick. */
export const sourcesConfig = z.object({
  name: z.string().trim().max(MAX_NAME_LENGTH).default('').meta({
    title: 'Name',
    widget: 'text',
    placeholder: 'Gold in USD',
    description: 'What the number is. Runs and alerts call it by this name.',
  }),
  pair: pairSetting().optional().meta({
    title: 'Pair',
    widget: 'pair',
    description: 'Makes the value a price. Pools, rates, markets and feeds need it.',
  }),
  sources: z.array(sourceEntrySchema).max(MAX_SOURCES).default([]).meta({ title: 'Sources', widget: 'sources' }),
  isPrice: z.boolean().default(false).meta({
    title: 'Market price',
    isGuessed: true,
    widget: 'toggle',
    description: 'For a list without a pair: follows markets that are far apart in a crash. A list with a pair always does.',
  }),
  minSources: z.int().min(1).max(MAX_SOURCES).optional().meta({
    title: 'Min sources',
    widget: 'number',
    placeholder: 'more than half',
    description:
      'How many sources must agree, or for a price, be within “Spread limit” of it. If it is empty, three that answer are enough for a price.',
  }),
  maxSpread: decimalSetting().default(DEFAULT_MAX_SPREAD).meta({
    title: 'Max spread',
    widget: 'number',
    unit: '%',
    description:
      'Values this close to each other agree. If only two sources answer, they must agree. Otherwise a difference raises an alert.',
  }),
  spreadLimit: spreadLimitSetting(),
  maxSpreadAbs: decimalSetting().default('0').meta({
    title: 'Absolute spread',
    widget: 'number',
    description: 'Also accepts values within this distance of each other. Use it for values near zero, such as temperatures.',
    advanced: true,
  }),
  outliers: decimalSetting().optional().meta({
    title: 'Outlier threshold',
    widget: 'number',
    unit: '× MAD',
    description: 'Excludes values that are more than this many median absolute deviations from the median. 3 is typical. Prices ignore it.',
    advanced: true,
  }),
  rpcTimeoutMs: durationSetting(100, 30_000).optional().meta({
    title: 'RPC timeout',
    widget: 'duration',
    unit: 'ms',
    placeholder: '3 s',
    description: 'Applies to each request for a pool, a rate or a feed.',
    advanced: true,
  }),
  lowerOfBoth: z.boolean().optional().meta({
    title: 'Lower of rate and market',
    widget: 'toggle',
    description: 'For a list with both rates and market prices: compares each group apart, and uses the lower result.',
    advanced: true,
  }),
})

export type ListedSource = z.output<typeof listedSourceSchema>
export type SourceEntry = z.output<typeof sourceEntrySchema>

/** The settings with defaults applied. */
export type SourcesConfig = z.output<typeof sourcesConfig>
