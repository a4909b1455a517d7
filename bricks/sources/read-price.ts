import { compareDecimals, type Exact, type ExecuteContext, Fault, isPrice, readDecimal, splitPair, writeDecimal } from '../kit'
import { ask } from '../kit/exchanges/ask'
import type { BlockContext } from '../kit/feeds/optional-call'
import { ONE, productOf, quotientOf } from '../kit/numbers/significant'
import { readCurvePool } from '../kit/onchain/curve-pool'
import { readFeedEntry } from '../kit/onchain/feed'
import { readRate } from '../kit/onchain/rate'
import type { ContractReading } from '../kit/onchain/reading'
import { openRecentBlock } from '../kit/onchain/recent-block'
import { readPool } from '../kit/onchain/v3-pool'
import { isChainEntry, isUrlEntry, marketSourceOf, quoteOfEntry, quotePortOf, voterOf } from '../kit/sources/entry-traits'
import type { CurveEntry, MarketEntry, PoolEntry, PriceEntry } from '../kit/sources/price-entries'
import type { SourceEntry, SourcesConfig } from '../kit/sources/schema'
import { asWarning } from '../kit/warning'
import { type Answer, readSource } from './read-source'

export type SourcesContext = ExecuteContext<SourcesConfig, 'http' | 'chain'>
type Reading = ContractReading & { timeMs: number }

export const MARKET_IO = { timeoutMs: 2500, retries: 0 }

/** Reads all entries in parallel, with one block for each chain, and converts them to the brick’s pair. */
export function readEntries(context: SourcesContext): Promise<Answer[]> {
  const blocks = new Map<string, Promise<BlockContext>>()
  function blockOf(chain: string) {
    const block = blocks.get(chain) ?? openRecentBlock(context.host.chain, chain, context.nowMs, context.config.rpcTimeoutMs)
    blocks.set(chain, block)
    return block
  }
  return Promise.all(
    context.config.sources.map(async (entry) =>
      convert(await (isUrlEntry(entry) ? readSource(entry, context) : readPrice(entry, context, blockOf)), entry, context),
    ),
  )
}

async function readPrice(entry: PriceEntry, context: SourcesContext, blockOf: (chain: string) => Promise<BlockContext>): Promise<Answer> {
  const remarks: string[] = []
  const base = { ...voterOf(entry), entry, remarks }
  async function read(): Promise<Reading> {
    if (!isChainEntry(entry)) return readMarket(entry, context)
    const at = await blockOf(entry.chain)
    const { timeMs } = at.block
    if (entry.kind === 'pool') return { ...(await readPool(at, withQuoteFall(entry, context))), timeMs }
    if (entry.kind === 'curve') return { ...(await readCurvePool(at, withQuoteFall(entry, context))), timeMs }
    if (entry.kind === 'rate') return { ...(await readRate(at, entry)), timeMs }
    const { amount, updatedAtMs } = await readFeedEntry(at, entry, context.nowMs, (note) => remarks.push(note))
    return { amount: readDecimal(amount), timeMs: updatedAtMs }
  }
  try {
    const { amount, latest, weakness, limited, warning, timeMs } = await read()
    if (warning) remarks.push(asWarning(warning))
    const prices = {
      amount: writeDecimal(amount),
      latest: latest && writeDecimal(latest),
      fall: weakness?.fall && writeDecimal(weakness.fall),
    }
    return { ...base, state: 'ok', ...prices, weakness: weakness?.fault, limited, timeMs }
  } catch (error) {
    return { ...base, state: 'failed', fault: Fault.from(error) }
  }
}

/** Raises a pool’s confirmed price by as much as its currency has fallen since, because a token that falls with it keeps its price there. */
function withQuoteFall<Pool extends PoolEntry | CurveEntry>(pool: Pool, { inputs }: SourcesContext): Pool {
  const now = inputs[quotePortOf(pool.quote)]
  const { pair, price = '0' } = pool.confirmedQuote ?? {}
  if (!isPrice(now) || pair !== `${now.base}/${now.quote}`) return pool
  const [before, after] = [readDecimal(price), readDecimal(now.amount)]
  if (after.coefficient <= 0n || compareDecimals(after, before) >= 0) return pool
  return { ...pool, confirmedPrice: writeDecimal(productOf(readDecimal(pool.confirmedPrice), quotientOf(before, after))) }
}

async function readMarket(entry: MarketEntry, { host, nowMs }: SourcesContext): Promise<Reading> {
  const source = marketSourceOf(entry)
  if (!source) throw new Fault('source_error', `The exchange does not list ${entry.pair}.`, { remedy: 'Remove this source.' })
  const answer = await ask(host.http, source, { ...MARKET_IO, maxAgeMs: entry.maxAgeMs }, nowMs, () => {})
  if (!answer.ok) throw answer.fault
  return { amount: readDecimal(answer.amount), timeMs: answer.timeMs }
}

/** Inverts an answer, and multiplies it by the price of its quote currency. Without that price, only this answer is lost. */
function convert(answer: Answer, entry: SourceEntry, { config, inputs, failures }: SourcesContext): Answer {
  if (answer.state !== 'ok') return answer
  const quote = quoteOfEntry(entry)
  const wanted = config.pair && splitPair(config.pair).quote
  const isInverted = 'invert' in entry && entry.invert === true
  const port = quote && wanted && quote !== wanted ? quotePortOf(quote) : undefined
  if (!isInverted && !port) return answer
  const fail = (fault: Fault): Answer => ({ ...answer, state: 'failed', fault })
  if (isInverted && readDecimal(answer.amount).coefficient <= 0n)
    return fail(
      new Fault('out_of_bounds', `${answer.amount} is not above zero, so it cannot be inverted.`, { remedy: 'Check the source.' }),
    )
  const rate = port ? inputs[port] : undefined
  if (port && !(isPrice(rate) && readDecimal(rate.amount).coefficient > 0n)) {
    const message = `It quotes ${quote}, and there is no price of ${quote}/${wanted}. ${failures[port]?.message ?? ''}`.trim()
    return fail(new Fault('quote_price_missing', message, { remedy: `Repair the brick that gives ${quote}/${wanted}.`, retry: true }))
  }
  const factor: Exact = isPrice(rate) ? readDecimal(rate.amount) : ONE
  const scale = (amount: string) => writeDecimal((isInverted ? quotientOf : productOf)(factor, readDecimal(amount)))
  const { amount, latest, fall, timeMs } = answer
  return {
    ...answer,
    unconverted: amount,
    amount: scale(amount),
    latest: latest && scale(latest),
    fall: fall && scale(fall),
    timeMs: isPrice(rate) ? Math.min(timeMs, rate.timeMs) : timeMs,
  }
}
