import type * as z from 'zod'

type Schema = z.core.$ZodType

/** What a schema says of the values inside it: an object’s own fields, or one schema for all entries of a list or a map. */
export type Inside = { fields: Readonly<Record<string, Schema>>; open: boolean } | { each: Schema }

/** The schema itself, without what only says that a value may be missing or has a default; undefined for a stand-in that is no schema. */
export function coreOf(schema: Schema): z.core.$ZodTypes | undefined {
  // Zod’s documented way from any schema to those that can be told apart by `type`.
  const known = schema as z.core.$ZodTypes
  const def = known._zod?.def
  switch (def?.type) {
    case undefined:
      return undefined
    case 'optional':
    case 'nullable':
    case 'default':
    case 'prefault':
    case 'nonoptional':
    case 'readonly':
    case 'catch':
      return coreOf(def.innerType)
    case 'pipe':
      return coreOf(def.in)
    default:
      return known
  }
}

/** What lies inside values of a schema; undefined where it says nothing of them. */
export function insideOf(schema: Schema): Inside | undefined {
  const def = coreOf(schema)?._zod.def
  switch (def?.type) {
    case 'object':
      return { fields: def.shape, open: def.catchall !== undefined }
    case 'array':
      return { each: def.element }
    case 'record':
      return { each: def.valueType }
    default:
      return undefined
  }
}

/** The schema of a field at a path of keys and indices; undefined where there is none. */
export function schemaAt(schema: Schema, path: readonly PropertyKey[]): Schema | undefined {
  const [key, ...rest] = path
  if (key === undefined) return schema
  const inside = insideOf(schema)
  if (!inside) return undefined
  const next = 'each' in inside ? inside.each : Object.hasOwn(inside.fields, key) ? inside.fields[String(key)] : undefined
  return next && schemaAt(next, rest)
}
