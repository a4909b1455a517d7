import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { ExtrinsicRecord } from '../../interfaces'
import { readBalance } from '../../protocol/polkadot/account-state'
import { ERA_BLOCKS, extrinsicHash } from '../../protocol/polkadot/extrinsic'
import { type ExtrinsicResult, readExtrinsicResult } from '../../protocol/polkadot/extrinsic-result'
import type { Inclusion } from '../../protocol/polkadot/records'
import { markProgress } from '../async/stuck-loops'
import type { ChainView } from './view'

/**
 * How many blocks after a node’s rejection an extrinsic is signed again. The wait is needed because a node also rejects a just-included
 * extrinsic as stale.
 */
const BLOCKS_AFTER_REJECTION = 3
/** A pool can lose an extrinsic in a fork and then ban it, so one that is not included after this many blocks is signed again. */
const BLOCKS_UNTIL_STALLED = 20

/** The result of an extrinsic whose block’s events the node has pruned. The account’s state then shows whether its call was executed. */
const UNKNOWN_RESULT: ExtrinsicResult = { feePlanck: '0' }

/** Follows extrinsics into blocks, back out of them after a reorg, and to finality. Pending ones are sent again once for each new head. */
export async function trackExtrinsics(view: ChainView, extrinsics: readonly ExtrinsicRecord[], loop?: AbortSignal): Promise<void> {
  const { deps, chain, head, final, memory } = view
  const hashes = new Map<number, Hex | null>([[final.number, final.hash]])
  async function hashAt(number: number) {
    if (!hashes.has(number)) hashes.set(number, await chain.blockHash(number))
    return hashes.get(number) ?? null
  }
  for (const extrinsic of extrinsics) {
    markProgress(loop)
    const known = extrinsic.inclusion
    const isStillIncluded = known && known.number <= head.number && (await hashAt(known.number)) === known.hash
    const inclusion = isStillIncluded ? known : await findInclusion(view, extrinsic, hashAt)
    const status = inclusion ? (inclusion.number <= final.number ? 'final' : 'included') : await statusOfMissing(view, extrinsic)
    if (status !== extrinsic.status || inclusion !== known) {
      const updated = { ...extrinsic, status, inclusion } as const
      await deps.store.updateExtrinsic(updated, status === 'final' ? spentBy(updated) : 0n, deps.clock.nowMs())
    }
    if (status === 'pending') await submitExtrinsic(view, extrinsic)
    else if (status !== 'stalled') memory.pending.delete(extrinsic.hash)
  }
}

/**
 * Returns the status of an extrinsic that is in no block. It is `dropped` only once it can never be included: its era is over, or its nonce
 * is used.
 */
async function statusOfMissing({ chain, final, memory }: ChainView, { hash, birth, signer, nonce, status }: ExtrinsicRecord) {
  const { searched: { number: searched = birth } = {}, stallsAt = Number.POSITIVE_INFINITY } = memory.pending.get(hash) ?? {}
  if (Math.min(searched, final.number) >= birth + ERA_BLOCKS - 1) return 'dropped'
  if (status !== 'stalled') return searched >= stallsAt ? 'stalled' : 'pending'
  return searched >= final.number && (await readBalance(chain, signer, final.hash)).nonce > nonce ? 'dropped' : 'stalled'
}

/** Sends a pending extrinsic unless it has been sent at this head. A failure is left to the next poll. */
export async function submitExtrinsic({ deps, chain, head, memory }: ChainView, { hash, raw, deploymentId }: ExtrinsicRecord) {
  const known = memory.pending.get(hash) ?? {}
  memory.pending.set(hash, known)
  if (known.sentAt === head.hash) return
  const logContext = { chain: chain.settings.id, deployment: deploymentId }
  try {
    const rejection = await chain.submit(raw)
    known.sentAt = head.hash
    known.stallsAt ??= head.number + BLOCKS_UNTIL_STALLED
    if (rejection !== undefined && !known.isRejected) {
      known.isRejected = true
      known.stallsAt = Math.min(known.stallsAt, head.number + BLOCKS_AFTER_REJECTION)
      deps.log(`${chain.settings.name} rejected the extrinsic ${hash}: ${rejection}`, logContext)
    }
  } catch (error) {
    deps.log(`Sending the extrinsic ${hash}: ${Fault.from(error).message}`, logContext)
  }
}

/** What a final extrinsic adds to its deployment’s spending. The fees of approvals are counted with their proposal. */
function spentBy({ purpose, planck, inclusion }: ExtrinsicRecord): bigint {
  if (!inclusion || purpose === 'open' || purpose === 'approve') return 0n
  return BigInt(inclusion.result.feePlanck) + (purpose === 'deposit' && !inclusion.result.error ? planck : 0n)
}

/** Searches the blocks of an extrinsic’s era, because nodes have no lookup by hash. It continues where the last search ended. */
async function findInclusion(
  view: ChainView,
  extrinsic: ExtrinsicRecord,
  hashAt: (number: number) => Promise<Hex | null>,
): Promise<Inclusion | null> {
  const { chain, head, final, memory } = view
  const known = memory.pending.get(extrinsic.hash) ?? {}
  memory.pending.set(extrinsic.hash, known)
  if (known.searched && (await hashAt(known.searched.number)) !== known.searched.hash) delete known.searched
  const last = Math.min(head.number, extrinsic.birth + ERA_BLOCKS - 1)
  // A node that lacks a block this far behind finality will never have it.
  if (last + ERA_BLOCKS < final.number && !(await hashAt(extrinsic.birth))) {
    known.searched = { number: last, hash: '0x' }
    return null
  }
  for (let number = (known.searched?.number ?? extrinsic.birth) + 1; number <= last; number++) {
    const [hash, parent] = [await hashAt(number), await hashAt(number - 1)]
    if (!hash || !parent) break
    const included = await memory.blocks.once(hash, async () => (await chain.extrinsics(hash).catch(ifPruned([]))).map(extrinsicHash))
    const index = included.indexOf(extrinsic.hash)
    if (index >= 0) return { number, hash, index, result: await resultOf(view, extrinsic, { hash, parent, index }) }
    known.searched = { number, hash }
  }
  return null
}

async function resultOf(
  { deps, chain }: ChainView,
  { signer, purpose, proposalId }: ExtrinsicRecord,
  { hash, parent, index }: { hash: Hex; parent: Hex; index: number },
): Promise<ExtrinsicResult> {
  const proposals = purpose === 'approve' ? await deps.store.activeProposals(chain.settings.id) : []
  // Only a committee of one has the quorum 1.
  const executes = proposals.some(({ id, plan }) => id === proposalId && plan.members.length === 1)
  try {
    const { metadata } = await chain.runtimeAt(parent)
    const events = await chain.storage(metadata.build.buildStorage('System', 'Events').keys.enc(), hash)
    return events ? readExtrinsicResult(metadata, events, { index, signer, executes }) : UNKNOWN_RESULT
  } catch (error) {
    return ifPruned(UNKNOWN_RESULT)(error)
  }
}

const ifPruned =
  <Fallback>(fallback: Fallback) =>
  (error: unknown): Fallback => {
    if (Fault.from(error).code === 'block_pruned') return fallback
    throw error
  }
