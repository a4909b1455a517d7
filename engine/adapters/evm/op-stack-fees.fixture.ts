import { decodeFunctionData, type Hex, hexToBytes, numberToHex, parseAbi } from 'viem'

/** The fees that a simulated OP Stack chain charges besides gas. The formulas follow the OP Stack specification. */
export interface OpStackFees {
  /** The L1 price of one byte. */
  l1ByteWei: bigint
  operator?: { upgrade: 'isthmus' | 'jovian'; scalar: bigint; constant: bigint }
}

export const GAS_PRICE_ORACLE = '0x420000000000000000000000000000000000000f'
const oracleAbi = parseAbi([
  'function getL1FeeUpperBound(uint256) view returns (uint256)',
  'function getOperatorFee(uint256) view returns (uint256)',
])

/** Approximates the size after FastLZ: a greedy LZ77 in which a match takes 2 or 3 bytes, and every 32 literals take one more. */
function compressedSize(raw: Hex): number {
  const bytes = hexToBytes(raw)
  const lastSeen = new Map<string, number>()
  let [size, literals] = [0, 0]
  for (let at = 0; at < bytes.length; ) {
    const key = bytes.subarray(at, at + 3).join()
    const earlier = lastSeen.get(key)
    lastSeen.set(key, at)
    let length = 0
    while (earlier !== undefined && length < 264 && at + length < bytes.length && bytes[earlier + length] === bytes[at + length]) length++
    if (length === 0) size += literals++ % 32 === 0 ? 2 : 1
    else [size, literals] = [size + (length < 9 ? 2 : 3), 0]
    at += Math.max(length, 1)
  }
  return size
}

/** Fjord’s estimate of the L1 fee, from a compressed size. */
const fjordFeeWei = ({ l1ByteWei }: OpStackFees, size: number): bigint =>
  (BigInt(Math.max(100e6, 836_500 * size - 42_585_600)) * l1ByteWei) / 1_000_000n

export const l1FeeWei = (fees: OpStackFees, raw: Hex): bigint => fjordFeeWei(fees, compressedSize(raw))

export function operatorFeeWei({ operator }: OpStackFees, gas: bigint): bigint {
  if (!operator) return 0n
  return (operator.upgrade === 'jovian' ? gas * operator.scalar * 100n : (gas * operator.scalar) / 1_000_000n) + operator.constant
}

/** The fields that the chain adds to a transaction’s receipt. */
export const receiptFields = (fees: OpStackFees, raw: Hex) => ({
  l1Fee: numberToHex(l1FeeWei(fees, raw)),
  ...(fees.operator && { operatorFeeScalar: numberToHex(fees.operator.scalar), operatorFeeConstant: numberToHex(fees.operator.constant) }),
  ...(fees.operator?.upgrade !== 'isthmus' && { daFootprintGasScalar: numberToHex(400) }),
})

/** Answers an `eth_call` to the gas price oracle. */
export function callOracle(fees: OpStackFees, data: Hex): Hex {
  const { functionName, args } = decodeFunctionData({ abi: oracleAbi, data })
  const signedSize = Number(args[0]) + 68
  const wei =
    functionName === 'getOperatorFee' ? operatorFeeWei(fees, args[0]) : fjordFeeWei(fees, signedSize + Math.floor(signedSize / 255) + 16)
  return numberToHex(wei, { size: 32 })
}
