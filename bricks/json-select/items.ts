import { decimalLiteral, type Json, type PathMatch } from '../kit'
import { isJsonObject } from '../kit/json/json-fields'
import { formatLocation } from '../kit/json/json-path-gaps'
import type { Reading } from '../kit/reading'
import { hasLetter } from '../kit/standards/unicode/pattern'
import { describeOlderRow, isDate } from '../kit/tables/row-times'
import { ALL_ITEMS, isTotalLabel } from '../kit/tables/total-labels'
import { warnOfUnconfirmedRows } from '../kit/tables/unconfirmed-rows'
import { findingsOf, mayBeTotalWarning, totalRowFault } from '../kit/tables/without-totals'
import { asWarning } from '../kit/warning'
import type { JsonSelectConfig } from './config'

type Location = PathMatch['location']

const MAX_LABELS = 12
const MAX_LABEL_DEPTH = 3

/** Whether the settings take numbers from the items of a list, which {@link checkItems} then checks. */
const readsItems = ({ as, take }: JsonSelectConfig): boolean => as === 'decimal' && take !== 'one'

/**
 * Checks the matches against the items that they come from, and returns those to leave out as totals. They are never left out unasked,
 * because the list may be paired with another one.
 * @throws {Fault} `total_row`.
 */
export function checkItems(json: Json, matches: readonly PathMatch[], config: JsonSelectConfig, reading: Reading): Set<PathMatch> {
  if (!readsItems(config)) return new Set()
  const filled = matches.filter(({ value }) => value !== null)
  if (config.take === 'all') {
    const totals = findTotalItems(json, filled, config, reading)
    const labelOf = ({ location }: PathMatch) =>
      typeof location.at(-1) === 'string'
        ? textsIn(valueAt(json, location.slice(0, -1)), MAX_LABEL_DEPTH - 1).find((text) => hasLetter(text))
        : undefined
    // The items of a bare list have no labels, so none can be a total.
    const named = filled.filter((match) => !totals.has(match) && typeof match.location.at(-1) === 'string')
    warnOfUnconfirmedRows(named, (match) => `${labelOf(match) ?? ''} ${formatLocation(match.location)}`.trim(), reading)
    return totals
  }
  const chosen = filled.at(config.take === 'last' ? -1 : 0)
  // A filter passes over newer items on purpose.
  const warning = chosen && !config.path.includes('?') && describeOlderItem(json, chosen.location, config)
  if (warning) reading.explain(asWarning(warning))
  return new Set()
}

function findTotalItems(json: Json, matches: readonly PathMatch[], { path, totals }: JsonSelectConfig, reading: Reading): Set<PathMatch> {
  if (totals === 'keep' || matches.length < 2) return new Set()
  const rows = matches.map((match, at) => {
    const { location, value } = match
    // The item is the outermost value that holds no other match. A key that the path names is selected on purpose.
    const shared = Math.max(...[matches[at - 1], matches[at + 1]].map((other) => sharedLength(location, other?.location ?? [])))
    const keys = location.slice(shared).filter((key) => typeof key === 'string' && !path.includes(key))
    const labels = textsIn(valueAt(json, location.slice(0, shared + 1))).filter((text) => hasLetter(text))
    return { match, cells: [keys.join(' '), decimalLiteral(value) ?? '', ...labels] }
  })
  if (!rows.some(({ cells }) => cells.some((text) => isTotalLabel(text) || ALL_ITEMS.test(text)))) return new Set()
  const found = [...findingsOf({ rows, table: rows, column: 1 })].filter(
    ([, { role, isItem }]) => role === 'total' || role === 'likely' || isItem === false,
  )
  const [row, finding] = found.find(([, { role }]) => role === 'total') ?? found[0] ?? []
  if (!row) return new Set()
  const describe = ({ match, cells: [key, number, label] }: typeof row) =>
    `${formatLocation(match.location)} (“${`${label ?? key} ${number}`.trim().slice(0, 60)}”)`
  if (totals === 'leave-out') {
    const sum = found.find(([, { isSumOnly }]) => isSumOnly)
    if (sum) throw totalRowFault(describe(sum[0]), sum[1])
    reading.explain(`${found.length} of ${rows.length} values were left out as totals, such as ${describe(row)}`)
    return new Set(found.map(([{ match }]) => match))
  }
  if (finding?.role === 'total') throw totalRowFault(describe(row), finding)
  reading.explain(mayBeTotalWarning(describe(row), finding))
  return new Set()
}

/** Returns a warning if newer items at the end of a list lack the value, as they do when a series has stopped. */
function describeOlderItem(json: Json, location: Location, config: JsonSelectConfig): string | undefined {
  const depth = location.findIndex((key) => typeof key === 'number')
  const list = depth < 0 || /\[-?\d/.test(config.path) ? undefined : valueAt(json, location.slice(0, depth))
  if (!Array.isArray(list)) return undefined
  const [own = '', atEnd = ''] = [list[Number(location[depth])], list.at(config.take === 'last' ? -1 : 0)].map((item) =>
    textsIn(item).find(isDate),
  )
  return own === atEnd ? undefined : describeOlderRow(own, own, { of: (text) => ({ text, place: '' }), sample: [own, atEnd] }, config)
}

function sharedLength(a: Location, b: Location): number {
  const differing = a.findIndex((key, at) => key !== b[at])
  return differing < 0 ? a.length : differing
}

const valueAt = (json: Json, location: Location): Json | undefined =>
  location.reduce<Json | undefined>((at, key) => (Array.isArray(at) ? at[Number(key)] : isJsonObject(at) ? at[key] : undefined), json)

/** Returns the first short texts in an item. */
function textsIn(item: Json | undefined, depth = 0): string[] {
  if (typeof item === 'string') return item.length <= 80 ? [item] : []
  const parts = depth === MAX_LABEL_DEPTH ? [] : Array.isArray(item) ? item : isJsonObject(item) ? Object.values(item) : []
  return parts
    .slice(0, MAX_LABELS)
    .flatMap((part) => textsIn(part, depth + 1))
    .slice(0, MAX_LABELS)
}
