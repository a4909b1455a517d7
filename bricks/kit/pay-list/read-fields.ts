import type { Json } from '../json/json'
import { isJsonObject } from '../json/json-fields'
import { lowerCase } from '../standards/unicode/mappings'
import { findAssetColumns } from './asset-columns'
import { ROW_NOTES } from './cells'
import { currencyFieldsOf } from './check-currency'
import { fieldsRead } from './reads'
import type { PayList } from './schema'

/**
 * Returns the rows with only the fields that decide what these lists pay, and the fields `others`. The columns of currencies and assets
 * are found in the rows themselves, so one that the source adds later is kept.
 */
export function keepReadFields(rows: readonly Json[], lists: readonly PayList[], others: readonly string[]): Json[] {
  const readsWholeRow = lists.some(({ reads }) => [reads.id, ...reads.fields, ...reads.amounts.map(({ field }) => field)].includes(''))
  if (readsWholeRow) return [...rows]
  const fields = lists.flatMap(({ reads, confirmed }) => [
    ...fieldsRead(reads),
    ...rows.flatMap((row) => currencyFieldsOf(row, reads, confirmed ?? {})),
    ...Object.values(findAssetColumns(rows, reads, confirmed ?? {})).flat(),
  ])
  // Case is ignored, because a confirmed column is also looked up in another case.
  const kept = new Set([...fields, ...others, ...Object.values(ROW_NOTES)].map(lowerCase))
  const parents = new Set([...kept].flatMap(parentsOf))
  function keep(value: Json, prefix: string): Json {
    if (!isJsonObject(value)) return value
    const entries = Object.entries(value).flatMap(([key, part]) => {
      const field = `${prefix}${lowerCase(key)}`
      if (kept.has(field)) return [[key, part]]
      return parents.has(field) ? [[key, keep(part, `${field}.`)]] : []
    })
    return Object.fromEntries(entries)
  }
  return rows.map((row) => keep(row, ''))
}

function parentsOf(field: string): string[] {
  const keys = field.split('.')
  return keys.slice(1).map((_, at) => keys.slice(0, at + 1).join('.'))
}
