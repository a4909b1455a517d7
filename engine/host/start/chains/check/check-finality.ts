import { Fault } from '../../../../../bricks/kit'
import type { BlockRef, Chain, FinalityPolicy, Receipt } from '../../../../interfaces'
import { waitForNextPoll } from '../send-setup-transaction'
import { checkFault, throwIfStopped } from './check-fault'

const PROGRESS_EVERY_MS = 30_000

interface FinalityOptions {
  timeoutMs: number
  signal: AbortSignal
  onProgress(line: string): void
}

interface Heights {
  head: BlockRef
  final: BlockRef
}

/** Describes a finality policy as the chain’s settings name it. */
export const describeFinality = ({ tag, confirmations }: FinalityPolicy): string =>
  `${tag} with ${confirmations} ${confirmations === 1 ? 'confirmation' : 'confirmations'}`

/** Waits until a mined transaction is final under the chain’s settings. It follows the transaction into another block after a reorg. */
export async function checkFinality(chain: Chain, mined: Receipt, { timeoutMs, signal, onProgress }: FinalityOptions): Promise<string> {
  const startMs = performance.now()
  let reportedAtMs = Number.NEGATIVE_INFINITY
  let first: Heights | undefined
  let block = mined.blockNumber

  /** Returns why the transaction is not final yet, or null if it is. */
  async function poll(): Promise<string | null> {
    const head = await chain.head()
    const now = { head, final: await chain.final(head) }
    first ??= now
    if (now.final.number < block) return describeWait(block, first, now)
    const receipt = await chain.receipt(mined.hash)
    if (!receipt) return `The node no longer has the receipt of ${mined.hash}.`
    block = receipt.blockNumber
    if (now.final.number < block) return describeWait(block, first, now)
    const isCanonical = (await chain.block(block))?.hash === receipt.blockHash
    return isCanonical ? null : `The node’s block ${block} does not have the hash that the receipt of ${mined.hash} names.`
  }

  for (; ; await waitForNextPoll(chain)) {
    throwIfStopped(signal)
    // A failed request does not end a long wait. Its error is the result only if it persists until the timeout.
    const obstacle = await poll().catch((error: unknown) => Fault.from(error).message)
    const policy = describeFinality(chain.settings.finality)
    if (obstacle === null) return `Block ${block}, which has the feed’s write, is final (${policy}).`
    const waitedMs = performance.now() - startMs
    if (waitedMs >= timeoutMs) throw checkFault(`The feed’s write was not final (${policy}) after ${timeoutMs / 1_000} s. ${obstacle}`)
    if (waitedMs - reportedAtMs < PROGRESS_EVERY_MS) continue
    reportedAtMs = waitedMs
    onProgress(`Waiting for finality, ${Math.round(waitedMs / 1_000)} of at most ${timeoutMs / 1_000} s. ${obstacle}`)
  }
}

function describeWait(block: bigint, first: Heights, now: Heights): string {
  const movement = (key: keyof Heights) =>
    first[key].number === now[key].number ? `has stayed at ${now[key].number}` : `went from ${first[key].number} to ${now[key].number}`
  if (first === now) return `The write is in block ${block}, and the final block is ${now.final.number}.`
  return `The write is in block ${block}. The final block ${movement('final')}, and the latest ${movement('head')}.`
}
