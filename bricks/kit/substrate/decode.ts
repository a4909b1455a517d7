import { bytesToHex } from '@noble/hashes/utils.js'
import { Fault } from '../fault'
import { type Json, readNumber } from '../json/json'
import { decodeUtf8 } from '../standards/encoding/utf'
import { type ScaleType, typeAt } from './excerpt-schema'

/** The maximum nesting of a SCALE value. */
export const MAX_NESTING = 100
/** The maximum number of items in a SCALE value. A list of empty items takes no bytes, so the input’s size is no bound. */
export const MAX_ITEMS = 200_000

/**
 * Decodes SCALE to JSON. Integers are exact, bytes and accounts are hex, tuples are arrays, an absent option is null, and an enum is
 * `{ type, value }`. Its methods throw the Fault `value_undecodable`, in which `subject` names what is decoded.
 */
export class ScaleReader {
  /** The integers read so far, with their byte ranges. */
  readonly integers: { typeId: number; value: bigint; start: number; end: number }[] = []
  private offset = 0
  private items = 0

  constructor(
    private readonly types: readonly ScaleType[],
    private readonly bytes: Uint8Array,
    private readonly subject: string,
  ) {}

  /** Reads the next value. */
  read(id: number, depth = 0): Json {
    if (depth > MAX_NESTING) this.fail(`it is nested more than ${MAX_NESTING} levels deep`)
    if (++this.items > MAX_ITEMS) this.fail('it has too many items')
    const type = typeAt(this.types, id)
    const next = (child: number) => this.read(child, depth + 1)
    switch (type.is) {
      case 'void':
        return null
      case 'bool':
        return this.flag()
      case 'text':
        return this.text()
      case 'account':
        return this.hex(32)
      case 'account20':
        return this.hex(20)
      case 'bytes':
        return this.hex(type.size ?? this.length())
      case 'uint':
      case 'int':
      case 'compact': {
        const start = this.offset
        const unsigned = type.is === 'compact' ? this.compact(type.bits) : this.unsigned(type.bits / 8)
        const value = type.is === 'int' ? BigInt.asIntN(type.bits, unsigned) : unsigned
        this.integers.push({ typeId: id, value, start, end: this.offset })
        return readNumber(value.toString())
      }
      case 'option':
        return this.flag() ? next(type.of) : null
      case 'list': {
        const length = type.size ?? this.length()
        if (length > MAX_ITEMS) this.fail('it has too many items')
        return Array.from({ length }, () => next(type.of))
      }
      case 'tuple':
        return type.items.map(next)
      case 'struct':
        return Object.fromEntries(type.fields.map(([name, child]) => [name, next(child)]))
      case 'enum': {
        const found = Number(this.unsigned(1))
        const [name, , data] = type.variants.find(([, index]) => index === found) ?? this.fail(`an enum has no variant ${found}`)
        return data === null ? { type: name } : { type: name, value: next(data) }
      }
    }
  }

  /** Refuses bytes that were not read, because they mean that the types are not those of the value. */
  finish(): void {
    const left = this.bytes.length - this.offset
    if (left > 0) this.fail(left === 1 ? '1 byte is left over' : `${left} bytes are left over`)
  }

  private take(count: number): Uint8Array {
    if (count > this.bytes.length - this.offset) this.fail('it ends too early')
    this.offset += count
    return this.bytes.subarray(this.offset - count, this.offset)
  }

  private hex(count: number): string {
    return `0x${bytesToHex(this.take(count))}`
  }

  private unsigned(count: number): bigint {
    return this.take(count).reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  }

  private flag(): boolean {
    const byte = this.unsigned(1)
    return byte > 1n ? this.fail(`${byte} is neither true nor false`) : byte === 1n
  }

  private length(): number {
    return Number(this.compact(32))
  }

  private compact(bits: number): bigint {
    const first = this.unsigned(1)
    const mode = Number(first & 3n)
    const extraBytes = [0, 1, 3][mode] ?? Number(first >> 2n) + 4
    const rest = this.unsigned(extraBytes)
    const value = mode === 3 ? rest : ((rest << 8n) | first) >> 2n
    const min = [0n, 1n << 6n, 1n << 14n][mode] ?? 1n << BigInt(Math.max(30, 8 * (extraBytes - 1)))
    return value < min || value >> BigInt(bits) > 0n ? this.fail('a compact integer is out of range') : value
  }

  private text(): string {
    const bytes = this.take(this.length())
    try {
      return decodeUtf8(bytes, { fatal: true, keepBom: true })
    } catch {
      return this.fail('a text is not UTF-8')
    }
  }

  private fail(reason: string): never {
    throw new Fault('value_undecodable', `The value of ${this.subject} does not match its type: ${reason}.`, {
      remedy: 'Try another node of this chain. If the runtime was just upgraded, the value may not be migrated yet.',
    })
  }
}
