import type { Hex } from 'viem'
import type { Fault } from '../../../bricks/kit'
import type { BlockRef, Chain, Receipt, RunChange, SettlementRecord } from '../../interfaces'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { advanceRun } from '../runs/advance'
import { finishIfSettled, finishSingleReport } from '../runs/finish'
import { finalityOverdueFault } from './chain-incidents'
import { loadConfirmations } from './chosen-confirmations'
import { finalityDelayMs, pollDelayMs, recordFinalityLag } from './finality-pace'
import { recheckSettlement } from './reorg'
import type { ChainPoll } from './watch-pace'

/** The result of a finality check: how many settlements are not final, and in how many ms the next mined one may be. */
export interface FinalityStatus extends Pick<ChainPoll, 'settling' | 'finalInMs'> {
  /** Set when finality takes longer than the chain’s timeout. */
  overdue: Fault | null
  /** Set if a settlement has just become final by its deployment’s own confirmations, so that a reorg can still remove it. */
  isEarly?: boolean
}

/** For each non-local chain, the earliest time at which block `number` may be final. Finality is not requested before then. */
const nextFinalityCheck = new WeakMap<Chain, { atMs: number; number: bigint; overdue: Fault | null }>()

/**
 * Marks mined settlements as final, and finishes their runs. That happens once their block is final, or has the confirmations that their
 * owner has signed for. `open` lists all settlements that are not final.
 */
export async function watchFinality(
  deps: RuntimeDeps,
  chain: Chain,
  open: readonly SettlementRecord[],
  head: BlockRef,
  loop?: AbortSignal,
): Promise<FinalityStatus> {
  const confirmed = new Set<SettlementRecord>()
  let nextInMs = Number.POSITIVE_INFINITY
  for (const settlement of open) {
    markProgress(loop)
    const { status, delivered, blockNumber, blockHash } = settlement
    // A call that reverted can still be delivered, so its confirmations decide nothing.
    const confirmations = status === 'included' && delivered ? await loadConfirmations(deps, chain, settlement) : null
    if (confirmations === null || blockNumber === null) continue
    const missing = confirmations - Number(head.number - blockNumber)
    const canonicalHash = missing > 0 ? undefined : (await chain.block(blockNumber))?.hash
    if (canonicalHash === blockHash) {
      if (await markFinal(deps, settlement, Number(blockNumber))) await finishIfSettled(deps, settlement.run)
      confirmed.add(settlement)
      continue
    }
    if (canonicalHash !== undefined) await recheckSettlement(deps, settlement)
    nextInMs = Math.min(nextInMs, Math.max(missing, 1) * chain.settings.blockTimeMs)
  }
  const others = open.filter((settlement) => !confirmed.has(settlement))
  const status = await watchChainFinality(deps, chain, others, head)
  return { ...status, finalInMs: status.finalInMs && Math.min(status.finalInMs, nextInMs), isEarly: confirmed.size > 0 }
}

async function watchChainFinality(
  deps: RuntimeDeps,
  chain: Chain,
  open: readonly SettlementRecord[],
  head: BlockRef,
): Promise<FinalityStatus> {
  const included = open.filter(({ status }) => status === 'included')
  if (included.length === 0) return { settling: open.length, finalInMs: null, overdue: null }
  const oldestOf = (some: readonly SettlementRecord[]) =>
    some.reduce((min, { blockNumber }) => (blockNumber !== null && blockNumber < min ? blockNumber : min), head.number)
  const newest = included.reduce((max, { blockNumber }) => (blockNumber !== null && blockNumber > max ? blockNumber : max), 0n)
  const nextCheck = nextFinalityCheck.get(chain)
  const leftMs = nextCheck && nextCheck.number <= oldestOf(included) ? nextCheck.atMs - deps.clock.monotonicMs() : 0
  if (nextCheck && leftMs > chain.settings.blockTimeMs / 2)
    return { settling: open.length, finalInMs: pollDelayMs(chain, leftMs, head.number - newest), overdue: nextCheck.overdue }
  const final = await chain.final(head)
  recordFinalityLag(chain, head.number, final.number)
  const hashes = new Map<bigint, Promise<string | undefined>>([[final.number, Promise.resolve(final.hash)]])
  const hashOf = (number: bigint) => {
    const known = hashes.get(number) ?? chain.block(number).then((block) => block?.hash)
    hashes.set(number, known)
    return known
  }
  const unfinished = new Set<Hex>()
  const waits = await Promise.all(
    included.map(async (settlement) => {
      const { blockNumber, blockHash } = settlement
      if (blockNumber === null || blockNumber > final.number) return true
      const canonicalHash = await hashOf(blockNumber)
      if (canonicalHash === blockHash) {
        if (await markFinal(deps, settlement, Number(blockNumber))) unfinished.add(settlement.run)
      } else if (canonicalHash !== undefined) await recheckSettlement(deps, settlement)
      return canonicalHash !== blockHash
    }),
  )
  // Finishing a run looks at all of its reports, and those of a pay list become final together.
  await Promise.all([...unfinished].map((run) => finishIfSettled(deps, run)))
  const settling = open.length - included.length + waits.filter(Boolean).length
  if (!waits.includes(true)) return { settling, finalInMs: null, overdue: null }
  const oldest = oldestOf(included.filter((_, at) => waits[at]))
  const delayMs = finalityDelayMs(chain, { head: head.number, final: final.number, awaited: oldest })
  const overdue = finalityOverdueFault(chain.settings, deps.clock.nowMs() - final.timeMs)
  if (!chain.settings.local) nextFinalityCheck.set(chain, { atMs: deps.clock.monotonicMs() + delayMs, number: oldest, overdue })
  return { settling, finalInMs: pollDelayMs(chain, delayMs, head.number - newest), overdue }
}

/**
 * Returns the hashes of the receipts’ blocks that are final already, as they often are under load. No request is made unless `head`, which
 * was read before the receipts, has confirmed one of them. A block that cannot be checked here is left to `watchFinality`.
 */
export async function findFinalBlocks(
  chain: Pick<Chain, 'settings' | 'final' | 'block'>,
  head: BlockRef,
  receipts: readonly Pick<Receipt, 'blockNumber'>[],
): Promise<ReadonlySet<Hex>> {
  const { tag, confirmations } = chain.settings.finality
  const numbers = new Set(receipts.map(({ blockNumber }) => blockNumber).filter((number) => number + BigInt(confirmations) <= head.number))
  // The head is read again, because a reorg since `head` may have left a receipt’s block with fewer confirmations.
  const final = tag === 'latest' && numbers.size > 0 ? await chain.final().catch(() => null) : null
  if (!final) return new Set()
  const blocks = [...numbers].filter((number) => number < final.number).map((number) => chain.block(number).catch(() => null))
  const canonical = [...(await Promise.all(blocks)), ...(numbers.has(final.number) ? [final] : [])]
  return new Set(canonical.flatMap((block) => (block ? [block.hash] : [])))
}

/** Returns whether the caller must try to finish the settlement’s run. */
async function markFinal(deps: RuntimeDeps, settlement: SettlementRecord, block: number): Promise<boolean> {
  const { run, slot, txHash } = settlement
  const change: Pick<RunChange, 'settlement' | 'events'> = {
    settlement: { slot, from: ['included'], status: 'final' },
    events: [{ type: 'settlement.final', data: { slot, hash: txHash ?? '0x', block } }],
  }
  if (await finishSingleReport(deps, settlement, change)) return false
  // If the call failed and the anchor stored it, the coordinator ends the run, because it first checks whether the call can be redelivered.
  const isStoredUndelivered = settlement.delivered === false
  await advanceRun(deps, { run, from: ['settling'], ...change, ...(isStoredUndelivered && { wakeMs: deps.clock.nowMs() }) })
  return !isStoredUndelivered
}
