import { type Excerpt, membersOf, type ScaleType, typeAt } from './excerpt-schema'
import { MAX_PAIRS } from './same-type'

/** The sizes of U128, U256 and U512 of the crate `primitive_types`. Metadata describes them as arrays of `u64`, lowest word first. */
export const BIG_INTEGER_BITS = [128, 256, 512] as const

/** Whether an integer is a U128, U256 or U512. */
export const isBigInteger = ({ bits, fixed }: { bits: number; fixed?: string | undefined }): boolean => fixed === `U${bits}`

/** Whether an excerpt has a U128, U256 or U512 as one number. */
export const hasBigInteger = ({ types }: Excerpt): boolean => types.some((type) => 'bits' in type && isBigInteger(type))

/** Returns the size of the big integer whose words this type could be, or undefined if it is no such array. */
export function bitsOfWords(types: readonly ScaleType[], type: ScaleType): number | undefined {
  if (type.is !== 'list') return undefined
  const word = typeAt(types, type.of)
  return word.is === 'uint' && word.bits === 64 && !word.fixed ? BIG_INTEGER_BITS.find((bits) => bits / 64 === type.size) : undefined
}

/**
 * Returns `current` with one number wherever `stored` has a big integer. The excerpts that runs receive always have the arrays of words,
 * because nodes compare them, and stored settings may expect them. Types are copied for each use, since a plain array
 * shares its type with a big integer.
 */
export function withBigIntegersOf(stored: Excerpt, current: Excerpt): Excerpt {
  if (!hasBigInteger(stored)) return current
  const types = [...current.types]
  const pairs = new Map<string, { id: number; model: ScaleType; type: ScaleType }>()

  function align(storedId: number | null | undefined, id: number): number {
    if (typeof storedId !== 'number' || pairs.size > MAX_PAIRS) return id
    const [key, type] = [`${storedId},${id}`, typeAt(current.types, id)]
    const pair = pairs.get(key) ?? { id: types.push(type) - 1, model: typeAt(stored.types, storedId), type }
    pairs.set(key, pair)
    return pair.id
  }

  const alignFields = (models: [string, number][] | undefined, fields: [string, number][]) =>
    fields.map(([name, id]): [string, number] => [name, align(models?.find(([other]) => other === name)?.[1], id)])

  function convert(model: ScaleType, type: ScaleType): ScaleType {
    if ('bits' in model) return model.is === 'uint' && isBigInteger(model) && bitsOfWords(current.types, type) === model.bits ? model : type
    if ('of' in model && 'of' in type) return { ...type, of: align(model.of, type.of) }
    if (type.is === 'struct') return { ...type, fields: alignFields(membersOf(model), type.fields) }
    if (type.is === 'tuple' && model.is === 'tuple') return { ...type, items: type.items.map((id, at) => align(model.items[at], id)) }
    if (type.is !== 'enum' || model.is !== 'enum') return type
    const dataOf = new Map(model.variants.map(([name, , data]) => [name, data]))
    return { ...type, variants: type.variants.map(([name, index, id]) => [name, index, id === null ? null : align(dataOf.get(name), id)]) }
  }

  const aligned: Excerpt = { ...current, types }
  if ('value' in aligned && 'value' in stored) aligned.value = align(stored.value, aligned.value)
  if ('fields' in aligned && 'fields' in stored) aligned.fields = alignFields(stored.fields, aligned.fields)
  if (aligned.kind === 'storage' && stored.kind === 'storage')
    aligned.keys = aligned.keys.map(([hasher, id], at) => [hasher, align(stored.keys[at]?.[1], id)])
  // A Map also visits the entries that are added while it is iterated, so a recursive type needs no recursion.
  for (const { id, model, type } of pairs.values()) types[id] = convert(model, type)
  return aligned
}
