import type { V14Lookup } from '@polkadot-api/substrate-bindings'
import { BIG_INTEGER_BITS, isBigInteger } from './big-integers'
import { MAX_TYPES, type ScaleType } from './excerpt-schema'
import type { Metadata } from './metadata'

type Definition = V14Lookup[number]
type RawField = { name: string | undefined; type: number }

const MAX_WRAPPERS = 32
const BITS = [8, 16, 32, 64, 128, 256] as const

/** Collects the types that one entry needs, numbered in the order of their first use. Wrappers around a single value are left out. */
export class TypeCollector {
  private readonly types: ScaleType[] = []
  private readonly ids = new Map<string, number>()
  private readonly pending: (() => void)[] = []

  /** `refuse` is called with the reason why the entry cannot be used. With `joinsWords`, a U256 is one number. */
  constructor(
    private readonly metadata: Metadata,
    private readonly refuse: (reason: string) => never,
    private readonly joinsWords = false,
  ) {}

  /** Adds a type of the metadata, and returns its number in the excerpt. */
  add(id: number): number {
    const definition = this.unwrap(id)
    return this.reserve(String(definition.id), () => this.convert(definition))
  }

  /** Adds the types of named fields. A field without a name is called `value0`, `value1` and so on. */
  addFields(fields: readonly RawField[]): [string, number][] {
    return fields.map(({ name, type }, index) => [name?.replace(/^r#|^_+/, '') || `value${index}`, this.add(type)])
  }

  /** Returns all types that were added, and those that they refer to. */
  finish(): ScaleType[] {
    for (const convert of this.pending) convert()
    return this.types
  }

  /** Types are converted from a queue, so that a recursive or very deep type cannot overflow the stack. */
  private reserve(key: string, convert: () => ScaleType): number {
    const known = this.ids.get(key)
    if (known !== undefined) return known
    if (this.types.length === MAX_TYPES) this.refuse('its types are too large')
    const id = this.types.push({ is: 'void' }) - 1
    this.ids.set(key, id)
    this.pending.push(() => {
      this.types[id] = convert()
    })
    return id
  }

  private unwrap(id: number, isNumber = false): Definition {
    let next = id
    for (let depth = 0; depth < MAX_WRAPPERS; depth++) {
      const definition = this.metadata.decoded.lookup[next] ?? this.refuse('the metadata lacks one of its types')
      const { def } = definition
      const soleField = def.tag === 'composite' && def.value.length === 1 ? def.value[0] : undefined
      if (def.tag === 'tuple' && def.value.length === 1 && def.value[0] !== undefined) next = def.value[0]
      else if (soleField && (isNumber || soleField.name === undefined) && !this.leafOf(definition)) next = soleField.type
      else return definition
    }
    return this.refuse('one of its types contains only itself')
  }

  /** Recognises the wrapper types that must not be unwrapped: accounts, big integers and fixed-point numbers. */
  private leafOf({ path, def }: Definition): ScaleType | undefined {
    const name = path.at(-1) ?? ''
    const soleField = def.tag === 'composite' && def.value.length === 1 ? def.value[0] : undefined
    const inner = soleField && this.metadata.decoded.lookup[soleField.type]?.def
    const item = inner?.tag === 'array' ? this.metadata.decoded.lookup[inner.value.type]?.def : undefined
    if (inner?.tag === 'array' && item?.tag === 'primitive') {
      const bits = BIG_INTEGER_BITS.find((one) => name === `U${one}` && inner.value.len === one / 64)
      if (this.joinsWords && bits && path[0] === 'primitive_types' && item.value.tag === 'u64') return { is: 'uint', bits, fixed: name }
      if (name === 'AccountId32' && inner.value.len === 32) return { is: 'account' }
      if (name === 'AccountId20' && inner.value.len === 20) return { is: 'account20' }
    }
    const number = path[0] === 'sp_arithmetic' && inner?.tag === 'primitive' ? this.primitive(inner.value.tag) : undefined
    return number && 'bits' in number ? { ...number, fixed: name } : undefined
  }

  private primitive(tag: string): ScaleType {
    if (tag === 'bool') return { is: 'bool' }
    if (tag === 'str') return { is: 'text' }
    const bits = BITS.find((one) => tag.slice(1) === String(one)) ?? this.refuse(`it has the type ${tag}`)
    return { is: tag.startsWith('u') ? 'uint' : 'int', bits }
  }

  private convert(definition: Definition): ScaleType {
    const { id, def } = definition
    if (id === this.metadata.lookup.call) this.refuse('it contains other calls')
    switch (def.tag) {
      case 'primitive':
        return this.primitive(def.value.tag)
      case 'composite':
        return this.leafOf(definition) ?? this.group(def.value)
      case 'tuple':
        return this.group(def.value.map((type) => ({ name: undefined, type })))
      case 'sequence':
        return this.isByte(def.value) ? { is: 'bytes' } : { is: 'list', of: this.add(def.value) }
      case 'array': {
        const { type, len: size } = def.value
        return this.isByte(type) ? { is: 'bytes', size } : { is: 'list', of: this.add(type), size }
      }
      case 'compact':
        return this.compact(this.unwrap(def.value, true))
      case 'variant':
        return this.variants(definition, def.value)
      default:
        return this.refuse('it contains a bit sequence')
    }
  }

  private compact(inner: Definition): ScaleType {
    if (isEmpty(inner)) return { is: 'void' }
    const number = inner.def.tag === 'primitive' ? this.primitive(inner.def.value.tag) : this.leafOf(inner)
    return number?.is === 'uint' && !isBigInteger(number)
      ? { ...number, is: 'compact' }
      : this.refuse('it has a compact type that is no unsigned integer')
  }

  private isByte(id: number): boolean {
    const def = this.metadata.decoded.lookup[id]?.def
    return def?.tag === 'primitive' && def.value.tag === 'u8'
  }

  private group(fields: readonly RawField[]): ScaleType {
    if (fields.length === 0) return { is: 'void' }
    if (fields[0]?.name !== undefined) return { is: 'struct', fields: this.addFields(fields) }
    return { is: 'tuple', items: fields.map(({ type }) => this.add(type)) }
  }

  private variants({ id, path }: Definition, variants: readonly { name: string; index: number; fields: RawField[] }[]): ScaleType {
    const some = path.join() === 'Option' ? variants.find(({ name }) => name === 'Some')?.fields[0] : undefined
    const content = some && this.unwrap(some.type)
    // `Option<Option<T>>` and `Option<()>` stay enums, because null could not distinguish their cases.
    if (content && content.path.join() !== 'Option' && !isEmpty(content)) return { is: 'option', of: this.add(content.id) }
    const dataOf = (index: number, fields: RawField[]): number | null => {
      const [first] = fields
      if (!first) return null
      return fields.length === 1 && first.name === undefined
        ? this.add(first.type)
        : this.reserve(`${id}.${index}`, () => this.group(fields))
    }
    const account = path.at(-1) === 'MultiAddress' ? variants.find(({ name }) => name === 'Id')?.fields[0] : undefined
    return {
      is: 'enum',
      // Runtimes add an `__Ignore` variant that is never encoded.
      variants: variants.filter(({ name }) => name !== '__Ignore').map(({ name, index, fields }) => [name, index, dataOf(index, fields)]),
      ...(account && this.leafOf(this.unwrap(account.type))?.is === 'account' ? { isAddress: true } : {}),
    }
  }
}

const isEmpty = ({ def }: Definition): boolean => (def.tag === 'tuple' || def.tag === 'composite') && def.value.length === 0
