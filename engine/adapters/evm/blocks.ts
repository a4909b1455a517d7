import { type Hex, numberToHex, type PublicClient } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import type { BlockRef, Chain, ChainSettings } from '../../interfaces/chain'
import { toRef } from './block-ref'
import { createReviveCheck } from './revive'
import { readRpcError, toChainFault } from './rpc/rpc'

/** pallet-revive keeps its Ethereum blocks in the chain’s state, so a full node prunes them too, even block 0. */
const PRUNED_BLOCK = /state already discarded/i

/** Creates the `Chain` methods that read blocks. Nothing is cached, because a reorg can replace the block at any height. */
export function createBlockReader(
  settings: ChainSettings,
  rpc: PublicClient,
): Pick<Chain, 'genesis' | 'head' | 'final' | 'block' | 'finalAt'> {
  const { name, finality, blockTimeMs, local } = settings
  const isRevive = createReviveCheck(settings, rpc)

  async function read(at: Hex | 'latest' | 'safe' | 'finalized' | 'earliest'): Promise<BlockRef | null> {
    try {
      return toRef(await rpc.request({ method: 'eth_getBlockByNumber', params: [at, false] }))
    } catch (error) {
      // A node that has not reached this height may respond with an error instead of null.
      if (at.startsWith('0x') && /not found|unknown block|out ?of ?range|unfinalized data/i.test(readRpcError(error)?.message ?? ''))
        return null
      if (at.startsWith('0x') && PRUNED_BLOCK.test(readRpcError(error)?.message ?? '')) return null
      throw toChainFault(settings, error)
    }
  }

  async function readOrFault(at: Hex | 'latest' | 'safe' | 'finalized' | 'earliest'): Promise<BlockRef> {
    const block = await read(at)
    if (block) return block
    throw new Fault('block_missing', `${name} has no block ${at.startsWith('0x') ? BigInt(at) : at}.`, {
      remedy: 'Use an RPC URL of a node that keeps this history, or a finality tag that it knows.',
      retry: true,
    })
  }

  const block = (number: bigint) => read(numberToHex(number))
  const blockOrFault = (number: bigint) => readOrFault(numberToHex(number))
  const head = () => readOrFault('latest')

  /**
   * Whether a local chain’s block is old enough to count as final without confirmations, since a local chain may never mine another block.
   * On other chains the lack of new blocks proves nothing: the chain may have halted, or the node may be lagging.
   */
  const isFinalByAge = ({ timeMs }: BlockRef) => local && Date.now() - timeMs > finality.timeoutMs

  /**
   * Returns the newest final block. A block is final once the finality tag has reached it and it has `confirmations` blocks on top of it.
   * `knownHead` is the head block, if the caller already has it.
   */
  async function final(knownHead?: BlockRef): Promise<BlockRef> {
    const isLatest = finality.tag === 'latest'
    const tagged = isLatest && knownHead ? knownHead : await readOrFault(finality.tag)
    if (finality.confirmations === 0 && !isFinalByAge(tagged)) return tagged
    const newest = isLatest ? tagged : (knownHead ?? (await head()))
    if (isFinalByAge(newest)) return newest
    const confirmed = newest.number - BigInt(finality.confirmations)
    return confirmed >= tagged.number ? tagged : blockOrFault(confirmed > 0n ? confirmed : 0n)
  }

  /** Binary search for the newest final block whose time is at or before `timeMs`. */
  async function finalAt(timeMs: number): Promise<BlockRef> {
    const newest = await final()
    if (newest.timeMs <= timeMs) return newest
    let after = newest
    let atOrBefore = await stepBack(newest, timeMs)
    while (after.number - atOrBefore.number > 1n) {
      const middle = await blockOrFault((after.number + atOrBefore.number) / 2n)
      if (middle.timeMs <= timeMs) atOrBefore = middle
      else after = middle
    }
    return atOrBefore
  }

  /** Finds some block at or before `timeMs` by exponential search. The first distance is estimated from the chain’s block time. */
  async function stepBack(from: BlockRef, timeMs: number): Promise<BlockRef> {
    let distance = BigInt(Math.ceil((from.timeMs - timeMs) / Math.max(blockTimeMs, 1)))
    for (;;) {
      const number = from.number > distance ? from.number - distance : 0n
      const candidate = await blockOrFault(number)
      if (candidate.timeMs <= timeMs) return candidate
      if (number === 0n) throw beforeGenesis(name, timeMs)
      distance *= 2n
    }
  }

  /**
   * Returns the hash that identifies the chain. Chains that became EVM-compatible later have no block 0, so their earliest block is used.
   */
  async function genesis(): Promise<Hex | null> {
    const first = await block(0n)
    if (first) return first.hash
    // A pruning node’s earliest block keeps changing, so it identifies nothing.
    if (await isRevive()) return null
    return (await readOrFault('earliest')).hash
  }

  return { genesis, head, final, block, finalAt }
}

function beforeGenesis(name: string, timeMs: number): Fault {
  return new Fault('block_missing', `${name} had no block yet at ${new Date(timeMs).toISOString()}.`, {
    remedy: 'Choose a later time.',
  })
}
