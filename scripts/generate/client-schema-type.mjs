/**
 * @typedef {import('zod').core.JSONSchema.JSONSchema} Schema
 * @typedef {object} TypeOptions
 * @property {(schema: Schema) => string | undefined} [substitute] returns the type to write instead of a nested schema, such as an alias
 * @property {(schema: Schema) => string | undefined} [describe] returns the doc comment of a property
 * @property {(schema: Schema) => boolean} [acceptsUndefined] whether an object’s optional properties may also be set to undefined
 */

/**
 * Converts a JSON Schema, as zod writes it, to a TypeScript type on one line. A `$ref` becomes `unknown` unless it is substituted.
 * @example
 * schemaType({ type: 'object', properties: { n: { type: 'integer' } } }) // '{ n?: number }'
 * @param {Schema | boolean} schema @param {TypeOptions} [options] @returns {string}
 */
export function schemaType(schema, options = {}) {
  if (typeof schema === 'boolean') return schema ? 'unknown' : 'never'
  /** @param {Schema | boolean} inner */
  const nested = (inner) => (typeof inner === 'object' && options.substitute?.(inner)) || schemaType(inner, options)
  if ('const' in schema) return JSON.stringify(schema.const)
  if (schema.enum) return union(schema.enum.map((value) => JSON.stringify(value)))
  const choices = schema.anyOf ?? schema.oneOf
  if (choices) return union(choices.map(nested))
  if (schema.allOf) return schema.allOf.map((part) => `(${nested(part)})`).join(' & ')
  if (Array.isArray(schema.type)) return union(schema.type.map((type) => nested({ ...schema, type })))
  switch (schema.type) {
    case 'integer':
      return 'number'
    case 'string':
    case 'number':
    case 'boolean':
    case 'null':
      return schema.type
    case 'array':
      return arrayType(schema, nested)
    case 'object':
      return objectType(schema, nested, options)
    default:
      return 'unknown'
  }
}

/** A property name, quoted if it is not an identifier. @param {string} name */
export const propertyKey = (name) => (/^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name))

/** A doc comment on one line, followed by a space; empty without a text. @param {string | undefined} text */
export const docComment = (text) => (text ? `/** ${text.replace(/\s+/g, ' ').replaceAll('*/', '*\\/')} */ ` : '')

/** @param {string[]} types */
const union = (types) => (types.includes('unknown') ? 'unknown' : [...new Set(types)].join(' | ') || 'never')

/** @param {Schema} schema @param {(schema: Schema | boolean) => string} nested */
function arrayType({ items, prefixItems }, nested) {
  const item = items === undefined || Array.isArray(items) ? 'unknown' : nested(items)
  const list = /^\w+$/.test(item) ? `${item}[]` : `Array<${item}>`
  return prefixItems ? `[${[...prefixItems.map(nested), ...(items ? [`...${list}`] : [])].join(', ')}]` : list
}

/** @param {Schema} schema @param {(schema: Schema | boolean) => string} nested @param {TypeOptions} options */
function objectType(schema, nested, { describe, acceptsUndefined }) {
  const { properties = {}, required = [], additionalProperties, propertyNames } = schema
  const members = Object.entries(properties).map(([name, property]) => {
    const comment = docComment(typeof property === 'object' ? describe?.(property) : undefined)
    if (required.includes(name)) return `${comment}${propertyKey(name)}: ${nested(property)}`
    return `${comment}${propertyKey(name)}?: ${nested(property)}${acceptsUndefined?.(schema) ? ' | undefined' : ''}`
  })
  if (members.length > 0) return `{ ${[...members, ...(additionalProperties ? ['[key: string]: unknown'] : [])].join('; ')} }`
  const value = nested(additionalProperties ?? true)
  if (typeof propertyNames !== 'object' || !propertyNames.enum) return `{ [key: string]: ${value} }`
  return `{ [key in ${schemaType(propertyNames)}]${required.length > 0 ? '' : '?'}: ${value} }`
}
