import * as z from 'zod'
import { evmChainSetting } from '../chains/chain'
import { EXCHANGE_IDS } from '../exchanges/exchanges'
import { isDecimal } from '../numbers/decimal'
import { currencySetting, decimalSetting, durationSetting, pairSetting } from '../settings'
import { DEFAULT_WINDOW_MS, MAX_NAME_LENGTH, MIN_WINDOW_MS } from './limits'

/** Identifies a source on the brick’s card, in runs and in alerts. */
export const entryName = z.string().trim().min(1).max(MAX_NAME_LENGTH)

const address = z.string().regex(/^0x[0-9a-fA-F]{40}$/, 'Use an address: 0x and 40 hexadecimal digits.')
const decimals = z.int().min(0).max(36)
const positive = z.string().refine((text) => isDecimal(text) && /^[\d.]*[1-9]/.test(text), 'Use a plain number above zero.')
const contract = { name: entryName, chain: evmChainSetting(), contract: address }

/** A token of a pool, and its position there. The symbol is only displayed. */
const poolToken = z.strictObject({ address, decimals, index: z.int().min(0).max(7), symbol: z.string().max(32) })

const pool = {
  ...contract,
  baseToken: poolToken,
  quoteToken: poolToken,
  /** The currency that `quoteToken` counts as. */
  quote: currencySetting(),
  /** The least amount of `quoteToken` that it must take to move the price by 2 %. */
  minDepth: positive.meta({
    title: 'Min depth',
    widget: 'number',
    description: 'A pool that a smaller trade moves by 2 % is too thin to set the price.',
  }),
  /** The price in `quoteToken` at the confirmation. A thin pool can only show a fall below it. */
  confirmedPrice: positive,
  /** The price of `quote` at the confirmation. With it, a fall of that currency counts as a fall of the token. */
  confirmedQuote: z.strictObject({ pair: pairSetting(), price: positive }).optional(),
}

export const poolEntry = z.strictObject({
  kind: z.literal('pool'),
  ...pool,
  windowMs: durationSetting(MIN_WINDOW_MS, 86_400_000).multipleOf(1000).default(DEFAULT_WINDOW_MS).meta({
    title: 'Window',
    widget: 'duration',
    unit: 'ms',
    description: 'The price is the average of this time. A longer window is harder to manipulate, and follows a crash later.',
  }),
})

const growthLimit = {
  /** The rate and the time of one block, from which the limit grows. They must only be replaced together. */
  confirmed: z.strictObject({ rate: positive, atMs: z.int().min(0) }),
  margin: decimalSetting().default('1').meta({
    title: 'Margin',
    widget: 'number',
    unit: '%',
    description: 'How far the rate may rise above the confirmed one at once.',
  }),
  yearlyGrowth: decimalSetting().default('10').meta({
    title: 'Max growth a year',
    widget: 'number',
    unit: '%',
    description: 'A rate that grows faster is cut to its limit, and raises an alert. Every fall is let through.',
  }),
}

export const curveEntry = z.strictObject({
  kind: z.literal('curve'),
  ...pool,
  /** The time constant of the pool’s moving average at the confirmation. The pool’s owner sets it, so it only describes the lag. */
  averageMs: durationSetting(1000, 604_800_000),
  /** Set for a pool of two coins from before StableSwap-NG, whose `price_oracle()` takes no argument. */
  isLegacy: z.boolean().optional(),
  // The pool multiplies its average by the base token’s own rate, which a donation can raise at once. A plain coin’s rate is always 1.
  ...growthLimit,
})

export const rateEntry = z.strictObject({
  kind: z.literal('rate'),
  ...contract,
  /** A view function whose first result is the rate, such as `getRate()`. */
  call: z.string().regex(/^[A-Za-z_$][\w$]{0,63}\((?:uint\d{1,3}|address)?\)$/, 'Use a function with at most one number or address.'),
  /** The function’s argument, which for a vault is a number of shares. */
  argument: z
    .string()
    .regex(/^(?:\d{1,77}|0x[0-9a-fA-F]{40})$/, 'Use a whole number or an address.')
    .optional(),
  /** The decimals of the result. For one whole share of a vault, they are those of its asset. */
  decimals,
  /** Whether the contract has shares. A vault without any has no rate. */
  hasShares: z.boolean().default(false),
  /** The currency of the rate. */
  quote: currencySetting(),
  ...growthLimit,
})

/** `pair` is the pair as the source itself quotes it. */
const quoted = { pair: pairSetting(), invert: z.boolean().optional() }
const maxAge = (defaultMs: number) =>
  durationSetting(1000, 604_800_000).default(defaultMs).meta({ title: 'Max age', widget: 'duration', unit: 'ms' })

export const marketEntry = z.strictObject({
  kind: z.literal('market'),
  name: entryName,
  exchange: z.enum(EXCHANGE_IDS),
  ...quoted,
  maxAgeMs: maxAge(60_000),
  /** Reads the demo market, as in Price oracle. */
  demo: z.boolean().optional(),
})

export const feedEntry = z.strictObject({
  kind: z.literal('feed'),
  ...contract,
  ...quoted,
  maxAgeMs: maxAge(90_000_000),
  /** Set if the feed publishes a contract’s rate instead of a market price. */
  isRate: z.boolean().optional(),
  /** On a rollup: the sequencer uptime feed. */
  sequencer: address.optional(),
})

/** The entries of a Sources brick that always give a price. */
export const priceEntrySchemas = [marketEntry, feedEntry, poolEntry, curveEntry, rateEntry] as const

export type MarketEntry = z.output<typeof marketEntry>
export type FeedEntry = z.output<typeof feedEntry>
export type PoolEntry = z.output<typeof poolEntry>
export type CurveEntry = z.output<typeof curveEntry>
export type RateEntry = z.output<typeof rateEntry>
export type ChainEntry = FeedEntry | PoolEntry | CurveEntry | RateEntry
export type PriceEntry = MarketEntry | ChainEntry
