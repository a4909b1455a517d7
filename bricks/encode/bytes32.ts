import { Fault, type Value } from '../kit'
import { utf8Bytes } from '../kit/codec/text-forms'

/** Encodes short text as Solidity’s `bytes32("ETH")` does: UTF-8, padded with NULs on the right. @throws {Fault} `bad_input`, `overflow`. */
export function encodeBytes32(text: Value | undefined): string {
  if (typeof text !== 'string') throw new Fault('bad_input', 'The value is not text.', { remedy: 'Wire text to “value”.' })
  const hex = utf8Bytes(text)
  const size = hex.length / 2 - 1
  if (size <= 32) return hex.padEnd(2 + 2 * 32, '0')
  throw new Fault('overflow', `The text has ${size} bytes in UTF-8, and a bytes32 holds 32.`, {
    remedy: 'Shorten the text, or use its hash. For text that is already hex, use Decode with the format hex.',
  })
}
