import { Fault, type Value, writeDecimal } from '..'
import { LOG_FIELDS, type NamedAbiParameter } from './signature'

/** How integers are scaled to decimals: by `decimals`, unless `decimalsOf` has an entry for the value’s name. */
export interface Decimals {
  decimals: number
  decimalsOf: Readonly<Record<string, number>>
  /** Selects the integers that `decimals` applies to. If absent, it applies to all of them. */
  isAmount?(field: NamedAbiParameter): boolean
}

/** Returns the decimals configured for `name`. Only own properties count, so a name such as `valueOf` does not hit the prototype. */
export const decimalsFor = (name: string, { decimalsOf }: Pick<Decimals, 'decimalsOf'>): number | undefined =>
  Object.hasOwn(decimalsOf, name) ? decimalsOf[name] : undefined

/** Returns the number of decimals with which an integer field is read. */
export const scaleOfField = (field: NamedAbiParameter, scales: Decimals): number =>
  decimalsFor(field.name, scales) ?? (scales.isAmount?.(field) === false ? 0 : scales.decimals)

/** Returns the range of an ABI integer type, from `from` inclusive to `below` exclusive. Returns undefined for other types. */
export function rangeOf(type: string): { from: bigint; below: bigint } | undefined {
  const integer = /^(u?)int(\d*)$/.exec(type)
  if (!integer) return undefined
  const bits = BigInt(integer[2] || 256)
  return integer[1] === 'u' ? { from: 0n, below: 1n << bits } : { from: -(1n << (bits - 1n)), below: 1n << (bits - 1n) }
}

/** Returns the item type of an ABI array, or undefined if `named` is not an array. */
export const arrayItemOf = (named: NamedAbiParameter): NamedAbiParameter | undefined => {
  const item = /^(.*)\[\d*\]$/.exec(named.type)?.[1]
  return item === undefined ? undefined : { ...named, type: item }
}

/** Whether an event parameter is logged only as its hash, as indexed strings, bytes, arrays and tuples are. */
export const isHashed = ({ type, indexed }: NamedAbiParameter): boolean => indexed === true && /\]$|^(?:string|bytes|tuple)$/.test(type)

/** Returns the wire type of an ABI parameter. */
export function wireOf(named: NamedAbiParameter): string {
  if (isHashed(named)) return 'bytes(32)'
  const item = arrayItemOf(named)
  if (item) return `list<${wireOf(item)}>`
  const { type } = named
  if (type === 'tuple') return recordOf(named.components ?? [])
  if (/^u?int/.test(type)) return 'decimal'
  if (type === 'bool') return 'bool'
  if (type === 'string') return 'text'
  if (type === 'address') return 'address(evm)'
  return type === 'bytes' ? 'bytes' : `bytes(${type.slice('bytes'.length)})`
}

/** Returns the record wire type with one field for each ABI parameter. */
export const recordOf = (all: readonly NamedAbiParameter[]): string =>
  `record{${all.map((named) => `${named.name}:${wireOf(named)}`).join(',')}}`

/** Returns the record wire type of an event: its parameters and the {@link LOG_FIELDS}. */
export const logRecordOf = (inputs: readonly NamedAbiParameter[]): string =>
  `record{${[...inputs.map((named) => `${named.name}:${wireOf(named)}`), ...LOG_FIELDS.map((name) => `${name}:${name === 'transaction' ? 'bytes(32)' : 'decimal'}`)].join(',')}}`

/** Converts a decoded ABI value to a wire value. @throws {Fault} `abi_mismatch`. */
export function fromAbi(named: NamedAbiParameter, decoded: unknown, scales: Decimals): Value {
  if (isHashed(named)) return lowerHex(named, decoded)
  const item = arrayItemOf(named)
  if (item) {
    if (!Array.isArray(decoded)) throw abiMismatch(named)
    return decoded.map((each: unknown) => fromAbi(item, each, scales))
  }
  const { type } = named
  if (type === 'tuple') return fieldsOf(named.components ?? [], decoded, scales)
  if (typeof decoded === 'bigint' || typeof decoded === 'number') {
    const coefficient = BigInt(decoded)
    const range = rangeOf(type)
    // A 32-byte word can hold a value outside the declared type’s range. That means the signature does not match the contract.
    if (!range || coefficient < range.from || coefficient >= range.below) throw abiMismatch(named)
    return writeDecimal({ coefficient, scale: scaleOfField(named, scales) })
  }
  if (typeof decoded === 'boolean') return decoded
  return type === 'string' && typeof decoded === 'string' ? decoded.toWellFormed() : lowerHex(named, decoded)
}

/** Converts several decoded ABI values to a record. @throws {Fault} `abi_mismatch`. */
export function fieldsOf(all: readonly NamedAbiParameter[], decoded: unknown, scales: Decimals): Record<string, Value> {
  const values = new Map(Object.entries(typeof decoded === 'object' && decoded !== null ? decoded : {}))
  return Object.fromEntries(all.map((named) => [named.name, fromAbi(named, values.get(named.name), scales)]))
}

function lowerHex(named: NamedAbiParameter, decoded: unknown): string {
  if (typeof decoded !== 'string' || !decoded.startsWith('0x')) throw abiMismatch(named)
  return decoded.toLowerCase()
}

/** Builds the Fault for data that does not match the signature. */
export const abiMismatch = (what: { name: string }, cause?: unknown): Fault =>
  new Fault('abi_mismatch', `What “${what.name}” gave does not fit its signature.`, {
    remedy: 'Check the types in the signature against the contract’s source.',
    cause,
  })
