import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { BlockRef, Chain } from '../../../interfaces'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { isChainRateLimit } from '../../../protocol/settle/chain-rate-limit'
import { markProgress } from '../../async/stuck-loops'
import { FIRST_RANGE, RANGE_DIVISOR } from '../../relayer/search-deliveries'
import { topicsOf } from './module-events'

/** A pass starts no further work after about this many requests, which public RPC nodes allow in the time between two passes. */
const REQUESTS_PER_PASS = 60
const REQUESTS_PER_LOCAL_PASS = 1_000
/** A page is stored in one step, so a rate limit or a crash repeats no more than this many transactions. */
const TRANSACTIONS_PER_PAGE = 20

/** What the jobs of one chain share during a pass. */
export interface ChainPass {
  chain: Chain
  head: BlockRef
  final: BlockRef
  signal: AbortSignal | undefined
  requestsLeft: number
  /** How many blocks the next request for logs spans. It adapts to the node, and to how many payments the blocks have. */
  range: bigint
  /** The range that the node has accepted after refusing a wider one. */
  maxRange?: bigint
}

/** Reads the blocks that a pass works with. */
export async function openPass(chain: Chain, signal?: AbortSignal): Promise<ChainPass> {
  const head = await chain.head()
  const requestsLeft = chain.settings.local ? REQUESTS_PER_LOCAL_PASS : REQUESTS_PER_PASS
  return { chain, head, final: await chain.final(head), signal, requestsLeft, range: FIRST_RANGE }
}

const min = (a: bigint, b = a): bigint => (a < b ? a : b)

export const canContinue = ({ requestsLeft, signal }: ChainPass): boolean => requestsLeft > 0 && !signal?.aborted

/**
 * Reads the jobs’ events in the newest of the blocks `first` to `last`, and returns them with the block from which it has read. Returns
 * null if the node does not even serve the last block.
 * @throws {Fault} if the node limits the rate.
 */
export async function readPage(pass: ChainPass, jobs: readonly PaymentJob[], first: bigint, last: bigint) {
  for (let range = pass.range; ; ) {
    const from = last - range < first ? first : last - range + 1n
    try {
      pass.requestsLeft--
      markProgress(pass.signal)
      const logs = await pass.chain.logs({ address: SAFE_CALLS_ADDRESS, topics: topicsOf(jobs), from, to: last })
      const blocks = [...new Map(logs.map(({ hash, block }) => [hash, block])).values()]
      const cut = blocks.length > TRANSACTIONS_PER_PAGE ? blocks.at(-TRANSACTIONS_PER_PAGE) : undefined
      if (range < pass.range) pass.maxRange = range
      if (cut !== undefined) pass.range = min((last - cut + 1n) * 2n, range)
      else pass.range = from > first ? min(range * RANGE_DIVISOR, pass.maxRange) : range
      return { from: cut ?? from, logs: logs.filter(({ block }) => block >= (cut ?? from)) }
    } catch (error) {
      if (isChainRateLimit(error)) throw error
      // Nodes word a range limit and pruned history in many ways, and some send only an HTTP status.
      if (from === last) return null
      range = (last - from) / RANGE_DIVISOR + 1n
    }
  }
}
