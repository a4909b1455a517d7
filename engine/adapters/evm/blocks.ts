import { type Hex, numberToHex, type PublicClient } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import type { BlockRef, Chain, ChainSettings } from '../../world/chain'
import { toRef } from './block-ref'
import { readRefusal, toChainFault } from './rpc'

/** Reads of a chain’s blocks. Every one asks the node again: a height can get another block. */
export function createBlockReader(
  settings: ChainSettings,
  rpc: PublicClient,
): Pick<Chain, 'genesis' | 'head' | 'final' | 'block' | 'finalAt'> {
  const { name, finality, blockTimeMs, local } = settings

  async function read(at: Hex | 'latest' | 'safe' | 'finalized' | 'earliest'): Promise<BlockRef | null> {
    try {
      return toRef(await rpc.request({ method: 'eth_getBlockByNumber', params: [at, false] }))
    } catch (error) {
      // A node that has not got so far may refuse instead of answering null.
      if (at.startsWith('0x') && /not found|unknown block|out ?of ?range|unfinalized data/i.test(readRefusal(error)?.message ?? ''))
        return null
      throw toChainFault(settings, error)
    }
  }

  async function need(at: Hex | 'latest' | 'safe' | 'finalized' | 'earliest'): Promise<BlockRef> {
    const block = await read(at)
    if (block) return block
    throw new Fault('block_missing', `${name} has no block ${at.startsWith('0x') ? BigInt(at) : at}.`, {
      remedy: 'Use an RPC URL of a node that keeps this history, or a finality tag that it knows.',
      retry: true,
    })
  }

  const block = (number: bigint) => read(numberToHex(number))
  const blockOrFault = (number: bigint) => need(numberToHex(number))
  const head = () => need('latest')

  /** A chain for trials may make no block to confirm its newest. Anywhere else silence proves nothing: a chain halts, a node falls behind. */
  const isLast = ({ timeMs }: BlockRef) => local && Date.now() - timeMs > finality.timeoutMs

  /** A block is final once the tag has reached it and `confirmations` blocks stand on top of it. */
  async function final(known?: BlockRef): Promise<BlockRef> {
    const isLatest = finality.tag === 'latest'
    const tagged = isLatest && known ? known : await need(finality.tag)
    if (finality.confirmations === 0 && !isLast(tagged)) return tagged
    const newest = isLatest ? tagged : (known ?? (await head()))
    if (isLast(newest)) return newest
    const confirmed = newest.number - BigInt(finality.confirmations)
    return confirmed >= tagged.number ? tagged : blockOrFault(confirmed > 0n ? confirmed : 0n)
  }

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

  /** A block at or before the time, found by doubling a first guess from the block time. */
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

  /** Chains that took up Ethereum’s rules later have no block 0; their first one is as good a name. */
  const genesis = async () => ((await block(0n)) ?? (await need('earliest'))).hash

  return { genesis, head, final, block, finalAt }
}

function beforeGenesis(name: string, timeMs: number): Fault {
  return new Fault('block_missing', `${name} had no block yet at ${new Date(timeMs).toISOString()}.`, {
    remedy: 'Choose a later time.',
  })
}
