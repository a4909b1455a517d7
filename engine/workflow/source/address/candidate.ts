import * as z from 'zod'
import { currencySetting, evmChainSetting } from '../../../../bricks/kit'
import { EXCHANGE_IDS } from '../../../../bricks/kit/exchanges'
import { feedEntry, poolEntry, priceEntrySchemas, rateEntry } from '../../../../bricks/kit/sources/price-entries'

/** The guards by which sources are read and judged, in place of the proposed ones. Each applies to the sources that have such a setting. */
export const addressGuardsSchema = z.object({
  windowMs: poolEntry.shape.windowMs.unwrap().optional(),
  margin: rateEntry.shape.margin.unwrap().optional(),
  yearlyGrowth: rateEntry.shape.yearlyGrowth.unwrap().optional(),
  maxAgeMs: feedEntry.shape.maxAgeMs.unwrap().optional(),
  sequencer: feedEntry.shape.sequencer,
})

/** What to look at. Only `chain` and `address` are needed at first. The rest answers the result’s questions, or comes from the list. */
export const addressQuerySchema = z.object({
  chain: evmChainSetting(),
  address: z.string().trim().max(200),
  /** The pair of the Sources brick. By default, it is the token’s symbol in USD. */
  pair: z.string().trim().max(41).optional(),
  /** For a pool: the address of the token to price. */
  token: z.string().trim().max(42).optional(),
  /** The currency of a rate, or the one that a pool’s other token counts as. */
  quote: currencySetting().optional(),
  /** For a rate that is not found by itself: its view function, and that function’s argument. */
  call: z.string().trim().max(80).optional(),
  argument: z.string().trim().max(80).optional(),
  /** The decimals of a rate whose contract does not state them. */
  decimals: z.int().min(0).max(36).optional(),
  ...addressGuardsSchema.shape,
})
export type AddressQuery = z.output<typeof addressQuerySchema>

/** A source that can be added. */
export const candidateSchema = z.object({
  entry: z.discriminatedUnion('kind', priceEntrySchemas),
  /** What it is, such as “Uniswap v3 pool, 0.3 % fee”. */
  title: z.string(),
  /** Its price and what it costs to move it, such as “1 TKN = 1.2 WETH = 2,400 USD. About 220,000 USD moves it by 2 %.” */
  summary: z.string(),
  /** Its price in the pair’s quote, or null if its own currency has no known price. */
  price: z.string().nullable(),
  /** What the user accepts by adding it, such as “WETH counts as ETH.” Each is shown once for all selected sources. */
  assumptions: z.array(z.string()),
  /** Why it is not selected, or what is weak about it. */
  warnings: z.array(z.string()),
  isSelected: z.boolean(),
})
export type Candidate = z.output<typeof candidateSchema>

/** A choice that the chain does not settle. It is answered by repeating the query with `field` set. */
const questionSchema = z.object({
  field: z.enum(['token', 'quote', 'decimals', 'pair']),
  text: z.string(),
  /** The answer that the candidates assume. Without one, there are no candidates yet. */
  answer: z.string().optional(),
  /** Set if other candidates can be added without an answer. */
  isOptional: z.boolean().optional(),
  /** Suggestions. A currency, a pair or decimals may also be typed. */
  options: z.array(z.object({ value: z.string(), title: z.string() })),
})

export type AddressQuestion = z.output<typeof questionSchema>

/** What was found at an address. */
export const addressResultSchema = z.object({
  /** Says what the address is, such as “This is the token TKN, with 18 decimals.” */
  summary: z.string(),
  pair: z.string(),
  candidates: z.array(candidateSchema),
  /** For each currency that may need converting: the exchanges that agree on its dollar price. `storePriceSources` takes it. */
  quoteMarkets: z.record(z.string(), z.array(z.enum(EXCHANGE_IDS))),
  questions: z.array(questionSchema),
  /** What was found but cannot be used, and what could not be searched. */
  notes: z.array(z.string()),
})
export type AddressResult = z.output<typeof addressResultSchema>
