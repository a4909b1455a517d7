import * as z from 'zod'
import { rangeOf } from '../kit/abi/values'
import { badFilter, type FilteredField, type Literal, readLiteral } from './literal'

/** The filter condition on one field. */
export interface Condition {
  holds(value: Literal): boolean
  /** The values that the condition lists. */
  named: readonly Literal[]
  /** Whether exactly the listed values pass, so that the RPC node can filter by topic. */
  isExactSet: boolean
}

const COMPARE: Readonly<Record<string, (value: Literal, bound: Literal) => boolean>> = {
  '<': (value, bound) => value < bound,
  '<=': (value, bound) => value <= bound,
  '>': (value, bound) => value > bound,
  '>=': (value, bound) => value >= bound,
}

/** Reads `a`, `a, b`, `!= a, b`, and for numbers `>= a` and `a..b`. Except on texts, `and` and `or` join them. @throws {Fault} `bad_filter`. */
export function readCondition(field: FilteredField, text: string): Condition {
  if (field.type === 'string') return readTerm(field, text)
  if (rangeOf(field.type) && /\d,\d/.test(text))
    throw badFilter(field, `“${text}” is ambiguous; write 1000 or 0.5 for one number, or put a space after each comma for several`)
  return anyOf(text.split(/\sor\s/i).map((choice) => allOf(choice.split(/\sand\s/i).map((term) => readTerm(field, term)))))
}

const anyOf = (all: readonly Condition[]): Condition => ({
  holds: (value) => all.some((one) => one.holds(value)),
  named: all.flatMap(({ named }) => named),
  isExactSet: all.every(({ isExactSet }) => isExactSet),
})

const allOf = (all: readonly Condition[]): Condition => ({
  holds: (value) => all.every((one) => one.holds(value)),
  named: all.flatMap(({ named }) => named),
  isExactSet: all.length === 1 && all.every(({ isExactSet }) => isExactSet),
})

function readTerm(field: FilteredField, text: string): Condition {
  const [, sign = '', rest = ''] = /^([<>=]=?|!=)?\s*(.*)$/s.exec(text.trim()) ?? []
  if (rest === '') throw badFilter(field, 'a value is missing')
  const isNumber = rangeOf(field.type) !== undefined
  const compare = COMPARE[sign]
  if (compare) {
    if (!isNumber) throw badFilter(field, `${sign} compares numbers, but the field’s type is ${field.type}`)
    if (rest.includes(',')) throw badFilter(field, 'join comparisons with “and” or “or”, not with a comma')
    const bound = readLiteral(field, rest)
    return { holds: (value) => compare(value, bound), named: [bound], isExactSet: false }
  }
  const listed = anyOf(
    itemsOf(field, rest).map((item) => (isNumber && item.includes('..') ? readRange(field, item) : equalTo(readLiteral(field, item)))),
  )
  return sign === '!=' ? { holds: (value) => !listed.holds(value), named: listed.named, isExactSet: false } : listed
}

const equalTo = (wanted: Literal): Condition => ({ holds: (value) => value === wanted, named: [wanted], isExactSet: true })

function readRange(field: FilteredField, text: string): Condition {
  const at = text.indexOf('..')
  const from = readLiteral(field, text.slice(0, at).trim())
  const to = readLiteral(field, text.slice(at + 2).trim())
  if (text.includes('...')) throw badFilter(field, `${text} is ambiguous; write a range with two dots, as in 0..5 or 0..0.5`)
  if (from > to) throw badFilter(field, `${text} must begin with the smaller number`)
  return { holds: (value) => value >= from && value <= to, named: [from, to], isExactSet: false }
}

function itemsOf(field: FilteredField, text: string): string[] {
  if (field.type === 'string' && /"|^['“‘]|\s(?:or|and)\s/.test(text)) {
    try {
      return z.array(z.string()).parse(JSON.parse(`[${text}]`))
    } catch {
      throw badFilter(field, 'put each text into straight double quotes, with commas between them: "one", "two and three"')
    }
  }
  const items = text.split(',').map((item) => item.trim())
  if (items.includes('')) throw badFilter(field, 'a value is missing beside a comma')
  return items
}
