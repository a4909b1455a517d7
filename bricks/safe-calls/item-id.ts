import { type Hex, keccak256, stringToBytes } from 'viem'
import { canonicalDecimal, decimalLiteral, Fault, truncate, type Value } from '../kit'

const MAX_ID_LENGTH = 200

/**
 * Returns the canonical text of an id. Paid ids are stored on chain by its hash, so these rules can never change: 7, 7.0 and "7" are one
 * id, hex is in lower case, and any other text is taken as it is.
 * @throws {Fault} `item_id_invalid`.
 */
export function canonicalId(value: Value): string {
  const literal = decimalLiteral(value)
  if (literal === undefined) throw invalidId('is neither text nor a number', 'Choose a field that holds text or a whole number.')
  if (typeof value !== 'string') {
    const text = canonicalDecimal(literal)
    // Programs that hold a larger number in a float round it, so two ids could become one, or one could change between responses.
    if (/^-?\d+$/.test(text) && Number.isSafeInteger(Number(text))) return text
    throw invalidId(`${truncate(literal, 40)} is a fraction, or too large to be exact in JSON`, 'Have the source send its ids as text.')
  }
  if (value.trim() === '') throw invalidId('is empty', 'Have the source give every item an id, or choose another field.')
  if (value.length > MAX_ID_LENGTH || !value.isWellFormed() || value.includes('\0'))
    throw invalidId(`is longer than ${MAX_ID_LENGTH} characters, or is not valid text`, 'Choose another field as the id.')
  return /^0x[0-9a-f]+$/i.test(value) ? value.toLowerCase() : value
}

/** Returns the hash under which the module stores an id or a job name. */
export const hashName = (text: string): Hex => keccak256(stringToBytes(text))

const invalidId = (why: string, remedy: string): Fault => new Fault('item_id_invalid', `Its id ${why}.`, { remedy })
