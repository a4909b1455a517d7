// A chain accepts one call for each run and slot, and stores only that it did. After a restore, or from a second copy, that call may have
// had another payload. So a delivery that the engine’s own transaction did not make counts only once its payload has been compared.

import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { blocksIn } from '../../../../bricks/kit/chains/block-span'
import type { Chain } from '../../../interfaces'
import { isChainRateLimit } from '../../../protocol/settle/chain-rate-limit'
import { DELIVERY_SELECTORS, readDeliveryEvent } from '../../../protocol/settle/delivery-event'
import { workOf } from '../../../protocol/settle/payload/work'
import { readDeliveryCalldata } from './delivered-call'

/** A call as its committee has signed it. */
export interface SignedCall {
  chain: string
  anchor: Hex
  payload: Hex
  report: { deployment: Hex; run: Hex; slot: number; receiver: Hex; observedAt: bigint | string; validUntil: bigint | string }
}

/** How a delivered call compares with a signed one. `hash` is the delivering transaction, or empty if it was not found. */
export interface CallComparison {
  verdict: 'same' | 'different' | 'unknown'
  hash: string
  /** Whether the delivered report is known to have been signed at another time. */
  isOtherReport?: boolean
}

type HistoryReader = Pick<Chain, 'settings' | 'head' | 'finalAt' | 'block' | 'logs' | 'transaction' | 'receipt'>

const FIRST_RANGE = 1_000n
const RANGE_FACTOR = 5n
const SECOND_RANGE = FIRST_RANGE / RANGE_FACTOR
/** A search gets the requests for this much history at its second range, which public nodes accept. */
const SEARCHED_HISTORY = { ms: 26 * 3_600_000, minBlocks: 20_000 }
/** The search for an old report starts this long after its expiry, instead of at the head. */
const EXPIRY_MARGIN_MS = 3_600_000

/** Implements `TargetReader.compareCall` for EVM chains. */
export async function compareEvmCall(chain: HistoryReader, call: SignedCall, lostUntilMs = 0): Promise<CallComparison> {
  const event = await findDeliveryEvent(chain, call)
  if (!event) return { verdict: 'unknown', hash: '' }
  const { hash, receiver } = event
  if (receiver !== call.report.receiver) return { verdict: 'different', hash }
  const found = await readDeliveryCalldata(chain, { ...event, anchor: call.anchor })
  const isSame = found !== null && workOf({ ...call, receiver, payload: found.payload }) === workOf({ ...call, receiver })
  const isOtherReport = found !== null && found.validUntil !== BigInt(call.report.validUntil)
  if (found?.isDirect) return { verdict: isSame ? 'same' : 'different', hash, isOtherReport }
  // Another contract’s calldata may hold a decoy, and pass something else to the anchor.
  return {
    verdict: isSame && (lostUntilMs === 0 || (await minedAtMs(chain, hash)) > lostUntilMs) ? 'same' : 'unknown',
    hash,
    isOtherReport,
  }
}

async function minedAtMs(chain: HistoryReader, hash: Hex): Promise<number> {
  const receipt = await chain.receipt(hash)
  return (receipt && (await chain.block(receipt.blockNumber)))?.timeMs ?? 0
}

async function findDeliveryEvent(chain: HistoryReader, call: SignedCall) {
  const head = await chain.head()
  const lastMs = Number(call.report.validUntil) + EXPIRY_MARGIN_MS
  const { number: start } = lastMs < head.timeMs ? await chain.finalAt(lastMs).catch(() => head) : head
  return (await searchBackwards(chain, call, 0n, start)) ?? searchBackwards(chain, call, start + 1n, head.number)
}

/** A lost run may have used the id at any earlier time. The range grows until a node rejects one, and only shrinks from then on. */
async function searchBackwards(chain: HistoryReader, { anchor, report }: SignedCall, first: bigint, last: bigint) {
  const topics = [DELIVERY_SELECTORS, report.deployment, report.run]
  let [to, range, growth] = [last, FIRST_RANGE, RANGE_FACTOR]
  // A node with a still smaller range would not reach that far anyway, so it gets only the least number of requests.
  const maxRequests = () => blocksIn(SEARCHED_HISTORY, range < SECOND_RANGE ? {} : chain.settings) / Number(SECOND_RANGE)
  for (let requests = 0; requests < maxRequests() && to >= first && range > 0n; requests++) {
    const from = to - range < first ? first : to - range + 1n
    try {
      for (const log of await chain.logs({ address: anchor, topics, from, to })) {
        const event = readDeliveryEvent(log)
        if (event?.delivered && event.slot === report.slot) return { ...event, hash: log.hash }
      }
      to = from - 1n
      range *= growth
    } catch (error) {
      const { code } = Fault.from(error)
      range = (to - from + 1n) / RANGE_FACTOR
      growth = 1n
      // Some nodes reject a range with only an HTTP status, so an outage shows in the smallest range.
      if (isChainRateLimit(error) || (range === 0n && code !== 'chain_refused')) throw error
    }
  }
  return undefined
}
