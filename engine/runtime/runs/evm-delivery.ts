// A full node keeps the state of only its newest blocks (128 in Geth), and the final block may be older. Three properties of the anchors
// replace that state: a delivered report stays delivered, no report is delivered after its expiry, and every delivery emits an event.

import { encodeFunctionData, type Hex, hexToBigInt } from 'viem'
import { Fault } from '../../../bricks/kit'
import { anchorAbi, feedAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { BlockRef, Chain, SignedDelivery } from '../../interfaces'
import { DELIVERY_SELECTORS, readDeliveryEvent } from '../../protocol/settle/delivery-event'

/** `Status.Delivered` in the v1 and v2 anchor contracts. */
const DELIVERED = 1n
/** The search for a delivery’s event covers twice the blocks that the chain’s block time predicts, and this many more. */
const EXTRA_BLOCKS = 200

export interface RunRef {
  deployment: Hex
  run: Hex
}

type ChainReader = Pick<Chain, 'settings' | 'call' | 'head' | 'block' | 'logs'>
type BlockId = Pick<BlockRef, 'hash' | 'number'>

/** The v2 anchor contract stores no status for a direct write to a feed. */
const hasStatus = ({ anchor, isFeed, isGroup }: SignedDelivery) => !isFeed || isGroup || anchor !== ANCHOR_ADDRESS

/** Whether a report has reached its receiver as of the latest block. A write without a status counts only while it is its feed’s latest. */
export const isDeliveredOnEvm = (chain: Pick<Chain, 'call'>, runRef: RunRef, delivery: SignedDelivery): Promise<boolean> =>
  isDeliveredInState(chain, runRef, delivery)

/**
 * Whether a report is known to have reached its receiver by `block`, whose state may be pruned. For a call that has expired by then, the
 * result is exact and needs no events. Before that, a node that serves neither the state nor the event gives false.
 * @throws {Fault} `chain_behind`.
 */
export async function isDeliveredBy(chain: ChainReader, runRef: RunRef, delivery: SignedDelivery, block: BlockRef): Promise<boolean> {
  const { value: isDelivered, isLater } = await readAtOrAfter(chain, block, (at) => isDeliveredInState(chain, runRef, delivery, at))
  const isConclusive = !isLater || (isDelivered ? block.timeMs > delivery.validUntilMs : hasStatus(delivery))
  return isConclusive ? isDelivered : (await findDeliveryHash(chain, runRef, delivery, block)) !== null
}

/**
 * Reads state at `block`, or at the head if the node refuses that. Any refusal counts, because nodes word pruning in many ways. The head is
 * named by its hash, so that a lagging node behind the same URL fails instead of returning older state.
 * @throws {Fault} `chain_behind` if the head does not follow `block`.
 */
export async function readAtOrAfter<Value>(chain: ChainReader, block: BlockId, read: (at: BlockId) => Promise<Value>) {
  try {
    return { value: await read(block), isLater: false }
  } catch (error) {
    if (Fault.from(error).code !== 'chain_refused') throw error
    const head = await chain.head()
    if (head.number >= block.number && (await chain.block(block.number))?.hash === block.hash)
      return { value: await read(head), isLater: head.hash !== block.hash }
    throw new Fault('chain_behind', `An RPC node of ${chain.settings.name} has not reached block ${block.number}, or is on a fork.`, {
      remedy: 'Wait until that node has caught up, or replace it.',
      retry: true,
      cause: error,
    })
  }
}

/** Finds the transaction that delivered a report by `block`. Null proves nothing, because a node may lag or limit the range of a search. */
export async function findDeliveryHash(chain: ChainReader, { deployment, run }: RunRef, delivery: SignedDelivery, block: BlockRef) {
  const ageMs = Math.max(block.timeMs - delivery.observedAtMs, 0)
  const from = BigInt(Math.max(Number(block.number) - Math.ceil((2 * ageMs) / chain.settings.blockTimeMs) - EXTRA_BLOCKS, 0))
  const topics = [DELIVERY_SELECTORS, deployment, run]
  const logs = await chain.logs({ address: delivery.anchor, topics, from, to: block.number }).catch(() => [])
  const logged = logs.find((log) => {
    const event = readDeliveryEvent(log)
    return event?.delivered && event.slot === delivery.slot
  })
  return logged?.hash ?? null
}

async function isDeliveredInState(chain: Pick<Chain, 'call'>, { deployment, run }: RunRef, delivery: SignedDelivery, at?: BlockId) {
  const { anchor, slot, receiver, observedAtMs } = delivery
  if (hasStatus(delivery)) {
    const data = encodeFunctionData({ abi: anchorAbi, functionName: 'statusOf', args: [deployment, run, slot] })
    return isWord(await chain.call({ to: anchor, data }, at), DELIVERED)
  }
  const data = encodeFunctionData({ abi: feedAbi, functionName: 'latestObservedAtMs' })
  const latest = await chain.call({ to: receiver, data }, at).catch(nullIfReverted)
  return isWord(latest, BigInt(observedAtMs))
}

/** For `catch`: returns null if a call reverted, and rethrows any other error. */
export function nullIfReverted(error: unknown): null {
  if (Fault.from(error).code === 'call_reverted') return null
  throw error
}

const isWord = (data: Hex | null, value: bigint): boolean => data !== null && data !== '0x' && hexToBigInt(data) === value
