import { formatPath, type Step } from '../../../bricks/kit/confirmed/path'
import { looksNumeric } from '../../../bricks/kit/confirmed/read-value'
import type { Source } from '../../../bricks/kit/confirmed/source'
import { normalizeName } from '../../../bricks/kit/json/json-fields'
import { SCORE_NAME } from './field-names'
import { type Field, fieldsBelow, isPlainNumber } from './fields'
import { looksLikeTime } from './propose-time'

/** Names that the value often has, the most likely first. */
const LIKELY_NAMES = [
  /^(?:price|last|last price|rate|value|obs value|close|balance|amount|result|score)$/,
  /\b(?:price|preis|prix|rate|kurs|value|wert|close|balance|amount|betrag|reserves?|score|goals|usd|eur|temp\w*)\b/,
]
const UNLIKELY_NAME =
  /\b(?:id|code|status|version|jsonrpc|count|page|limit|offset|rank|nr|no|year|lat\w*|lon\w*|elevation|decimals|change|volume)\b/
const SEARCHED_ITEMS = 300

/** A value that the user may mean. `isNamed` says that one of their words is the name of its field. */
export interface ValueSuggestion {
  path: string
  text: string
  isNamed: boolean
}

/** Ranks the numbers of a response by how likely each is the value. Of a column, it gives the row that the words name, or else the first. */
export function suggestValues(source: Source, words: readonly string[] = []): ValueSuggestion[] {
  const names = new Set(words.map(normalizeName).filter((name) => name !== ''))
  const all = fieldsBelow(source, [], undefined, (list) => list.slice(0, SEARCHED_ITEMS).keys())
  const parentOf = (steps: readonly Step[]) => formatPath(steps.slice(0, -1))
  const namedItems = new Set(all.filter(({ text }) => names.has(normalizeName(text))).map(({ steps }) => parentOf(steps)))
  const isNamed = ({ name }: Field) => names.has(normalizeName(name))
  const isAwaited = ({ value, name }: Field) => value === null && SCORE_NAME.test(name)
  const scoreOf = (field: Field) =>
    20 * Number(isNamed(field)) +
    8 * Number([...names].some((name) => name.length > 2 && normalizeName(field.name).includes(name))) +
    6 * Number(namedItems.has(parentOf(field.steps)) || field.steps.slice(0, -1).some((step) => names.has(normalizeName(String(step))))) +
    2 * LIKELY_NAMES.filter((pattern) => pattern.test(field.name)).length -
    3 * Number(UNLIKELY_NAME.test(field.name)) -
    5 * Number(!isPlainNumber(field.value) && !isAwaited(field))
  const ranked = all
    .filter((field) => (looksNumeric(field.value) && !looksLikeTime(field)) || isAwaited(field))
    .map((field) => ({ field, score: scoreOf(field) }))
    .sort((a, b) => b.score - a.score)
  const columns = new Map<string, Field>()
  for (const { field } of ranked) {
    const column = formatPath(field.steps.map((step, at) => (typeof step === 'number' && at < field.steps.length - 1 ? 0 : step)))
    if (!columns.has(column)) columns.set(column, field)
  }
  return [...columns.values()].slice(0, 20).map((field) => ({ path: formatPath(field.steps), text: field.text, isNamed: isNamed(field) }))
}

/** Lists the numbers of a response in document order, without those that look like a time or an id. */
export const numbersIn = (source: Source): Field[] =>
  fieldsBelow(source, [], undefined, (list) => list.keys()).filter(
    (field) => looksNumeric(field.value) && !looksLikeTime(field) && !/\b(?:id|code|status|version|page|rank|year)\b/.test(field.name),
  )
