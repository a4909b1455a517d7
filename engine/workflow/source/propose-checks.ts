import { formatPath, ROW, type Step } from '../../../bricks/kit/confirmed/path'
import { looksNumeric } from '../../../bricks/kit/confirmed/read-value'
import { find, type Row, requireText, rowsAt, type Source, textAt } from '../../../bricks/kit/confirmed/source'
import { quoteList } from '../../../bricks/kit/documents/quote-list'
import type { Findings } from './choices'
import { CHANGING_NAME, ID_NAME, THING_NAME } from './field-names'
import { type Field, fieldsAround, fieldsBelow, fieldsOfRow, isFlatList, isPlainNumber, nameOf } from './fields'
import { isSeasonal, looksLikeTime } from './propose-time'
import { holdsDate } from './table/header'

/** Names of texts that say what a value is. */
const DESCRIPTION =
  /\b(?:currency|ccy|währung|units?|uom|einheit|symbol|ticker|pair|base|quote|asset|coin|market|instrument|inst id|product id|denom\w*|isin|station|country|series ?id|fiat|scale)\b|^(?:name|code|per)$/
/** A text such as USD or ETH-USD describes a value under any name, and so does the side of an amount in a bank statement. */
const CODES = new Set([...Intl.supportedValuesOf('currency'), 'BTC', 'ETH', 'USDT', 'USDC', 'CRDT', 'DBIT'])
const isCode = (text: string): boolean =>
  /^[A-Z]{3,5}(?:[-/_]?[A-Z]{3,5})?$/.test(text) &&
  [text, ...(text.length > 5 ? [text.slice(-3), text.slice(-4)] : [])].some((code) => CODES.has(code))
const EXPONENT_NAME = /^(?:decimals|expo|exponent|scale|unit mult)$/
/** Names under which a power of ten says how many units a price is for. */
const FACTOR_NAME = /^(?:multiplier|nominal|units?|quant|amount|per)$/
/** Names that show a record of trading, in which a quantity is what was traded, even if it happens to be 1. */
const TRADING_NAME = /\bvol(?:ume)?\b|trades\b|^(?:trade id|tid|side)$/
/** Names of flags with which a source says that its data is sound. */
const HEALTH_NAME = /^(?:success|ok|ripcord|has more|(?:is )?(?:stale|paused|halted|truncated|incomplete))$/
const SUCCESS_STATUS = /^(?:ok|success|0|1|200)$/i
const MAX_CHECKS = 10
export const POWER_OF_TEN = /^10{0,6}(?:\.0+)?$/

/** Whether a field with these texts gives the unit or the factor of a value, so that it must be checked although it differs between rows. */
export const statesScale = (field: readonly Step[], texts: readonly (string | undefined)[]): boolean =>
  /curr|ccy|unit/.test(nameOf(field)) || EXPONENT_NAME.test(nameOf(field)) || texts.every((text) => POWER_OF_TEN.test(text ?? ''))

/** Whether a field with this text says that the response is no error, and that its data is sound. */
export function statesHealth(field: readonly Step[], text: string): boolean {
  if (field.length === 1 && nameOf(field) === 'status') return SUCCESS_STATUS.test(text)
  return /^(?:true|false)$/.test(text) && HEALTH_NAME.test(nameOf(field))
}

/** Whether a field says what the value beside it is, such as a currency or a number of decimals, or that the response is no error. */
export function isDescription(field: Field): boolean {
  const { name, text, steps } = field
  if (steps.length === 1 && name === 'status') return SUCCESS_STATUS.test(text)
  if (
    text === '' ||
    text.length > 100 ||
    looksLikeTime(field) ||
    isSeasonal(field) ||
    CHANGING_NAME.test(name) ||
    /^(?:open|closed)$/i.test(text)
  )
    return false
  if (/^(?:true|false)$/.test(text)) return HEALTH_NAME.test(name)
  if (looksNumeric(text) && !THING_NAME.test(name) && !/series/.test(name))
    return EXPONENT_NAME.test(name) || (FACTOR_NAME.test(name) && POWER_OF_TEN.test(text))
  return !isPlainNumber(text) && (DESCRIPTION.test(name) || THING_NAME.test(name) || isCode(text) || (name === 'id' && !/\d/.test(text)))
}

/** Whether a text that all rows of a series share may only put their values into words, as “Low” does. A few rows agree by chance. */
export const mayGradeValue = ({ name, text }: Field, rowCount: number): boolean =>
  /\b(?:classification|rating|band|level|severity|risk|tendency|change|colou?r)$/.test(name) ||
  (rowCount < 10 &&
    /^(?:\p{L}\p{Ll}+(?: |$)){1,2}$/u.test(text) &&
    !ID_NAME.test(name) &&
    !/name|series|measure|metric|variable/.test(name))

/** Proposes the fields that must keep their text, because another text would change the meaning of the value. */
export function proposeChecks(source: Source, steps: readonly Step[], row: Row | undefined): Step[][] {
  const around = fieldsAround(source, steps, row)
  // A table of rates gives each for 1, 10 or 100 units, whatever it calls that column.
  const isFactorColumn = (field: Field) => {
    const { location } = find(source, field.steps, row)
    const at = field.steps.findLastIndex((step) => typeof step !== 'string')
    if (at < 0 || !POWER_OF_TEN.test(field.text)) return false
    const column = field.steps.map((step, index): Step => (index === at ? ROW : index < at && step === ROW ? (location[index] ?? 0) : step))
    const texts = rowsAt(source, column)
      .map((each) => textAt(source, column, each))
      .filter(looksNumeric)
    return new Set(texts).size > 1 && texts.every((text) => POWER_OF_TEN.test(text ?? ''))
  }
  const isTraded = ({ name, text }: Field) =>
    /(?:qty|quantity|size|amount|volume)$/.test(name) &&
    POWER_OF_TEN.test(text) &&
    around.some((other) => other.distance === 0 && other.name !== name && TRADING_NAME.test(other.name))
  const fields = around.filter((field) => {
    const parent = field.steps.slice(0, -1)
    if (/\bunits?\b/.test(nameOf(parent)) && field.name === nameOf(steps)) return true
    // Any other object beside the path describes its own values.
    const isNear =
      parent.every((step, at) => step === steps[at]) ||
      /\b(?:meta\w*|info|header|instrument|token|asset|currency|team|query|request|params|city|location)\b/.test(nameOf(parent))
    return isNear && !isTraded(field) && (isDescription(field) || isFactorColumn(field))
  })
  const attributes = fieldsBelow(source, steps, row, () => []).filter((field) => field.steps.length > steps.length && isDescription(field))
  return [
    ...findColumnName(source, steps, row),
    ...findUnitRows(source, steps, row),
    ...[...attributes, ...fields].map((field) => field.steps),
  ].slice(0, MAX_CHECKS)
}

/**
 * Returns the fields with the texts that they must keep. A proposed field is dropped if it holds a date, differs between the rows that are read, or,
 * unless it is a unit, among the `others`. Without `others`, the user has chosen the fields, and sees the refusal if one differs.
 */
export function readChecks(
  source: Source,
  fields: readonly Step[][],
  { read, others }: { read: readonly (Row | undefined)[]; others: readonly Row[] | undefined },
  { doubts }: Findings,
): [path: string, text: string][] {
  return [...new Map(fields.map((field) => [formatPath(field), field]))].flatMap(([path, field]): [string, string][] => {
    const { text } = requireText(source, field, read[0])
    if (!others) return [[path, text]]
    if (holdsDate(text)) return []
    const textsIn = (rows: readonly (Row | undefined)[]) => [...new Set(rows.map((row) => textAt(source, field, row) ?? ''))]
    const texts = textsIn([...read, ...others])
    const isUnit = statesScale(field, texts)
    if (texts.length > 1 && isUnit) doubts.push(`The rows differ in ${nameOf(field)}: ${quoteList(texts)}.`)
    return (isUnit ? textsIn(read) : texts).length === 1 ? [[path, text]] : []
  })
}

/** Finds the rows that describe the others in a table of names and values, such as “Currency, USD”. */
function findUnitRows(source: Source, steps: readonly Step[], row: Row | undefined): Step[][] {
  const list = steps.slice(0, -2)
  const column = steps.at(-1)
  const fields = row && steps.at(-2) === ROW && typeof row.key === 'number' ? fieldsOfRow(source, [...list, ROW], row) : []
  const label = fields.length === 2 ? fields.map((field) => field.steps.at(-1)).find((name) => name !== column) : undefined
  if (typeof label !== 'string' || column === undefined) return []
  const names = rowsAt(source, steps)
    .slice(0, 100)
    .flatMap((each) => textAt(source, [...list, ROW, label], each) ?? [])
  return names
    .filter((name) => /^(?:currency|units?|währung|einheit)$/i.test(name))
    .map((name): Step[] => [...list, { where: [[label, name]] }, column])
}

/** Finds the name of a value that is read by position, in a list of column names such as `{"columns": […], "data": [[…]]}`. */
function findColumnName(source: Source, steps: readonly Step[], row: Row | undefined): Step[][] {
  const [index, record] = [steps.at(-1), find(source, steps.slice(0, -1), row).value]
  if (typeof index !== 'number' || !isFlatList(record)) return []
  // The nearest list comes first, and among those one with a like name, as “outcomes” for “outcomePrices”. Other entries have their own.
  const stem = nameOf(steps).slice(0, 4)
  const listsIn = (start: Step[]) =>
    fieldsBelow(source, start, row, (list) => (isFlatList(list) || start.length === 0 ? [0] : []))
      .sort((a, b) => Number(b.name.startsWith(stem)) - Number(a.name.startsWith(stem)))
      .map((field) => field.steps.slice(0, -1))
  const header = [...steps.keys()]
    .reverse()
    .flatMap((length) => listsIn(steps.slice(0, length)))
    .find((each) => {
      const list = find(source, each, row).value
      return (
        list !== record &&
        isFlatList(list) &&
        list.length === record.length &&
        list.every((item) => typeof item === 'string' && !isPlainNumber(item))
      )
    })
  return header ? [[...header, index]] : []
}
