import { decodeFunctionResult, encodeFunctionData, type Hex } from 'viem'
import { Fault, writeDecimal } from '../../../bricks/kit'
import { feedAbi, phatFeedAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { Chain, ChainId, SignedDelivery, SubstrateBlock, SubstrateChain } from '../../interfaces'
import type { ResolvedTarget } from '../../protocol/attest/attestation'
import { deliverableUntilMs, LAST_BLOCK_MARGIN_MS } from '../../protocol/delivery/deliverable-until'
import type { SettledRead } from '../../protocol/observe/observation'
import { readCollectionOwner, readFeedValue, readMark } from '../../protocol/polkadot/account-state'
import { isAfterMark, parseReceiver } from '../../protocol/polkadot/feed-value'
import { expiresOnTime, hasOpenApprovals, isEraOpen } from '../../protocol/polkadot/late-calls'
import { isDeliveredBy, isDeliveredOnEvm, nullIfReverted, type RunRef } from './evm-delivery'
import { compareMarkedCall } from './history/compare-marked-call'
import { wasMarked } from './history/past-marks'
import { type CallComparison, compareEvmCall, type SignedCall } from './results/compare-call'

/** Reads the feeds of one chain. */
export interface FeedReader {
  /** Returns a feed’s value, or null if it has none. */
  value(target: ResolvedTarget, decimals: number): Promise<SettledRead>
  /** Returns when a feed’s value was observed, which orders its writes, or 0 if it has none. */
  observedAtMs(target: ResolvedTarget): Promise<number>
}

/** The read-only part of a `Destination`, which committee members use too. It reads what has been written to one chain. */
export interface TargetReader {
  /** Reads feeds in the latest block. */
  feeds(): Promise<FeedReader>
  /** Whether a report has reached its receiver as of the latest block. */
  isDelivered(runRef: RunRef, delivery: SignedDelivery): Promise<boolean>
  /** Whether a report has reached its receiver in a final block. */
  isDeliveryFinal(runRef: RunRef, delivery: SignedDelivery): Promise<boolean>
  /** Like `isDeliveryFinal`, but also finds a call that later runs hide. Returns null if the nodes have pruned the states that would show it. */
  searchDelivery(runRef: RunRef, delivery: SignedDelivery): Promise<boolean | null>
  /** Whether the chain has finalized a block later than the report’s expiry, so that it can no longer accept the report. */
  hasExpired(delivery: SignedDelivery): Promise<boolean>
  /** Whether a report’s approvals can still be used after its expiry. That is never so on an EVM chain. */
  outlivesExpiry(delivery: SignedDelivery): Promise<boolean>
  /** Whether a report was or may have been delivered, once it has expired. Returns undefined until then. */
  wasDelivered(runRef: RunRef, delivery: SignedDelivery): Promise<boolean | undefined>
  /**
   * The other methods know a call only by its run and slot. This one compares its payload with the one that was delivered there. Indirect
   * evidence counts only after `lostUntilMs`, until when a report that a restore has lost could be delivered.
   * @throws {Fault} if the chain cannot be read.
   */
  compareCall(call: SignedCall, lostUntilMs?: number): Promise<CallComparison>
}

/** Returns the reader of a chain of either family, or undefined if the chain is not configured. */
export function targetReaderOf(
  deps: { chains: ReadonlyMap<ChainId, Chain>; substrateChains: ReadonlyMap<ChainId, SubstrateChain> },
  id: ChainId,
): TargetReader | undefined {
  const evm = deps.chains.get(id)
  if (evm) return evmReader(evm)
  const substrate = deps.substrateChains.get(id)
  return substrate && substrateReader(substrate)
}

const evmReader = (chain: Chain): TargetReader => ({
  async feeds() {
    const read = (to: Hex, data: Hex) => chain.call({ to, data }).catch(nullIfReverted)
    async function readRound(to: Hex) {
      const call = { abi: phatFeedAbi, functionName: 'latestRoundData' } as const
      // `latestRoundData` reverts on a feed that has no round yet.
      const data = await read(to, encodeFunctionData(call))
      if (data === null) return null
      const [, answer, startedAtS, updatedAtS] = decodeFunctionResult({ ...call, data })
      return { answer, startedAtMs: Number(startedAtS) * 1000, updatedAtMs: Number(updatedAtS) * 1000 }
    }
    return {
      async value({ receiver }, decimals) {
        const round = await readRound(receiver)
        return round && { amount: writeDecimal({ coefficient: round.answer, scale: decimals }), updatedAtMs: round.updatedAtMs }
      },
      async observedAtMs({ anchor, receiver }) {
        // A first-generation feed shows that time only in seconds.
        if (anchor !== ANCHOR_ADDRESS) return (await readRound(receiver))?.startedAtMs ?? 0
        const data = encodeFunctionData({ abi: feedAbi, functionName: 'latestObservedAtMs' })
        return Number(await read(receiver, data))
      },
    }
  },
  isDelivered: (runRef, delivery) => isDeliveredOnEvm(chain, runRef, delivery),
  isDeliveryFinal: async (runRef, delivery) => isDeliveredBy(chain, runRef, delivery, await chain.final()),
  searchDelivery: async (runRef, delivery) => isDeliveredBy(chain, runRef, delivery, await chain.final()),
  hasExpired: async ({ validUntilMs }) => (await chain.final()).timeMs > validUntilMs,
  compareCall: (call, lostUntilMs) => compareEvmCall(chain, call, lostUntilMs),
  outlivesExpiry: async () => false,
  async wasDelivered(runRef, delivery) {
    const final = await chain.final()
    return final.timeMs > delivery.validUntilMs ? isDeliveredBy(chain, runRef, delivery, final) : undefined
  },
})

function substrateReader(chain: SubstrateChain): TargetReader {
  const markAt = ({ anchor, receiver }: SignedDelivery, block: Hex) =>
    readMark(chain, { address: anchor, collection: parseReceiver(receiver).collection }, block)

  function finalIfPruned(error: unknown): Promise<SubstrateBlock> {
    if (Fault.from(error).code === 'block_pruned') return chain.final()
    throw error
  }

  async function outlivesExpiry(delivery: SignedDelivery, final: SubstrateBlock): Promise<boolean> {
    const { anchor, receiver, observedAtMs, validUntilMs } = delivery
    if (await expiresOnTime(chain, parseReceiver(receiver).collection, final.hash)) return false
    const mark = await markAt(delivery, final.hash)
    if (mark && mark.observedAtMs > observedAtMs) return false
    return (await hasOpenApprovals(chain, anchor, final.hash)) || isEraOpen(chain, final, validUntilMs + LAST_BLOCK_MARGIN_MS)
  }

  return {
    async feeds() {
      const block = await chain.head()
      const readAt = async ({ anchor, receiver }: ResolvedTarget, { hash }: SubstrateBlock) => {
        // The coordinator names the collection, and could name one of its own.
        if ((await readCollectionOwner(chain, parseReceiver(receiver).collection, hash)) !== anchor) return null
        const value = await readFeedValue(chain, receiver, hash)
        return value && { amount: writeDecimal({ coefficient: value.answer, scale: value.decimals }), updatedAtMs: value.observedAtMs }
      }
      // A block that the client has cached may have been pruned since.
      const read = (target: ResolvedTarget) => readAt(target, block).catch(async (error) => readAt(target, await finalIfPruned(error)))
      return { value: read, observedAtMs: async (target) => (await read(target))?.updatedAtMs ?? 0 }
    },
    isDelivered: async ({ run }, delivery) => (await markAt(delivery, (await chain.head()).hash))?.run === run,
    isDeliveryFinal: async ({ run }, delivery) => (await markAt(delivery, (await chain.final()).hash))?.run === run,
    searchDelivery: ({ run }, delivery) => wasMarked(chain, delivery, { run, observedAtMs: delivery.observedAtMs }),
    compareCall: (call, lostUntilMs) => compareMarkedCall(chain, call, lostUntilMs),
    async hasExpired(delivery) {
      const final = await chain.final()
      return final.timeMs > deliverableUntilMs(delivery) && !(await outlivesExpiry(delivery, final))
    },
    outlivesExpiry: async (delivery) => outlivesExpiry(delivery, await chain.final()),
    async wasDelivered({ run }, delivery) {
      const { observedAtMs } = delivery
      const final = await chain.final()
      if (final.timeMs <= deliverableUntilMs(delivery)) return undefined
      // The chain stores only its last delivered run (the mark), so a later mark may hide this run, and counts as its delivery. Otherwise a
      // coordinator could deliver a payout, then a run that changes no state, and then start again from the state before the payout.
      if (!isAfterMark({ observedAtMs, run }, await markAt(delivery, final.hash))) return true
      return (await outlivesExpiry(delivery, final)) ? undefined : false
    },
  }
}
