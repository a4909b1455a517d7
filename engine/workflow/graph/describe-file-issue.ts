import * as z from 'zod'
import { describeSchemaIssue, listWords } from './describe-schema-issue'

type Issue = z.core.$ZodIssue

/** The lists whose items a person knows by a name: what an item is called, and the field that names it. */
const NAMED_ITEMS = new Map<PropertyKey, [noun: string, nameField?: string]>([
  ['nodes', ['brick', 'id']],
  ['wires', ['wire']],
  ['definitions', ['custom brick', 'name']],
  ['parameters', ['parameter', 'name']],
  ['inputs', ['input', 'name']],
  ['outputs', ['output', 'name']],
  ['groups', ['group', 'name']],
  ['notes', ['note']],
])

/**
 * Says what is wrong in a workflow file or one of its parts, where, and what is expected there. `subject` names the whole of `value`. Wrong
 * values are named by their type and never quoted, because a file may hold a key.
 *
 * @example
 * describeFileIssue(issue, graphSchema, file, 'the file')
 * // => 'The field “position.x” of the brick “oracle” is text. Enter a number.'
 */
export function describeFileIssue(issue: Issue, schema: z.core.$ZodType, value: unknown, subject: string): string {
  const found = issue.path.reduce(childOf, value)
  const place = describePlace(issue.path, value, subject)
  const start = place.charAt(0).toUpperCase() + place.slice(1)
  const fields = fieldsAt(schema, issue.path)
  if (issue.code === 'unrecognized_keys') {
    const known = fields ? ` The known fields are ${quoteAll(Object.keys(fields))}.` : ''
    return `${start} has ${issue.keys.length === 1 ? 'an unknown field' : 'unknown fields'}. ${describeSchemaIssue(issue, true)}${known}`
  }
  const required = Object.entries(fields ?? {}).flatMap(([name, field]) => (isOptional(field) ? [] : name))
  const expected =
    issue.code === 'invalid_type' && required.length > 0 ? `Enter an object with ${quoteAll(required)}.` : describeSchemaIssue(issue, true)
  return `${start} ${describeProblem(issue, found)}. ${expected}`
}

const isOptional = (schema: z.core.$ZodType): boolean => schema._zod.optin === 'optional'

const quoteAll = (names: readonly string[]): string =>
  listWords(
    names.map((name) => `“${name}”`),
    'and',
  )

const childOf = (parent: unknown, key: PropertyKey): unknown =>
  typeof parent === 'object' && parent !== null && Object.hasOwn(parent, key) ? Reflect.get(parent, key) : undefined

/** Names a place from the inside out: the field, its brick, and the custom brick around that. */
function describePlace(path: readonly PropertyKey[], root: unknown, subject: string): string {
  const items: string[] = []
  let field = ''
  let value = root
  for (const [at, key] of path.entries()) {
    value = childOf(value, key)
    const list = path[at - 1] ?? ''
    // A group’s list `nodes` holds ids, and the settings of a brick may have lists of any name.
    const isPlain = path[at - 3] === 'groups' || path.slice(0, at).includes('config')
    const [noun, nameField = ''] = (typeof key === 'number' && !isPlain && NAMED_ITEMS.get(list)) || []
    if (noun === undefined) field += typeof key === 'number' ? `[${key}]` : `${field && '.'}${String(key).slice(0, 64)}`
    else {
      const name = childOf(value, nameField)
      items.unshift(typeof name === 'string' && name !== '' ? `the ${noun} “${name.slice(0, 64)}”` : `${noun} number ${Number(key) + 1}`)
      field = ''
    }
  }
  const owner = items.join(' in ') || subject
  return field === '' ? owner : `the field “${field}” of ${owner}`
}

function describeProblem(issue: Issue, found: unknown): string {
  if (issue.code === 'invalid_key') return 'has a name that is not allowed'
  if (found === undefined) return 'is missing'
  if (issue.code === 'invalid_type') return `is ${kindOf(found)}`
  if (issue.code === 'too_big') return typeof found === 'number' ? 'is too large' : 'is too long'
  if (issue.code === 'too_small') return typeof found === 'number' ? 'is too small' : 'is too short'
  return 'has a value that is not allowed'
}

function kindOf(value: unknown): string {
  if (typeof value === 'string') return 'text'
  if (typeof value === 'number') return Number.isInteger(value) ? 'a number' : Number.isFinite(value) ? 'a fraction' : String(value)
  if (typeof value === 'boolean' || value === null) return String(value)
  return Array.isArray(value) ? 'a list' : 'an object'
}

/** Returns the fields of the object that a schema expects at a path, or undefined if it expects something else. */
function fieldsAt(schema: z.core.$ZodType | undefined, path: readonly PropertyKey[]): z.core.$ZodShape | undefined {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodExactOptional || schema instanceof z.ZodDefault)
    return fieldsAt(schema._zod.def.innerType, path)
  const [key, ...rest] = path
  if (schema instanceof z.ZodObject) return key === undefined ? schema._zod.def.shape : fieldsAt(schema._zod.def.shape[String(key)], rest)
  if (key === undefined) return undefined
  if (schema instanceof z.ZodArray) return fieldsAt(schema._zod.def.element, rest)
  return schema instanceof z.ZodRecord ? fieldsAt(schema._zod.def.valueType, rest) : undefined
}
