import * as z from 'zod'
import { hexSchema } from '../chains/hex'

/** The kinds of entry that a runtime’s metadata describes. */
export const ENTRY_KINDS = ['storage', 'constant', 'api', 'event', 'call'] as const

/** One of {@link ENTRY_KINDS}. */
export type EntryKind = (typeof ENTRY_KINDS)[number]

/** The maximum number of types in an excerpt. */
export const MAX_TYPES = 1000

/** The maximum length of an excerpt as JSON. Settings, bundles and the evidence of every run contain it. */
export const MAX_EXCERPT_BYTES = 48_000

const identifier = z.string().regex(/^[A-Za-z][A-Za-z0-9_]{0,99}$/)
const byte = z.int().min(0).max(255)
const typeId = z.int().min(0).max(MAX_TYPES)
const size = z.int().min(0).max(1_000_000).optional()
const hasUniqueKeys = (keys: readonly unknown[]): boolean => new Set(keys).size === keys.length

/** Names with their types, in the order of the encoding. Lists are used instead of objects, whose keys a bundle sorts. */
const namedTypes = z
  .array(z.tuple([identifier, typeId]))
  .max(256)
  .refine((fields) => hasUniqueKeys(fields.map(([name]) => name)), 'Two fields have the same name.')

const scaleTypeSchema = z.discriminatedUnion('is', [
  z.object({ is: z.enum(['void', 'bool', 'text', 'account', 'account20']) }),
  // `fixed` names a wrapper that gives the integer its meaning: a fixed-point type such as Perbill, or a big integer such as U256.
  z.object({
    is: z.enum(['uint', 'int', 'compact']),
    bits: z.literal([8, 16, 32, 64, 128, 256, 512]),
    fixed: identifier.optional(),
  }),
  z.object({ is: z.literal('bytes'), size }),
  z.object({ is: z.literal('list'), of: typeId, size }),
  z.object({ is: z.literal('option'), of: typeId }),
  z.object({ is: z.literal('tuple'), items: z.array(typeId).max(256) }),
  z.object({ is: z.literal('struct'), fields: namedTypes }),
  z.object({
    is: z.literal('enum'),
    /** The name, index and data of each variant. */
    variants: z
      .array(z.tuple([identifier, byte, typeId.nullable()]))
      .max(256)
      .refine((all) => hasUniqueKeys(all.map(([name]) => name)) && hasUniqueKeys(all.map(([, index]) => index)), 'Two variants are alike.'),
    /** Set for a MultiAddress, whose `Id` variant holds an account. */
    isAddress: z.literal(true).optional(),
  }),
])

/** A SCALE type. It refers to other types by their position in the excerpt’s `types`. */
export type ScaleType = z.output<typeof scaleTypeSchema>

/** Identifies an entry of a runtime. For a runtime API, `pallet` is the API’s name and `name` is the method’s. */
export const entryRefSchema = z.object({ kind: z.enum(ENTRY_KINDS), pallet: identifier, name: identifier })

/** See {@link entryRefSchema}. */
export type EntryRef = z.output<typeof entryRefSchema>

const HASHERS = ['Blake2128', 'Blake2256', 'Blake2128Concat', 'Twox128', 'Twox256', 'Twox64Concat', 'Identity'] as const
const common = { pallet: identifier, name: identifier, types: z.array(scaleTypeSchema).max(MAX_TYPES) }

const entrySchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('storage'),
    ...common,
    prefix: identifier,
    keys: z.array(z.tuple([z.enum(HASHERS), typeId])).max(16),
    value: typeId,
    /** The encoded value of a key that is not stored, or null if such a key has no value. */
    fallback: hexSchema().nullable(),
  }),
  z.object({ kind: z.literal('constant'), ...common, value: typeId }),
  z.object({ kind: z.literal('api'), ...common, fields: namedTypes, value: typeId }),
  // `index` holds the two bytes that precede the fields: the pallet’s index and the variant’s.
  z.object({ kind: z.literal('event'), ...common, index: z.tuple([byte, byte]), fields: namedTypes }),
  z.object({ kind: z.literal('call'), ...common, index: z.tuple([byte, byte]), fields: namedTypes }),
])

/** The part of a runtime’s metadata that one entry needs, as plain JSON. Ports follow from it, so compiling and replay need no chain. */
export type Excerpt = z.output<typeof entrySchema>

/** Validates an {@link Excerpt}, including its size and that every type it refers to exists. */
export const excerptSchema = entrySchema
  .refine((excerpt) => JSON.stringify(excerpt).length <= MAX_EXCERPT_BYTES, 'The entry’s types are too large.')
  .refine(
    (excerpt) => [...rootsOf(excerpt), ...excerpt.types.flatMap(childrenOf)].every((id) => id < excerpt.types.length),
    'The entry refers to a type that it does not contain. Choose the entry again.',
  )

function rootsOf(excerpt: Excerpt): number[] {
  const named = 'fields' in excerpt ? excerpt.fields : excerpt.kind === 'storage' ? excerpt.keys : []
  return [...named.map(([, id]) => id), ...('value' in excerpt ? [excerpt.value] : [])]
}

function childrenOf(type: ScaleType): number[] {
  if (type.is === 'list' || type.is === 'option') return [type.of]
  if (type.is === 'tuple') return type.items
  if (type.is === 'struct') return type.fields.map(([, id]) => id)
  return type.is === 'enum' ? type.variants.flatMap(([, , id]) => id ?? []) : []
}

/** Returns a type of an excerpt. {@link excerptSchema} guarantees that it exists. */
export function typeAt(types: readonly ScaleType[], id: number): ScaleType {
  const type = types[id]
  if (!type) throw new RangeError(`The excerpt has no type ${id}.`)
  return type
}

/** Returns the named members of a struct or tuple, or undefined for other types. A tuple’s are `value0`, `value1` and so on. */
export function membersOf(type: ScaleType): [string, number][] | undefined {
  if (type.is === 'struct') return type.fields
  return type.is === 'tuple' ? type.items.map((id, index) => [`value${index}`, id]) : undefined
}

/** Returns an entry’s name as people write it, such as `System.Account`. */
export const entryName = ({ pallet, name }: Pick<EntryRef, 'pallet' | 'name'>): string => `${pallet}.${name}`
