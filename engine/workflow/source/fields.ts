import { Fault, type Json, keysOf } from '../../../bricks/kit'
import { formatPath, parsePath, ROW, ROW_KEY, type Step } from '../../../bricks/kit/confirmed/path'
import { looksNumeric, splitNumber, typeOfValue } from '../../../bricks/kit/confirmed/read-value'
import { contentOf, find, type Row, type Source, textOf } from '../../../bricks/kit/confirmed/source'
import { TITLE_DATE } from '../../../bricks/kit/confirmed/titles'
import { isJsonObject } from '../../../bricks/kit/json/json-fields'
import { splitWords } from '../../../bricks/kit/tables/total-labels'

/** A single value of a response. `name` is its last field name, as lower-case words. */
export interface Field {
  steps: Step[]
  name: string
  value: Json
  text: string
}

const MAX_FIELDS = 5000
const MAX_DEPTH = 12
/** A list of single values up to this length may be a record whose fields have positions instead of names. */
export const MAX_TUPLE = 24

/** Returns the last field name of a path as lower-case words, such as “last updated” for `lastUpdated`. */
export const nameOf = (steps: readonly Step[]): string =>
  splitWords(String(steps.findLast((step) => typeof step === 'string' && step !== '#text') ?? ''))
    .replace(/[^\p{L}\d%]+/gu, ' ')
    .trim()
    .toLowerCase()

const QUOTATION = /^([^=\d]{0,8}10*[^=\d]{0,20}=\s*)?([^/=]{1,40}?)((?:\s*\/|\sper\s)[\d\s]*[\p{L}\p{Sc}][^/]{0,30})?$/u

/** Splits a quotation such as “1 USD = 0.92 EUR” or “$4.10/100 kg” into its number and the texts around it. */
export function splitQuotation(value: Json | undefined): { before: string; number: string; after: string } | undefined {
  const [, before = '', number = '', after = ''] = QUOTATION.exec(textOf(value)?.trim() ?? '') ?? []
  const isAmount = before !== '' || (after !== '' && /[.,\p{Sc}]/u.test(number) && !looksNumeric(value))
  return isAmount && looksNumeric(number) ? { before, number, after } : undefined
}

/** Whether a value is a number without letters beside it, as opposed to a label such as “Q1” or “10Y”. */
export const isPlainNumber = (value: Json | undefined): boolean =>
  typeOfValue(value) === 'hex' ||
  splitQuotation(value) !== undefined ||
  (looksNumeric(value) && !/^\p{L}[^\p{Sc}]*$/u.test(splitNumber(textOf(value) ?? '')?.symbol ?? ''))

/** Whether a value is a list of single values. */
export const isFlatList = (value: Json | undefined): value is Json[] =>
  Array.isArray(value) && value.every((item) => item === null || textOf(item) !== undefined)

/** Lists the single values at and below a place, in document order. `items` chooses the items of a list that are searched. */
export function fieldsBelow(
  source: Source,
  start: readonly Step[],
  row: Row | undefined,
  items: (list: Json[]) => Iterable<number>,
): Field[] {
  const fields: Field[] = []
  function visit(value: Json | undefined, steps: Step[]) {
    // The date in a title is no content of a row.
    if (value === undefined || steps.at(-1) === TITLE_DATE || fields.length >= MAX_FIELDS || steps.length > start.length + MAX_DEPTH) return
    const content = contentOf(source, value) ?? null
    const text = content === null ? '' : textOf(content)
    if (text !== undefined && (content === value || text !== '')) fields.push({ steps, name: nameOf(steps), value: content, text })
    if (Array.isArray(value)) for (const at of items(value)) visit(value[at], [...steps, at])
    else if (isJsonObject(value))
      for (const key of keysOf(value)) if (key !== '#text' || text === undefined) visit(value[key], [...steps, key])
  }
  visit(find(source, start, row).value, [...start])
  return fields
}

/** Lists the fields of a row, including its key if it has one. Lists inside the row are left out, unless the row is such a list. */
export function fieldsOfRow(source: Source, rowSteps: readonly Step[], row: Row): Field[] {
  const own = find(source, rowSteps, row).value
  const fields = fieldsBelow(source, rowSteps, row, (list) => (list === own ? list.slice(0, MAX_TUPLE).keys() : []))
  // A list's items take their name from the list, which says nothing about each of them.
  const named = fields.map((field) => ({ ...field, name: nameOf(field.steps.slice(rowSteps.length)) }))
  return typeof row.key === 'string' ? [{ steps: [...rowSteps, ROW_KEY], name: 'key', value: row.key, text: row.key }, ...named] : named
}

/** Lists the fields around a value, the nearest first: those of each object that contains it, without those in other lists. */
export function fieldsAround(source: Source, steps: readonly Step[], row: Row | undefined): (Field & { distance: number })[] {
  const seen = new Set([formatPath(steps)])
  const isRowList = (length: number) => steps[length] === ROW
  return [...steps.keys()].reverse().flatMap((length) => {
    const start = steps.slice(0, length)
    const own = find(source, start, row).value
    if (isRowList(length)) return []
    const fields =
      row && steps[length - 1] === ROW
        ? fieldsOfRow(source, start, row)
        : fieldsBelow(source, start, row, (list) => (list === own && isFlatList(list) ? list.slice(0, MAX_TUPLE).keys() : []))
    // The other rows of an object are no context for this one.
    const rowsAt = formatPath(steps.slice(0, steps.indexOf(ROW)))
    return fields.flatMap((field) => {
      const path = formatPath(field.steps)
      const isOtherRow =
        steps.includes(ROW) && !field.steps.includes(ROW) && formatPath(field.steps.slice(0, steps.indexOf(ROW))) === rowsAt
      if (seen.has(path) || isOtherRow) return []
      seen.add(path)
      return [{ ...field, distance: steps.length - length + field.steps.length - length - 2 }]
    })
  })
}

/** Parses a path that a user gave. Single quotes and a missing `$.` are accepted. @throws {Fault} `bad_path`. */
export function readPath(text: string): Step[] {
  const path = (text.startsWith('$') ? text : `$.${text}`)
    .replace(/"(?:[^"\\]|\\.)*"|'([^']*)'|\s+/g, (match, single) => (single === undefined ? match.trim() : JSON.stringify(single)))
    .replace(/==([\w.-]+)(?=[\]&])/g, '=="$1"')
  const steps = parsePath(path)
  if (steps) return steps
  throw new Fault('bad_path', `“${text.slice(0, 200)}” is not the path of a field.`, {
    remedy: 'Write a path such as $.data.price, $.rows[*].amount or $.rows[?@.code=="USD"].rate.',
  })
}

/** Reads a field of the choices. A bare name is a field of the rows or else the nearest of that name, and a path into one row applies to each. */
export function readField(text: string, source: Source, valueSteps: readonly Step[], row: Row | undefined): Step[] {
  const rowSteps = valueSteps.slice(0, valueSteps.indexOf(ROW) + 1)
  if (!text.startsWith('$') && row && find(source, [...rowSteps, text], row).value !== undefined) return [...rowSteps, text]
  const named = text.startsWith('$') ? undefined : fieldsAround(source, valueSteps, row).find((field) => field.steps.at(-1) === text)
  if (named && find(source, [text]).value === undefined) return named.steps
  const steps = readPath(text)
  if (steps.some((step) => step === ROW || typeof step === 'object')) return steps
  // The steps that both paths share become those of the value, which select by label where the clicked path has an index.
  const shared = valueSteps.findIndex((step, at) => {
    const own = steps[at]
    return step === ROW
      ? own === undefined
      : typeof step === 'string'
        ? step !== own
        : own !== step && own !== find(source, valueSteps, row).location[at]
  })
  const length = shared < 0 ? valueSteps.length : shared
  const joined = [...valueSteps.slice(0, length), ...steps.slice(length)]
  // A cell in the value’s own column, such as its heading, stands for itself.
  if (formatPath(joined) === formatPath(valueSteps)) return steps
  const list = find(source, joined.slice(0, -1)).value
  const isParallel =
    row && !joined.includes(ROW) && typeof row.key === 'number' && row.count > 1 && isFlatList(list) && list.length === row.count
  return isParallel ? [...joined.slice(0, -1), ROW] : joined
}

/** Returns the result, or undefined if reading it fails with a fault. */
export function attempt<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}
