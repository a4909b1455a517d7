import { blake2b } from '@noble/hashes/blake2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Hex } from '../chains/hex'
import { decimalLiteral, type Json } from '../json/json'
import { readDecimal } from '../numbers/decimal'
import { isBigInteger } from './big-integers'
import { ScaleReader } from './decode'
import { type ScaleType, typeAt } from './excerpt-schema'
import { memberAt } from './wire-form'

/** The names and types of a call’s arguments, as in its metadata `Excerpt`. */
export interface CallTypes {
  types: readonly ScaleType[]
  fields: readonly (readonly [string, number])[]
}

/** What a call’s arguments decode to. */
export interface CallValues {
  /** The hash of every field name, variant name and value. Signed reports contain it, so its definition must never change. */
  meaning: Hex
  /** The names of the enum variants that occur, and of the boolean fields that are true. */
  choices: ReadonlySet<string>
  /** The decoded arguments, by name. */
  values: Record<string, Json>
}

/** Hashes the text form of a call’s arguments, such as `{dest:Id(0x…),value:5}`. */
export const hashMeaning = (text: string): Hex => `0x${bytesToHex(blake2b(utf8ToBytes(text), { dkLen: 32 }))}`

/**
 * Decodes a call’s arguments. Variants that the bytes do not use have no effect on the result, so a runtime upgrade that adds an XCM
 * version keeps the `meaning` hash. One that swaps two fields, or turns a Perbill into a Permill, changes it.
 * @throws {Fault} `value_undecodable` unless the bytes are exactly one value of each type.
 */
export function readCallValues({ types, fields }: CallTypes, bytes: Uint8Array): CallValues {
  const reader = new ScaleReader(types, bytes, 'the call')
  const values = Object.fromEntries(fields.map(([name, id]) => [name, reader.read(id)]))
  reader.finish()
  const choices = new Set<string>()

  function formatFields(members: CallTypes['fields'], record: Json): string {
    for (const [name] of members) if (memberAt(record, name) === true) choices.add(name)
    return `{${members.map(([name, id]) => `${name}:${formatTypedValue(id, memberAt(record, name))}`)}}`
  }

  function formatTypedValue(id: number, value: Json): string {
    const type = typeAt(types, id)
    const items = Array.isArray(value) ? value : []
    switch (type.is) {
      case 'uint':
      case 'int':
      case 'compact':
        return isBigInteger(type) ? formatWords(value, type.bits) : `${decimalLiteral(value)}${type.fixed ?? ''}`
      case 'text':
        return JSON.stringify(value)
      case 'option':
        return value === null ? 'None()' : `Some(${formatTypedValue(type.of, value)})`
      case 'list':
        return `[${items.map((item) => formatTypedValue(type.of, item))}]`
      case 'tuple':
        return `[${type.items.map((item, index) => formatTypedValue(item, items[index] ?? null))}]`
      case 'struct':
        return formatFields(type.fields, value)
      case 'enum': {
        const name = String(memberAt(value, 'type'))
        const data = type.variants.find(([variant]) => variant === name)?.[2] ?? null
        choices.add(name)
        return `${name}(${data === null ? '' : formatTypedValue(data, memberAt(value, 'value'))})`
      }
      default:
        return String(value)
    }
  }

  return { meaning: hashMeaning(formatFields(fields, values)), choices, values }
}

/** Formats a big integer as its 64-bit words, because signers compute the `meaning` from the runtime’s types. */
function formatWords(value: Json, bits: number): string {
  const integer = readDecimal(String(decimalLiteral(value))).coefficient
  return `[${Array.from({ length: bits / 64 }, (_, at) => BigInt.asUintN(64, integer >> BigInt(64 * at)))}]`
}
