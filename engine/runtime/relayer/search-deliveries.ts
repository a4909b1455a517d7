import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { blocksIn } from '../../../bricks/kit/chains/block-span'
import type { Chain } from '../../interfaces'
import { isPrunedHistoryError } from '../../protocol/chain-watch/pruned-history'
import { isChainRateLimit } from '../../protocol/settle/chain-rate-limit'
import { DELIVERY_SELECTORS, type DeliveryEvent, readDeliveryEvent } from '../../protocol/settle/delivery-event'
import { markProgress } from '../async/stuck-loops'

/** The search starts with this block range, and divides it by `RANGE_DIVISOR` whenever a node rejects it. */
export const FIRST_RANGE = 10_000n
export const RANGE_DIVISOR = 5n
/**
 * A search gets the requests for this much history at a range that public nodes accept. That covers a nightly backup which is restored a
 * day late. A longer search is given up, because the run’s report would expire before it ends.
 */
const SEARCHED_HISTORY = { ms: 48 * 3_600_000, minBlocks: 200_000 }
const PUBLIC_RANGE = 400

interface DeliveryFilter {
  anchor: Hex
  deployment: Hex | Hex[]
  runs?: Hex[]
}

/** A delivery event with its transaction and block. */
export type LoggedDelivery = DeliveryEvent & { hash: Hex; block: bigint }

interface BlockSearch extends DeliveryFilter {
  from: bigint
  to: bigint
  loop?: AbortSignal | undefined
  /** Called after each request but the last, with its events and its last block. */
  onProgress?: ((events: LoggedDelivery[], to: bigint) => Promise<void>) | undefined
}

/**
 * Lists an anchor’s delivery events of a period, oldest first, until one `isLast`. Returns null if no node can search that far.
 * @throws {Fault} `chain_unreachable` or `chain_refused` if a later attempt may succeed.
 */
export async function searchDeliveries(
  chain: Chain,
  { fromMs, toMs, ...filter }: DeliveryFilter & { fromMs: number; toMs?: number },
  isLast?: (event: DeliveryEvent) => boolean,
) {
  const head = await chain.head()
  const first = await firstBlockSince(chain, fromMs, head.number)
  const last = toMs === undefined || toMs >= head.timeMs ? head.number : await firstBlockSince(chain, toMs, head.number)
  if (first === null || last === null) return null
  return listDeliveries(chain, { ...filter, from: first, to: last }, isLast)
}

/** Does the same for a range of blocks. That may take thousands of requests, so each counts as progress of `loop`. */
export async function listDeliveries(
  chain: Chain,
  { anchor, deployment, runs, from: first, to: last, loop, onProgress }: BlockSearch,
  isLast: (event: DeliveryEvent) => boolean = () => false,
) {
  const topics = [DELIVERY_SELECTORS, deployment, ...(runs ? [runs] : [])]
  const maxRequests = BigInt(Math.ceil(blocksIn(SEARCHED_HISTORY, chain.settings) / PUBLIC_RANGE))
  const events: LoggedDelivery[] = []
  for (let [from, range] = [first, FIRST_RANGE]; from <= last; ) {
    markProgress(loop)
    const to = from + range - 1n < last ? from + range - 1n : last
    const earlierCount = events.length
    try {
      for (const log of await chain.logs({ address: anchor, topics, from, to })) {
        const event = readDeliveryEvent(log)
        if (event) events.push({ ...event, hash: log.hash, block: log.block })
      }
    } catch (error) {
      const { code, message } = Fault.from(error)
      if (isPrunedHistoryError({ message })) return null
      if (isChainRateLimit(error)) throw error
      // Nodes word a range limit in many ways, and some send only an HTTP status.
      range = (to - from + 1n) / RANGE_DIVISOR
      if (range > 0n && (last - from) / range < maxRequests) continue
      if (code === 'chain_refused') return null
      throw error
    }
    if (events.some(isLast)) break
    if (to < last) await onProgress?.(events.slice(earlierCount), to)
    from = to + 1n
  }
  return events
}

/** Finds the first block at or after `timeMs` by binary search, up to `head`. Returns null if the node has pruned blocks that may be later. */
export async function firstBlockSince(chain: Chain, timeMs: number, head: bigint): Promise<bigint | null> {
  let [low, high, isPruned] = [0n, head, false]
  // The block is usually recent, so the first steps back from the head are short.
  for (let step = 4n; low < high; step *= 4n) {
    const middle = 2n * step < high - low ? high - step : (low + high) / 2n
    const block = await chain.block(middle).catch((error: unknown) => {
      if (isPrunedHistoryError(Fault.from(error))) return null
      throw error
    })
    if (block && block.timeMs >= timeMs) high = middle
    else [low, isPruned] = [middle + 1n, block === null]
  }
  // The local chain is rolled back with the database, so its pruned blocks hold nothing that the backup lacks.
  return isPruned && !chain.settings.local ? null : low
}
