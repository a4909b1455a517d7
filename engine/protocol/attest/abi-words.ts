// ABI encoding of single values, as hex digits without a prefix. Each function throws a `RangeError` if the value does not fit its type.

import type { Address, Hex } from 'viem'

const WORD_DIGITS = 64

function digitsOf(value: Hex, type: string, isValidSize: boolean): string {
  if (!isValidSize || !/^0x[0-9a-f]*$/i.test(value)) throw new RangeError(`${value} is not a valid ${type}.`)
  return value.slice(2)
}

/** Encodes an unsigned integer of `bits` bits. */
export function encodeUint(value: bigint | number, bits: number): string {
  const integer = BigInt(value)
  if (BigInt.asUintN(bits, integer) !== integer) throw new RangeError(`${value} is not a valid uint${bits}.`)
  return integer.toString(16).padStart(WORD_DIGITS, '0')
}

/** Encodes a `bytes32`. */
export const encodeBytes32 = (value: Hex): string => digitsOf(value, 'bytes32', value.length === 66)

/** Encodes an `address`. Its checksum is not verified. */
export const encodeAddress = (value: Address): string =>
  digitsOf(value, 'address', value.length === 42)
    .toLowerCase()
    .padStart(WORD_DIGITS, '0')

/** Encodes the length and the padded content of a `bytes`. */
export function encodeBytes(value: Hex): string {
  const digits = digitsOf(value, 'byte string', value.length % 2 === 0)
  return encodeUint(digits.length / 2, 32) + digits.padEnd(Math.ceil(digits.length / WORD_DIGITS) * WORD_DIGITS, '0')
}
