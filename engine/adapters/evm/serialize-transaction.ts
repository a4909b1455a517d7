import type { Address, Hex } from 'viem'

/** A transaction that is complete except for its signature. Without `to`, it creates a contract. */
export type UnsignedTransaction = { chainId: number; nonce: number; gas: bigint; to?: Address | undefined; value: bigint; data: Hex } & (
  | { type: 'legacy'; gasPrice: bigint }
  | { type: 'eip1559'; maxFeePerGas: bigint; maxPriorityFeePerGas: bigint }
)

const EMPTY_LIST = 'c0'

/**
 * Serializes a transaction as viem’s `serializeTransaction` does, but several times faster, because the calldata is never converted to
 * bytes. `signature` is r‖s‖v with v 27 or 28. Without it, the result is the message to sign.
 * @throws {RangeError} for a negative amount, or a malformed address or calldata.
 */
export function serializeTransaction(transaction: UnsignedTransaction, signature?: Hex): Hex {
  const { chainId, nonce, gas, to, value, data } = transaction
  if ((to !== undefined && !/^0x[0-9a-f]{40}$/i.test(to)) || !/^0x[0-9a-f]*$/i.test(data) || data.length % 2 !== 0)
    throw new RangeError(`The transaction to ${to} has a malformed address or malformed calldata.`)
  const call = integer(gas) + bytes(to?.slice(2).toLowerCase() ?? '') + integer(value) + bytes(data.slice(2).toLowerCase())
  const yParity = signature?.endsWith('1b') ? 0n : 1n
  const rs = signature && integer(BigInt(signature.slice(0, 66))) + integer(BigInt(`0x${signature.slice(66, 130)}`))
  if (transaction.type === 'legacy') {
    // EIP-155 puts the chain id into v.
    const end = rs ? integer(BigInt(chainId) * 2n + 35n + yParity) + rs : integer(chainId) + integer(0) + integer(0)
    return `0x${list(integer(nonce) + integer(transaction.gasPrice) + call + end)}`
  }
  const fees = integer(transaction.maxPriorityFeePerGas) + integer(transaction.maxFeePerGas)
  return `0x02${list(integer(chainId) + integer(nonce) + fees + call + EMPTY_LIST + (rs ? integer(yParity) + rs : ''))}`
}

// The functions below encode RLP. They take and return hex digits without the 0x prefix.

function toDigits(value: bigint | number): string {
  if (value < 0) throw new RangeError(`A transaction cannot contain the negative number ${value}.`)
  const digits = value > 0 ? value.toString(16) : ''
  return digits.length % 2 === 0 ? digits : `0${digits}`
}

function withLength(offset: number, digits: string): string {
  const size = digits.length / 2
  if (size <= 55) return toDigits(offset + size) + digits
  const length = toDigits(size)
  return toDigits(offset + 55 + length.length / 2) + length + digits
}

const bytes = (digits: string): string => (digits.length === 2 && digits < '80' ? digits : withLength(0x80, digits))
const integer = (value: bigint | number): string => bytes(toDigits(value))
const list = (items: string): string => withLength(0xc0, items)
