import { Fault } from '../fault'
import type { Json } from '../json/json'
import { isJsonObject } from '../json/json-fields'
import type { AbsentField } from '../json/json-path-absent'
import { truncate } from '../truncate'
import { ROW_NOTES } from './cells'

/** A field whose absence lets a row pass the filter `text` of the brick `node`, on its way to a payment. */
export interface FilterField extends AbsentField {
  node: string
  text: string
}

/** Whether any good row may lack a field: the owner has said so, or it is in a reader’s note. */
export const isOptionalField = (name: string, optional: readonly string[]): boolean =>
  optional.some((each) => each.trim() === name) || Object.values(ROW_NOTES).some((note) => `${name}.`.startsWith(`${note}.`))

const childOf = (value: Json | undefined, key: string | number): Json | undefined => {
  if (typeof key === 'number') return Array.isArray(value) ? value.at(key) : undefined
  return isJsonObject(value) && Object.hasOwn(value, key) ? value[key] : undefined
}

/** An optional parent excuses only a row without that parent, because one that has it may have the field under another name. */
function lacks(row: Json, { name, keys = [] }: FilterField, optional: readonly string[]): boolean {
  if (keys.reduce(childOf, row) !== undefined || isOptionalField(name, optional)) return false
  const parents = keys.slice(1).map((_, at) => keys.slice(0, at + 1))
  return !parents.some((parent) => isOptionalField(parent.join('.'), optional) && (parent.reduce(childOf, row) ?? null) === null)
}

/**
 * Refuses a row that a filter could not judge, because the source may have renamed or dropped the field. A null is a value.
 * @throws {Fault} `filter_field_missing`.
 */
export function checkFilterFields(row: Json, fields: readonly FilterField[], optional: readonly string[]): void {
  const absent = fields.filter((field) => lacks(row, field, optional))
  const namesBeside = ({ node }: FilterField) => absent.filter((other) => other.node === node).map(({ name }) => name)
  const doubtful = absent.filter((field) => !field.passesAnyway(row, namesBeside(field)))
  // The message names a field that could change the result alone, if there is one.
  const missing = doubtful.find((field) => !field.passesAnyway(row, [field.name])) ?? doubtful[0]
  if (!missing) return
  const name = truncate(missing.name, 60)
  throw new Fault('filter_field_missing', `It has no “${name}”, so the filter ${truncate(missing.text, 120)} could not leave it out.`, {
    remedy: `Restore the field in the list, or write its exact name in the filter. If good rows lack it, add “${name}” to “Optional fields” in Safe calls.`,
  })
}
