import type { Json } from '../../../bricks/kit'
import { formatPath, type Step } from '../../../bricks/kit/confirmed/path'
import { looksNumeric, splitNumber, typeOfValue } from '../../../bricks/kit/confirmed/read-value'
import type { ConfirmedValue } from '../../../bricks/kit/confirmed/schema'
import { textOf } from '../../../bricks/kit/confirmed/source'
import { declaredFills, judgeFillValues } from '../../../bricks/kit/numbers/fill-values'
import { type DecimalMark, detectDecimalMarks, isDottedDate, readWithMark } from '../../../bricks/kit/numbers/written-number'
import { PLACEHOLDER } from '../../../bricks/kit/tables/take-fields'
import type { Findings, SourceChoices } from './choices'
import { type Field, nameOf, splitQuotation } from './fields'
import type { OpenResponse } from './open-response'
import { isMissingCell } from './table/number-cell'

const SYMBOL_UNITS: Readonly<Record<string, string>> = { '€': 'EUR', '£': 'GBP', '₹': 'INR', US$: 'USD', '%': 'percent' }
const MONEY_NAME = /price|balance|amount|amt|total|reserve|supply|available/
/** An id, a code or a count has no unit, whatever the fields beside it state. */
const UNITLESS_NAME = /\b(?:ids?|code|zip|ref|reference|nonce|sequence|version|count)$|\w (?:number|num|no|nr)$|^(?:number of|num) /
const CURRENCIES = '(?:usd|eur|gbp|jpy|chf|cad|aud|cny|inr)'
const CURRENCY = new RegExp(`(?<!\\bper )\\b${CURRENCIES}\\b`)
/** A name such as “eur usd” is that of an exchange rate, whose first currency is not its unit. */
const CURRENCY_PAIR = new RegExp(`\\b${CURRENCIES} (?:to |in )?${CURRENCIES}\\b`)

/** The value that is read, the others of its column, and the fields around it. */
export interface Column {
  steps: readonly Step[]
  own: Json | undefined
  values: readonly (Json | undefined)[]
  around: readonly Field[]
  /** The paths of the fields that tell its row from the others. */
  pickedBy: readonly string[]
}

/** Whether a text stands for a missing value. */
export const isPlaceholder = (text: string): boolean =>
  isMissingCell(text) || PLACEHOLDER.test(text) || /^(?:MM|x|\?|#\w+[!?]?)$/.test(text)

/** Whether a text is a number once the marks around it are removed, as “9800.50*”, “~12” and “75 (e)” are. */
export const isMarkedNumber = (text: string): boolean =>
  looksNumeric(text.replace(/^[*~≈<>≤≥]+|\s*(?:[*†‡#\p{No}]+|[([][^()[\]]{1,20}[)\]])$/gu, ''))

/** Proposes how the value is written: its type, decimal mark, symbol, unit and marks for missing values. */
export function proposeNumber(
  response: OpenResponse,
  file: string,
  column: Column,
  choices: SourceChoices,
  findings: Findings,
): ConfirmedValue {
  const { steps, values } = column
  const hasValue = (value: Json | undefined) => !isPlaceholder(textOf(value)?.trim() ?? '')
  const sample = hasValue(column.own) ? column.own : (values.find(looksNumeric) ?? values.find(hasValue))
  const quotation = (choices.as ?? 'decimal') === 'decimal' ? splitQuotation(sample) : undefined
  if (quotation) {
    const { before, number, after } = quotation
    const numbers = { ...column, own: number, values: values.map((value) => splitQuotation(value)?.number ?? value) }
    return { ...proposeNumber(response, file, numbers, choices, findings), ...(before && { before }), ...(after && { after }) }
  }
  const isBool = /^(?:true|false)$/.test(textOf(sample) ?? '')
  const as = choices.as ?? (sample === undefined || looksNumeric(sample) ? 'decimal' : isBool ? 'bool' : 'text')
  const written = typeOfValue(sample)
  const type = written === 'hex' && as === 'text' ? 'text' : written
  const base = { path: formatPath(steps), as, ...(type && { type }), ...(values.includes(undefined) && { mayBeAbsent: true as const }) }
  if (as !== 'decimal') return { ...base, ...(choices.missing?.length && { missing: choices.missing }) }

  const texts = values.map((value) => textOf(value)?.trim() ?? '')
  const numbers = texts.flatMap((text) => splitNumber(text) ?? [])
  const digits = numbers.map((number) => number.digits)
  const proposed = type === 'text' ? (choices.decimalMark ?? proposeMark(response, digits, column, findings)) : 'point'
  const mark = proposed ?? 'point'
  const isGrouped = digits.some((text) => text.includes(mark === 'point' ? ',' : '.'))
  const symbol = (type === 'text' && splitNumber(textOf(sample) ?? '')?.symbol) || ''
  const read = digits.flatMap((text) => readWithMark(text, mark) ?? [])
  const { fills, suspects } = judgeFillValues(read, undefined)
  const declared = response.format === 'json' ? [] : declaredFills(file.slice(0, 20_000).split('\n'))
  const placeholders = texts.filter((text) => text !== '' && isPlaceholder(text))
  const missing = choices.missing ?? [...new Set([...placeholders, ...fills, ...declared])].slice(0, 20)
  const suspect = [...fills, ...suspects].find((text) => !missing.includes(text))
  if (suspect) findings.doubts.push(`${suspect} stands out. If it means “no value”, add it to the marks for missing values.`)
  const unit = choices.unit ?? proposeUnit(symbol, column)
  return {
    ...base,
    ...(unit && { unit }),
    ...(mark === 'comma' && { decimalMark: mark }),
    ...(proposed === undefined && { eitherMark: true }),
    ...(type === 'text' && (choices.thousandsSeparator ?? isGrouped) && { thousandsSeparator: true }),
    ...(symbol && { symbol }),
    ...(choices.when &&
      steps.some(
        (step) => /\b(?:scores?|goals|votes|seats)\b/.test(nameOf([step])) || (choices.final && /\b(?:home|away)\b/.test(nameOf([step]))),
      ) &&
      !read.some((text) => text.includes('.')) && { whole: true }),
    ...(numbers.some(({ inParentheses }) => inParentheses) && { negativeInParentheses: true }),
    ...(missing.length > 0 && { missing }),
  }
}

/** Returns undefined if the column has only whole numbers, and the file may be from a locale with a decimal comma. */
function proposeMark(
  response: OpenResponse,
  digits: readonly string[],
  { around }: Column,
  { questions }: Findings,
): DecimalMark | undefined {
  const [proven, other] = detectDecimalMarks(digits)
  if (proven && !other) return proven
  const doubtful = digits.find((text) => /[.,]/.test(text))
  const nearby = detectDecimalMarks(around.map(({ text }) => text).filter((text) => !isDottedDate(text)))
  const isEuropean = response.csv?.delimiter === 'semicolon' || around.some(({ text }) => isDottedDate(text))
  const likely = nearby.length === 1 && nearby[0] ? nearby[0] : isEuropean ? 'comma' : 'point'
  if (doubtful === undefined) return nearby.length === 1 || likely === 'point' ? likely : undefined
  if (!other && (nearby.length === 1 || (likely === 'point' && !doubtful.includes(',')))) return likely
  questions.push({
    choice: 'decimalMark',
    text: `Which number is “${doubtful}”?`,
    options: (['point', 'comma'] as const).flatMap((decimalMark) => {
      const number = readWithMark(doubtful, decimalMark)
      return number === undefined ? [] : [{ label: `${number} (decimal ${decimalMark})`, choices: { decimalMark } }]
    }),
  })
  return likely
}

function proposeUnit(symbol: string, { steps, around, pickedBy }: Column): string | undefined {
  const valueName = nameOf(steps)
  if (symbol === '' && UNITLESS_NAME.test(valueName)) return undefined
  const isPercentage = /%|\b(?:percent\w*|pct)\b/.test(valueName)
  // In a list of exchange rates, the currency names the row, and is not the unit.
  const namesRow = (own: readonly Step[]) => pickedBy.join() === formatPath(own) && !MONEY_NAME.test(valueName)
  const stated = around.find(
    ({ name, text, steps: own }) =>
      /^(?:currency|unit|ccy)$/.test(name) &&
      (name === 'unit' || !(isPercentage || namesRow(own))) &&
      text !== '' &&
      own.length >= steps.length &&
      steps.slice(0, -1).every((step, at) => step === own[at]),
  )?.text
  const names = /price/.test(valueName) ? [valueName, nameOf(steps.slice(0, -1))] : [valueName]
  const words = names.filter((name) => !CURRENCY_PAIR.test(name)).join(' ')
  const named = isPercentage ? undefined : CURRENCY.exec(words)?.[0].toUpperCase()
  const unit = SYMBOL_UNITS[symbol] ?? (symbol || (/rate|kurs/.test(valueName) ? undefined : stated) || named)
  return unit !== undefined && /^[A-Za-z][\w.-]{0,31}$/.test(unit) ? unit : undefined
}
