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

/** Whether good rows may lack a field: the owner has said so of it or of its parent, or it is a reader’s note. */
export const isOptionalField = (name: string, optional: readonly string[]): boolean =>
  [...optional, ...Object.values(ROW_NOTES)].some((each) => `${name}.`.startsWith(`${each.trim()}.`))

const childOf = (value: Json | undefined, key: string | number): Json | undefined => {
  if (typeof key === 'number') return Array.isArray(value) ? value.at(key) : undefined
  return isJsonObject(value) && Object.hasOwn(value, key) ? value[key] : undefined
}

/**
 * Refuses a row that a filter could not judge, because the source may have renamed or dropped the field. A null is a value.
 * @throws {Fault} `filter_field_missing`.
 */
export function checkFilterFields(row: Json, fields: readonly FilterField[], optional: readonly string[]): void {
  const missing = fields.find(({ name, keys = [] }) => keys.reduce(childOf, row) === undefined && !isOptionalField(name, optional))
  if (!missing) return
  const name = truncate(missing.name, 60)
  throw new Fault('filter_field_missing', `It has no “${name}”, so the filter ${truncate(missing.text, 120)} could not leave it out.`, {
    remedy: `Restore the field in the list, or write its exact name in the filter. If good rows lack it, add “${name}” to “Optional fields” in Safe calls.`,
  })
}
