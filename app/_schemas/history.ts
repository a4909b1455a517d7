import * as z from 'zod'
import { CANDLE_EXCHANGE_IDS, candleSources, MAX_AGREED_VALUES_PER_PAGE } from '@/engine/core'
import { timeMs } from './ids'
import { nextPage, pageQuery } from './pages'

const queryTime = z.coerce.number().int().min(0).max(4_102_444_800_000)
const symbol = z.string().regex(/^[A-Za-z0-9]{1,20}$/)

/** `GET candles`. */
export const candleQuery = z
  .object({
    exchange: z.enum(CANDLE_EXCHANGE_IDS),
    base: symbol,
    quote: symbol,
    minutes: z.coerce.number().int().meta({ description: 'The length of a candle.' }),
    fromMs: queryTime.meta({ description: 'When the first candle opens, in Unix ms. It must be a multiple of the length.' }),
    count: z.coerce.number().int().min(1).meta({ description: 'The number of candles, up to the exchange’s page size.' }),
  })
  .superRefine(({ exchange, minutes, fromMs, count }, context) => {
    const { minutes: lengths, pageSize } = candleSources[exchange]
    const reject = (field: string, message: string) => context.addIssue({ code: 'custom', path: [field], message })
    if (!lengths.includes(minutes)) reject('minutes', `Use one of ${lengths.join(', ')} for this exchange.`)
    else if (fromMs % (minutes * 60_000) !== 0) reject('fromMs', 'Use a multiple of the candle’s length.')
    if (count > pageSize) reject('count', `This exchange serves at most ${pageSize} candles in one page.`)
  })

export const candlePageSchema = z.object({
  candles: z.array(z.object({ endMs: timeMs, close: z.string() })).meta({ description: 'The finished candles, oldest first.' }),
})

/** `GET deployments/{id}/agreed-values`. */
export const agreedValueQuery = z.object({
  node: z.string().min(1).max(400).meta({ description: 'The id of an agree brick.' }),
  port: z.string().min(1).max(200).meta({ description: 'One of its outputs.' }),
  fromMs: queryTime.default(0).meta({ description: 'Only runs that were due at or after this time, in Unix ms.' }),
  limit: z.coerce.number().int().min(1).max(MAX_AGREED_VALUES_PER_PAGE).default(1000),
  before: pageQuery.before,
})

export const agreedValuePageSchema = z.object({
  runs: z.array(
    z.object({
      dueMs: timeMs,
      version: z.int(),
      value: z.string().nullable().meta({ description: 'A decimal, or a price’s amount. Null if the run agreed on no number there.' }),
      pair: z.string().nullable().meta({ description: 'The pair of a price, such as ETH/USD.' }),
    }),
  ),
  total: z.int().nullable().meta({ description: 'The number of runs on all pages, counted up to 600,001. Only the first page has it.' }),
  cursor: nextPage,
})
