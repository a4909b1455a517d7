import { type Hex, hexToBigInt, type RpcTransactionReceipt } from 'viem'
import type { Receipt } from '../../interfaces/chain'

/** The fields that an OP Stack chain adds to a receipt. */
interface OpStackFields {
  l1Fee?: Hex | null
  operatorFeeScalar?: Hex | null
  operatorFeeConstant?: Hex | null
  /** Present from the Jovian upgrade on. */
  daFootprintGasScalar?: Hex | null
}

const amountOf = (hex: Hex | null | undefined): bigint => (hex ? hexToBigInt(hex) : 0n)

/** Returns the operator fee. A receipt has only its parameters, and Jovian multiplies the scalar by 100 where Isthmus divides it by 10^6. */
function operatorFeeWei({ operatorFeeScalar, operatorFeeConstant, daFootprintGasScalar }: OpStackFields, gasUsed: bigint): bigint {
  const scaled = gasUsed * amountOf(operatorFeeScalar)
  return (daFootprintGasScalar ? scaled * 100n : scaled / 1_000_000n) + amountOf(operatorFeeConstant)
}

/** Converts a node’s receipt. On a chain that charges for unused gas, the node’s `gasUsed` is already the gas that was charged. */
export function toReceipt(receipt: RpcTransactionReceipt & OpStackFields): Receipt {
  const gasUsed = hexToBigInt(receipt.gasUsed)
  // The fees besides gas are folded into the gas price, so that gas used times price is the total paid.
  const surchargeWei = amountOf(receipt.l1Fee) + operatorFeeWei(receipt, gasUsed)
  return {
    hash: receipt.transactionHash,
    blockNumber: hexToBigInt(receipt.blockNumber),
    blockHash: receipt.blockHash,
    status: receipt.status === '0x1' ? 'success' : 'reverted',
    gasUsed,
    effectiveGasPriceWei: hexToBigInt(receipt.effectiveGasPrice) + (gasUsed > 0n ? surchargeWei / gasUsed : 0n),
    logs: receipt.logs.map(({ address, topics, data }) => ({ address, topics: [...topics], data })),
  }
}
