import { compilePath, Fault, type Json, type PathMatch, type PortValues, parseLossless, type Value } from '../kit'
import { find } from '../kit/confirmed/source'
import { quoteList } from '../kit/documents/quote-list'
import { isJsonObject } from '../kit/json/json-fields'
import { formatLocation, type PathGap } from '../kit/json/json-path-gaps'
import { keysOf } from '../kit/json/key-order'
import type { Reading } from '../kit/reading'
import type { JsonSelectConfig } from './config'
import { convert } from './convert'
import { checkItems } from './items'
import { selectFromMatches } from './take-from'
import { withStandardDefaults } from './typed-defaults'

type Entry = PathMatch | PathGap
type Explain = (reason: string) => void

/**
 * Selects values, and refuses missing data unless the settings say what to do with it.
 * @throws {Fault} `path_missing`, `item_missing`, `path_ambiguous`, `total_row`, and the faults of `convert`.
 */
export function select(json: Json, settings: JsonSelectConfig, reading: Reading): PortValues {
  const config = withStandardDefaults(settings)
  const { explain } = reading
  // A filter that picks one item is a lookup, for which the other items do not matter.
  const found = compilePath(config.path)
    .selectWithGaps(json)
    .filter((entry) => config.take === 'all' || !isGap(entry) || entry.gap !== 'filter')
  const totals = checkItems(
    json,
    found.flatMap((entry) => (isGap(entry) ? [] : [entry])),
    config,
    reading,
  )
  const entries = found.filter((entry) => isGap(entry) || !totals.has(entry))
  const isList = entries.some((entry) => !('gap' in entry) || entry.gap !== 'path')
  if (!isList) return { value: withoutMatch(json, entries, config, explain) }
  const values = config.take === 'all' ? allValues(entries, config, explain) : candidates(entries, config, explain)
  return values.length === 0 ? { value: withoutMatch(json, entries, config, explain) } : selectFromMatches(values, config, reading)
}

const isGap = (entry: Entry): entry is PathGap => 'gap' in entry

/** Null is a value of its own in JSON. It counts as missing for other types, and when missing items are skipped or replaced. */
const isMissing = (entry: Entry, { as, ifMissing }: JsonSelectConfig): boolean =>
  isGap(entry) || (entry.value === null && (ifMissing !== 'fail' || (as !== 'json' && as !== 'same')))

function allValues(entries: readonly Entry[], config: JsonSelectConfig, explain: Explain): Json[] {
  const missing = entries.filter((entry) => isMissing(entry, config))
  if (missing.length > 0) {
    if (config.ifMissing === 'fail') throw itemMissing(missing, entries.length)
    explain(
      `${missing.length} of ${entries.length} items had no value and ${config.ifMissing === 'skip' ? 'were skipped' : 'got the default'}`,
    )
  }
  return entries.flatMap((entry) => {
    if (!isGap(entry) && !isMissing(entry, config)) return [entry.value]
    return config.ifMissing === 'default' ? [readDefault(config.itemDefault, config)] : []
  })
}

/**
 * Returns the matches from which a single value is taken. A missing value matters only for the first or last item, because its neighbour
 * would be taken instead.
 */
function candidates(entries: readonly Entry[], config: JsonSelectConfig, explain: Explain): Json[] {
  const matches = entries.flatMap((entry) => (isGap(entry) ? [] : [entry.value]))
  const usesDefault = config.ifNone === 'default'
  if (matches.length === 0 || (usesDefault && matches.every((value) => value === null))) return []
  if (config.take === 'one') return matches
  // A bracket such as `['price','last']` lists alternatives, so an absent member is expected.
  const items = entries.filter((entry) => !isGap(entry) || entry.gap === 'item')
  if (config.ifMissing !== 'fail') return allValues(items, config, explain)
  const chosen = config.take === 'last' ? items.at(-1) : items[0]
  if (chosen && isGap(chosen)) throw itemMissing([chosen], items.length)
  return matches
}

function withoutMatch(json: Json, entries: readonly Entry[], config: JsonSelectConfig, explain: Explain): Value {
  const absent = entries.find(isGap)
  const isAll = config.take === 'all'
  if (config.ifNone === 'default') {
    explain(`nothing matches ${config.path}, so the default is used`)
    return defaultResult(config)
  }
  if (isAll && config.ifNone === 'empty' && absent?.gap !== 'path') {
    explain(`0 values match ${config.path}`)
    return []
  }
  if (absent)
    throw new Fault('path_missing', `Nothing matches “${config.path}”: there is no ${absent.at}.`, {
      remedy: `${listFields(json, absent)}Compare the path with the response. The source may have changed its format or returned an error.`,
    })
  const why = config.path.includes('?')
    ? 'no item passes the filter'
    : config.path.includes('..')
      ? 'no such field exists'
      : 'the list is empty'
  throw new Fault('path_missing', `Nothing matches “${config.path}”: ${entries.length > 0 ? 'no item has a value' : why}.`, {
    remedy: 'Compare the path with the response. If no match is normal for this source, set “If nothing matches”.',
    fixes: isAll ? [{ title: 'Output an empty list', settings: { ifNone: 'empty' } }] : [],
  })
}

/** Names the fields beside a missing one. */
function listFields(json: Json, { parent }: PathGap): string {
  const value = parent && find({ tree: json }, parent).value
  const fields = isJsonObject(value) ? quoteList(keysOf(value)) : ''
  return fields && `The fields there are ${fields}. `
}

function itemMissing(missing: readonly Entry[], count: number): Fault {
  const places = missing
    .slice(0, 3)
    .map((entry) => (isGap(entry) ? `${entry.at} ${entry.problem ?? 'is missing'}` : `${formatLocation(entry.location)} is null`))
  const moreSuffix = missing.length > 3 ? `, and ${missing.length - 3} more` : ''
  const message = `${missing.length} of ${count} items ${missing.length === 1 ? 'has' : 'have'} no value: ${places.join(', ')}${moreSuffix}.`
  return new Fault('item_missing', message, {
    remedy: 'Check the source, because the result would cover only part of the list. If this is normal, set “If an item has no value”.',
    fixes: [{ title: 'Skip items without a value', settings: { ifMissing: 'skip' } }],
  })
}

/** Parses the text of a default. @throws {Fault} `not_json`. */
export const readDefault = (text: string, { as }: JsonSelectConfig): Json => (as === 'json' || as === 'same' ? parseLossless(text) : text)

/** The result when nothing matches. If all matches are taken, the default is a JSON list or its only item. */
export function defaultResult(config: JsonSelectConfig): Value {
  const text = config.defaultValue
  if (config.take !== 'all') return convert(readDefault(text, config), config)
  const parsed = text.trimStart().startsWith('[') ? parseLossless(text) : readDefault(text, config)
  return (Array.isArray(parsed) ? parsed : [parsed]).map((item) => convert(item, config))
}
