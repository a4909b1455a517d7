import { hexToBigInt, type PublicClient, parseGwei } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import type { BlockRef, ChainSettings } from '../../interfaces/chain'
import { profileOf } from '../../protocol/settle/profiles/table'
import { type RpcBlock, toRef } from './block-ref'
import type { FeeMarket } from './fees'
import { readRpcError } from './rpc/rpc'

/** The head block, together with the gas prices read at that block. */
export interface FeeMarketAtHead extends FeeMarket {
  head: BlockRef
}

/**
 * The cap on the tip on a local chain. Such a chain has no other bidders, so its node would keep suggesting any tip that was once overpaid.
 */
const MAX_LOCAL_TIP_WEI = parseGwei('1')

type MarketSettings = Pick<ChainSettings, 'name' | 'fees' | 'local'> & Partial<Pick<ChainSettings, 'id'>>

/**
 * Reads the head block’s base fee and the node’s suggested tip. The tip is raised to the chain’s minimum, because a node may suggest less
 * than it, or the sequencer behind it, accepts.
 * @throws {Fault} `fee_kind_unsupported`, `block_missing`. RPC errors are passed on unchanged.
 */
export async function readMarket(settings: MarketSettings, rpc: PublicClient): Promise<FeeMarketAtHead> {
  const market = await readSuggestedMarket(settings, rpc)
  const minTipWei = settings.fees.minTipWei ?? profileOf(settings.id)?.minTipWei.value ?? 0n
  return market.tipWei < minTipWei ? { ...market, tipWei: minTipWei } : market
}

async function readSuggestedMarket({ name, fees, local }: MarketSettings, rpc: PublicClient): Promise<FeeMarketAtHead> {
  const isLegacy = fees.kind === 'legacy'
  const [block, suggested] = await Promise.all([
    rpc.request({ method: 'eth_getBlockByNumber', params: ['latest', false] }),
    isLegacy ? null : suggestedTip(rpc),
  ])
  const head = toRef(block)
  if (!head) throw new Fault('block_missing', `${name} has no block latest.`, { remedy: 'Use the RPC URL of another node.', retry: true })
  const base = (block as RpcBlock).baseFeePerGas
  if (!base && !isLegacy)
    throw new Fault('fee_kind_unsupported', `${name} has no base fee.`, { remedy: 'Set the chain’s fee kind to legacy.' })
  const baseFeeWei = base ? hexToBigInt(base) : 0n
  if (suggested !== null) return { head, baseFeeWei, tipWei: local && suggested > MAX_LOCAL_TIP_WEI ? MAX_LOCAL_TIP_WEI : suggested }
  // Without a suggested tip, the tip is the amount by which `eth_gasPrice` exceeds the base fee.
  const priceWei = hexToBigInt(await rpc.request({ method: 'eth_gasPrice' }))
  return { head, baseFeeWei, tipWei: priceWei > baseFeeWei ? priceWei - baseFeeWei : 0n }
}

/** Returns the node’s suggested priority fee, or null if the node rejects `eth_maxPriorityFeePerGas`. */
async function suggestedTip(rpc: PublicClient): Promise<bigint | null> {
  try {
    return hexToBigInt(await rpc.request({ method: 'eth_maxPriorityFeePerGas' }))
  } catch (error) {
    if (readRpcError(error)) return null
    throw error
  }
}
