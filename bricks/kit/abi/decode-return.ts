import { decodeAbiParameters, encodeAbiParameters, hexToBigInt, size, slice } from 'viem'
import { Fault, type Hex } from '..'
import type { NamedAbiParameter, ReadFunction } from './signature'
import { abiMismatch } from './values'

type Returns = Pick<ReadFunction, 'name' | 'outputs'>

const WORD_BYTES = 32

/**
 * Decodes a call’s return data into one value per result. ABI decoders ignore trailing data, so a signature that omits results would read
 * the wrong word without an error. This function refuses data that is longer than the signature describes.
 * @throws {Fault} `abi_mismatch`.
 *
 * @example
 * decodeReturn(readFunction('decimals() returns (uint8)'), pad('0x06')) // => [6]
 */
export function decodeReturn(fn: Returns, data: Hex): readonly unknown[] {
  const { values, usedBytes } = decode(fn, data)
  if (size(data) > usedBytes) throw tooLong(fn, data, usedBytes / WORD_BYTES)
  return values
}

function decode(fn: Returns, data: Hex): { values: readonly unknown[]; usedBytes: number } {
  try {
    const layout = fn.outputs.map(toLossless)
    return {
      values: decodeAbiParameters(fn.outputs, data),
      usedBytes: size(encodeAbiParameters(layout, decodeAbiParameters(layout, data))),
    }
  } catch (cause) {
    throw abiMismatch(fn, cause)
  }
}

/** Returns a type with the same layout whose values encode to their original size, which a string with invalid UTF-8 does not. */
const toLossless = ({ name, type, components }: NamedAbiParameter): NamedAbiParameter => ({
  name,
  type: type.replace(/^string/, 'bytes').replace(/^u?int\d*/, 'uint256'),
  ...(components ? { components: components.map(toLossless) } : {}),
})

function tooLong({ name }: Returns, data: Hex, expectedWords: number): Fault {
  const words = Math.ceil(size(data) / WORD_BYTES)
  const message = `${name}() returned ${words} words of 32 bytes, but its signature describes only ${expectedWords}.`
  const dynamicType = guessDynamicType(data, words)
  return new Fault('abi_mismatch', message, {
    remedy: dynamicType
      ? `The data has the layout of ${dynamicType}. Copy the return types from the contract’s ABI.`
      : `List every result in returns (…), as in the contract’s ABI. If a proxy only pads the data, end the list with uint256[${words - expectedWords}] padding.`,
  })
}

/** Recognizes a single dynamic value by its offset and length words. */
function guessDynamicType(data: Hex, words: number): string | undefined {
  const wordAt = (index: number) => hexToBigInt(slice(data, index * WORD_BYTES, (index + 1) * WORD_BYTES))
  if (words < 2 || wordAt(0) !== BigInt(WORD_BYTES)) return undefined
  const length = Number(wordAt(1))
  if (length === words - 2) return 'a list, such as uint256[]'
  return Math.ceil(length / WORD_BYTES) === words - 2 ? 'a string or bytes' : undefined
}
