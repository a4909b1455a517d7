/**
 * Up to version 2, Condition and Switch guessed a value’s type from its spelling, and took any number beside a time as milliseconds.
 * Version 1 also compared text letter by letter.
 */
import { isDecimal, type Verdict, type WireType } from '..'
import { comparisonKey } from '../types/same-value'
import { withoutOptional } from './operand'
import { checkComparedText, readComparedText } from './text'

/** A text that an earlier version compared with a value of `type`. */
interface StoredComparison {
  version: number
  type: WireType | undefined
  text: string
  ss58: boolean | undefined
}

export const COMPARED_BY_TYPE: Verdict = {
  verdict: 'corrected',
  change: 'Values are now compared by their type, so other spellings can match, and texts such as 1.1 and 1.10 differ.',
}

/** Returns `reinterpreted` if a text has a time that could be Unix seconds. */
export function judgeTimeUnit(type: WireType | undefined, text: string): Verdict | undefined {
  const [issue] = type ? checkComparedText('', type, text, { code: 'bad_value' }) : []
  return issue?.code === 'time_unit' ? { verdict: 'reinterpreted', change: `A time was read as milliseconds: ${issue.message}` } : undefined
}

/** Judges whether a text equals the same values as it did. */
export const judgeEquality = (comparison: StoredComparison): Verdict =>
  judgeTimeUnit(comparison.type, comparison.text) ?? (hasSameMatches(comparison) ? { verdict: 'same' } : COMPARED_BY_TYPE)

const NUMBER = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?\s*$/i
const ISO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?(?:Z|[+-]\d\d:\d\d)$/

function hasSameMatches({ version, type = { kind: 'json' }, text, ss58 }: StoredComparison): boolean {
  switch (withoutOptional(type).kind) {
    case 'decimal':
    case 'price':
      return NUMBER.test(text)
    case 'time':
      // Only Condition read a date. Switch refused one, unless its input was optional.
      return isDecimal(text) || (type.kind === 'time' && ISO_TIME.test(text))
    case 'bool':
      return text === 'true' || text === 'false'
    case 'text':
      return version > 1 && !NUMBER.test(text) && !(type.kind === 'optional' && text === 'null')
    case 'json':
      return version > 1 && /^(?!true|false|null)[a-z]/i.test(text)
    case 'address':
    case 'bytes': {
      // The brick reports a text that the type cannot read.
      if (checkComparedText('', type, text, { ss58, code: 'bad_value' }).length > 0) return true
      const { value } = readComparedText(type, text, ss58)
      const isSs58 = ss58 === true && /^[1-9A-Za-z]+$/.test(text) && withoutOptional(type).kind === 'address'
      const isOtherSpelling = typeof value === 'string' && comparisonKey(value) === comparisonKey(text)
      return value === text || isSs58 || (version > 1 && isOtherSpelling)
    }
    default:
      return false
  }
}
