import type * as z from 'zod'

type Schema = z.core.$ZodType

/**
 * The child schemas of a container: an object’s fields (`open` if it allows other keys), or one schema for all entries of a list or map.
 */
export type ChildSchemas = { fields: Readonly<Record<string, Schema>>; open: boolean } | { each: Schema }

/**
 * Unwraps `optional`, `default`, `pipe` and similar wrappers to the underlying schema. Returns undefined if `schema` is not a real zod
 * schema.
 */
export function unwrapSchema(schema: Schema): z.core.$ZodTypes | undefined {
  // This cast is zod’s documented way to get a union that can be discriminated by `type`.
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
      return unwrapSchema(def.innerType)
    case 'pipe':
      return unwrapSchema(def.in)
    default:
      return known
  }
}

/** Returns the child schemas of an object, array or record schema, or undefined for other schemas. */
export function childSchemasOf(schema: Schema): ChildSchemas | undefined {
  const def = unwrapSchema(schema)?._zod.def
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

/** Returns the schema at a path of keys and indexes, or undefined if there is none. */
export function schemaAt(schema: Schema, path: readonly PropertyKey[]): Schema | undefined {
  const [key, ...rest] = path
  if (key === undefined) return schema
  const inside = childSchemasOf(schema)
  if (!inside) return undefined
  const next = 'each' in inside ? inside.each : Object.hasOwn(inside.fields, key) ? inside.fields[String(key)] : undefined
  return next && schemaAt(next, rest)
}
