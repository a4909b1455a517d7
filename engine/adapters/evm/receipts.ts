import { type Hex, hexToBigInt, type RpcTransactionReceipt } from 'viem'
import type { Receipt } from '../../interfaces/chain'

/** Converts a node’s receipt. */
export function toReceipt(receipt: RpcTransactionReceipt & { l1Fee?: Hex | null }): Receipt {
  const gasUsed = hexToBigInt(receipt.gasUsed)
  // OP Stack chains charge an L1 data fee on top of gas. It is folded into the gas price, so that gas used times price is the total paid.
  const dataWei = receipt.l1Fee ? hexToBigInt(receipt.l1Fee) : 0n
  return {
    hash: receipt.transactionHash,
    blockNumber: hexToBigInt(receipt.blockNumber),
    blockHash: receipt.blockHash,
    status: receipt.status === '0x1' ? 'success' : 'reverted',
    gasUsed,
    effectiveGasPriceWei: hexToBigInt(receipt.effectiveGasPrice) + (gasUsed > 0n ? dataWei / gasUsed : 0n),
    logs: receipt.logs.map(({ address, topics, data }) => ({ address, topics: [...topics], data })),
  }
}
