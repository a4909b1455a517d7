import { decimalLiteral, type Json } from '../json/json'
import { isJsonObject } from '../json/json-fields'
import { readDecimal, writeDecimal } from '../numbers/decimal'
import type { WireType } from '../types/types'
import type { Value } from '../types/values'
import { memberOf } from './encode'
import { membersOf, type ScaleType, typeAt } from './excerpt-schema'

/** The decimals and unit of integers, by path: a field’s name, followed by `.member` for an integer inside a record. */
export type Scaling = Readonly<Record<string, { decimals: number; unit: string }>>

/** An integer that can be scaled. `fixed` names its wrapper, such as Perbill or U256. */
export interface IntegerPart {
  path: string
  bits: number
  fixed?: string
}

/** A type with more parts than this is `json`. The limit also ends the expansion of a recursive type. */
const MAX_PARTS = 120

/** Maps a SCALE type to its wire type, and lists the integers in it. An argument’s decimals have no fixed scale, and a MultiAddress is an account. */
export function wireFormOf(
  types: readonly ScaleType[],
  root: number,
  name: string,
  { scaling, isArgument }: { scaling: Scaling; isArgument: boolean },
): { wire: WireType; integers: IntegerPart[] } {
  const integers: IntegerPart[] = []
  let parts = 0
  const expand = (id: number, path: string): WireType => {
    if (++parts > MAX_PARTS) return { kind: 'json' }
    const type = typeAt(types, id)
    switch (type.is) {
      case 'void':
        return { kind: 'json' }
      case 'bool':
      case 'text':
        return { kind: type.is }
      case 'account':
        return { kind: 'address', chain: 'substrate' }
      case 'account20':
        return { kind: 'address', chain: 'evm' }
      case 'bytes':
        return type.size === undefined ? { kind: 'bytes' } : { kind: 'bytes', size: type.size }
      case 'uint':
      case 'int':
      case 'compact': {
        integers.push({ path, bits: type.bits, ...(type.fixed === undefined ? {} : { fixed: type.fixed }) })
        const { unit = '', decimals = 0 } = memberOf(scaling, path) ?? {}
        return unit === '' ? { kind: 'decimal' } : { kind: 'decimal', unit, ...(isArgument ? {} : { scale: decimals }) }
      }
      case 'option':
        return optionalOf(expand(type.of, path))
      case 'list':
        return { kind: 'list', of: expand(type.of, path) }
      case 'enum':
        if (type.isAddress && isArgument) return { kind: 'address', chain: 'substrate' }
        return { kind: type.variants.every(([, , data]) => data === null) ? 'text' : 'json' }
      default: {
        const fields = (membersOf(type) ?? []).map(([member, child]) => [member, expand(child, `${path}.${member}`)])
        return { kind: 'record', fields: Object.fromEntries(fields) }
      }
    }
  }
  const wire = expand(root, name)
  return parts > MAX_PARTS ? { wire: { kind: 'json' }, integers: [] } : { wire, integers }
}

/** Makes a wire type optional, unless it already is. */
export const optionalOf = (type: WireType): WireType => (type.kind === 'optional' ? type : { kind: 'optional', of: type })

/** Returns a member of a decoded struct or tuple, or null if the value is absent. */
export function memberAt(value: Json, member: string): Json {
  if (Array.isArray(value)) return value[Number(member.slice('value'.length))] ?? null
  return isJsonObject(value) ? (memberOf(value, member) ?? null) : null
}

/** Converts decoded JSON to a value of the wire type that {@link wireFormOf} returned for it. */
export function toWireValue(type: WireType, value: Json, path: string, scaling: Scaling): Value {
  if (value === null) return null
  switch (type.kind) {
    case 'optional':
      return toWireValue(type.of, value, path, scaling)
    case 'decimal':
      return writeDecimal({
        coefficient: readDecimal(String(decimalLiteral(value))).coefficient,
        scale: memberOf(scaling, path)?.decimals ?? 0,
      })
    case 'text':
      return isJsonObject(value) ? memberAt(value, 'type') : value
    case 'list':
      return Array.isArray(value) ? value.map((item) => toWireValue(type.of, item, path, scaling)) : value
    case 'record':
      return Object.fromEntries(
        Object.entries(type.fields).map(([name, of]) => [name, toWireValue(of, memberAt(value, name), `${path}.${name}`, scaling)]),
      )
    default:
      return value
  }
}
