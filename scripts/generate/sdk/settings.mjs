/** @typedef {import('zod').core.JSONSchema.JSONSchema} Schema */

/** A value as a TypeScript literal or literal type. @param {unknown} value */
export const literal = (value) => (typeof value === 'string' && !/['\\\n]/.test(value) ? `'${value}'` : String(JSON.stringify(value)))

/** @param {string} name */
export const key = (name) => (/^[A-Za-z_]\w*$/.test(name) ? name : literal(name))

/** A doc comment on a line of its own, or nothing without text. @param {string} indent @param {unknown[]} lines */
export function docComment(indent, ...lines) {
  const texts = lines.filter(Boolean).map((line) => String(line).replaceAll('*/', '*\\/').replaceAll('\n', ' '))
  if (texts.length <= 1) return texts.map((text) => `${indent}/** ${text} */\n`).join('')
  return `${indent}/**\n${texts.map((text) => `${indent} * ${text}\n`).join('')}${indent} */\n`
}

/** The TypeScript type of a setting. Lists are read-only, so that `as const` values fit. @param {Schema | boolean | undefined} schema @param {string} indent @returns {string} */
export function typeOfSchema(schema, indent = '  ') {
  if (typeof schema !== 'object') return 'unknown'
  const inner = (/** @type {Schema | boolean | undefined} */ part) => typeOfSchema(part, indent)
  const options = schema.anyOf ?? schema.oneOf
  if (options) return [...new Set(options.map(inner))].join(' | ')
  if (schema.enum) return schema.enum.map(literal).join(' | ')
  if ('const' in schema) return literal(schema.const)
  if (schema.prefixItems) return `readonly [${schema.prefixItems.map(inner).join(', ')}]`
  if (schema.type === 'array') return `ReadonlyArray<${Array.isArray(schema.items) ? 'unknown' : inner(schema.items)}>`
  if (schema.properties) return typeOfObject(schema, indent)
  if (schema.type === 'object') return `Record<string, ${inner(schema.additionalProperties)}>`
  return [schema.type ?? 'unknown'].flat().join(' | ').replace('integer', 'number')
}

/**
 * An object type with each field’s title, description and default as its doc comment.
 * @param {Schema} schema @param {string} indent @param {Record<string, string>} [overrides] types by field
 */
export function typeOfObject({ properties = {}, required = [] }, indent, overrides = {}) {
  const inner = `${indent}  `
  const fields = Object.entries(properties).map(([name, field]) => {
    const type = overrides[name] ?? typeOfSchema(field, inner)
    return { docs: docsOf(field, inner), text: required.includes(name) ? `${key(name)}: ${type}` : `${key(name)}?: ${type} | undefined` }
  })
  if (fields.length === 0) return '{ [setting: string]: never }'
  if (fields.every(({ docs }) => docs === '')) return `{ ${fields.map(({ text }) => text).join('; ')} }`
  return `{\n${fields.map(({ docs, text }) => `${docs}${inner}${text}\n`).join('')}${indent}}`
}

/** @param {Schema | boolean} field @param {string} indent */
function docsOf(field, indent) {
  if (typeof field !== 'object' || !(field.title || field.description)) return ''
  const unit = field.widget === 'duration' ? 'ms' : field.unit
  const title = field.title && `${field.title}${unit ? ` (${unit})` : ''}.`
  const initial = field.default === undefined ? '' : literal(field.default)
  return docComment(indent, [title, field.description].filter(Boolean).join(' '), initial && initial.length <= 100 && `@default ${initial}`)
}
