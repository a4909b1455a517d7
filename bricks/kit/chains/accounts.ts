/**
 * Substrate accounts are hex on wires, so that one key is one value. These functions read the SS58 addresses that people and sources write.
 * The kit’s index does not export them, because BLAKE2 and base58 must stay out of the editor’s first load.
 */
import { Fault } from '../fault'
import { parseLossless } from '../json/json'
import { isJsonObject } from '../json/json-fields'
import { readValue } from '../types/read-value'
import { formatType, type WireType } from '../types/types'
import { refuseValue, type Value } from '../types/values'
import type { Hex } from './hex'
import { decodeSs58 } from './ss58'

/** The wire type of a Substrate account. */
export const ACCOUNT_TYPE = 'address(substrate)'

/** Words with the length and alphabet of an SS58 address of 32 bytes, whatever their checksum. */
const SS58_WORDS = /\b[1-9A-HJ-NP-Za-km-z]{46,50}\b/g

/** Returns the words of a text that look like SS58 addresses. */
const ss58WordsIn = (text: string): string[] => text.match(SS58_WORDS) ?? []

/** Replaces each valid SS58 address in a text with its account in hex. */
export const replaceSs58 = (text: string): string => text.replace(SS58_WORDS, (word) => decodeSs58(word) ?? word)

/** Parses an account that is written as 32 bytes of 0x-hex, or as an SS58 address under any prefix. Returns undefined for other text. */
export function parseAccount(text: string): Hex | undefined {
  const trimmed = text.trim()
  return /^0x[0-9a-f]{64}$/i.test(trimmed) ? `0x${trimmed.slice(2).toLowerCase()}` : decodeSs58(trimmed)
}

/** Returns an address in its wire form. Text that is no SS58 address is only lower-cased, and the caller validates it. */
export const addressToHex = (chain: 'evm' | 'substrate', text: string): string =>
  (chain === 'substrate' ? decodeSs58(text.trim()) : undefined) ?? text.toLowerCase()

/** Says why {@link parseAccount} refuses a text, as the predicate of a sentence. */
export function explainInvalidAccount(text: string): string {
  const trimmed = text.trim()
  if (/^0x[0-9a-f]{40}$/i.test(trimmed)) return 'is an EVM address of 20 bytes, not a Substrate account'
  return /^[0-9A-Za-z]{44,52}$/.test(trimmed) && !trimmed.startsWith('0x')
    ? 'is not a valid SS58 address: a character is wrong, missing or extra'
    : 'is neither an SS58 address nor 32 bytes of 0x-hex'
}

/** Parses an account. `where` locates the text in the message, such as `at $.owner`. @throws {Fault} `code`. */
export function readAccount(text: string, code: string, where?: string): Hex {
  const account = parseAccount(text)
  if (account !== undefined) return account
  throw new Fault(code, `“${text.slice(0, 70)}”${where === undefined ? '' : ` ${where}`} ${explainInvalidAccount(text)}.`, {
    remedy: 'Copy the whole address again, or check the source. An SS58 address may have any chain’s prefix.',
  })
}

/** Applies `map` to the text at every place of a value where its type has a Substrate account. */
export function mapAccounts(type: WireType, value: Value, map: (account: string) => string): Value {
  switch (type.kind) {
    case 'address':
      return type.chain === 'substrate' && typeof value === 'string' ? map(value) : value
    case 'optional':
      return mapAccounts(type.of, value, map)
    case 'list':
      return Array.isArray(value) ? value.map((item) => mapAccounts(type.of, item, map)) : value
    case 'record':
      if (!isJsonObject(value)) return value
      return Object.fromEntries(
        Object.entries(value).map(([name, field]) => {
          const of = Object.hasOwn(type.fields, name) ? type.fields[name] : undefined
          return [name, of ? mapAccounts(of, field, map) : field]
        }),
      )
    default:
      return value
  }
}

/** Whether a type is a Substrate account, or has one inside. */
const holdsAccounts = (type: WireType): boolean => formatType(type).includes(ACCOUNT_TYPE)

/**
 * Like {@link readValue}, but accepts SS58 addresses wherever the type has a Substrate account.
 * @throws {Fault} `bad_value`.
 */
export function readValueWithAccounts(type: WireType, text: string, nowMs: number): Value {
  if (!holdsAccounts(type) || ss58WordsIn(text).length === 0) return readValue(type, text, nowMs)
  if ((type.kind === 'optional' ? type.of : type).kind === 'address') return readAccount(text, 'bad_value')
  const json = jsonOf(text)
  const value = json === undefined ? undefined : mapAccounts(type, json, (account) => readAccount(account, 'bad_value'))
  // readValue reports what else is wrong with the text.
  return value !== undefined && refuseValue(type, value) === undefined ? value : readValue(type, text, nowMs)
}

function jsonOf(text: string): Value | undefined {
  try {
    return parseLossless(text.trim())
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}
