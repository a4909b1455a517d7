import { type Json, keysOf } from '@/bricks/kit'
import { type Location, textOf } from '@/bricks/kit/confirmed/source'
import { isJsonObject } from '@/bricks/kit/json/json-fields'
import { childOf } from './marks'

/** A column of a list of records: its name, and where its cell is in a record. */
export interface Column {
  name: string
  steps: Location
}

const SAMPLED_ROWS = 50
const MAX_RECORD_DEPTH = 3
const MAX_TUPLE = 24

/** Whether a value has fields or items. */
export const isBranch = (value: Json | undefined): boolean => Array.isArray(value) || isJsonObject(value)

/** Returns the indices of a list, or the field names of an object. */
export const keysIn = (value: Json | undefined): readonly (string | number)[] =>
  Array.isArray(value) ? [...value.keys()] : isJsonObject(value) ? keysOf(value) : []

/** Whether a field’s name or any text in it contains `query`, which is in lower case. */
export function matches(value: Json | undefined, query: string, key?: string | number): boolean {
  if (typeof key === 'string' && key.toLowerCase().includes(query)) return true
  if (!isBranch(value)) return (textOf(value) ?? 'null').toLowerCase().includes(query)
  return keysIn(value).some((each) => matches(childOf(value, each), query, each))
}

/** Counts the values in a value, but stops soon after `limit`. */
export function countUpTo(value: Json | undefined, limit: number): number {
  if (Array.isArray(value) && value.length > limit) return value.length
  let count = 1
  for (const key of keysIn(value)) {
    if (count > limit) break
    count += countUpTo(childOf(value, key), limit - count)
  }
  return count
}

/** Returns the columns of a list that reads better as a table, and undefined for any other value. */
export function columnsIn(list: Json | undefined, minRows: number): Column[] | undefined {
  if (!Array.isArray(list) || list.length < minRows) return undefined
  const columns = new Map<string, Column>()
  function collect(value: Json | undefined, steps: Location): boolean {
    if (!isBranch(value)) {
      const name = steps.filter((step, at) => step !== '#text' || at === 0).join('.')
      columns.set(JSON.stringify(steps), { name, steps })
      return steps.length > 0
    }
    const isLongList = Array.isArray(value) && (value.length > MAX_TUPLE || value.some(isBranch))
    return steps.length < MAX_RECORD_DEPTH && !isLongList && keysIn(value).every((key) => collect(childOf(value, key), [...steps, key]))
  }
  const rows = list.length > 2 * SAMPLED_ROWS ? [...list.slice(0, SAMPLED_ROWS), ...list.slice(-SAMPLED_ROWS)] : list
  return rows.every((row) => collect(row, [])) && columns.size > 0 ? [...columns.values()] : undefined
}

const TAIL = 3

/** Chooses which of many keys are rendered: the first `limit`, the last few, and those that must be seen. Numbers count the gaps. */
export function windowOf<Key>(keys: readonly Key[], limit: number, mustShow: (key: Key) => boolean): ({ key: Key } | { hidden: number })[] {
  const entries: ({ key: Key } | { hidden: number })[] = []
  for (const [at, key] of keys.entries()) {
    const last = entries.at(-1)
    if (at < limit || at >= keys.length - TAIL || mustShow(key)) entries.push({ key })
    else if (last && 'hidden' in last) last.hidden++
    else entries.push({ hidden: 1 })
  }
  return entries
}
