import { bytesToHex, pad, stringToBytes } from 'viem'
import type { Hex } from '..'

/**
 * Encodes text as a fixed-size byte string, in UTF-8 and right-padded with zeros, as Solidity does. Returns undefined if it is too long.
 *
 * @example
 * encodeShortText('ETH', 4) // => '0x45544800'
 */
export function encodeShortText(text: string, size: number): Hex | undefined {
  const bytes = stringToBytes(text)
  return bytes.length > size ? undefined : bytesToHex(pad(bytes, { dir: 'right', size }))
}
