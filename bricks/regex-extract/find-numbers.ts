import { unicodePattern } from '../kit/standards/unicode/pattern'

/** The numbers and other digit sequences found in a text. */
export interface FoundNumbers {
  /** The numbers as written, each with its sign, separators, fraction, exponent and multiplier. */
  numbers: string[]
  /** Where each of them begins. */
  starts: number[]
  /** Tokens with digits that are not numbers: names, dates, versions and ranges. */
  others: string[]
}

const SPACES = ' \u00a0\u2007\u2009\u202f'
const SIGN = '+\\-−–'
/** The pattern for an exponent, such as `e-8`. */
export const EXPONENT = `[eE][${SIGN}]?\\d+`
const CURRENCY = '(?:[A-Z]{0,3}\\p{Sc}\\s?)?'

/**
 * Matches a token: digit groups separated by spaces, or letters and digits joined by punctuation, such as `1.2e-7`, `2026-12-18` or
 * `COVID-19`.
 */
const TOKEN = unicodePattern(
  new RegExp(
    `(?<![\\p{L}\\p{N}_])\\d{1,3}(?:[${SPACES}]\\d{3}(?![\\p{L}\\p{N}_]))+(?:[.,]\\d+(?![\\p{L}\\p{N}_]))?|` +
      `[\\p{L}\\p{N}_]+(?:(?:[.${SIGN}]|(?<=\\d)[,'’:/](?=\\d))[\\p{L}\\p{N}_]+)*`,
    'gu',
  ),
)

/** Matches a number with any attached unit. Its digits are in groups of three, in Indian grouping, or ungrouped. */
const NUMBER = unicodePattern(
  new RegExp(
    `^(?:\\d{1,3}([.,'’_ ])\\d{3}(?:\\1\\d{3})*(?:(?!\\1)[.,]\\d+)?|\\d{1,2}(?:,\\d{2})+,\\d{3}(?:\\.\\d+)?|\\d+(?:[.,]\\d+)?)` +
      `(?:${EXPONENT})?(?<unit>\\p{L}*)$`,
    'u',
  ),
)
/** Suffixes that are multipliers, and therefore part of the number. */
const MULTIPLIER_SUFFIX = /^(?:k|K|M|B|T|mn|bn|tn)$/
const ORDINAL = /^(?:st|nd|rd|th)$/

/** Matches what may follow a number and change its value: `× 10⁻⁷`, `million`, `½`, or the trailing minus of accounting. */
const TRAILING_MODIFIER = unicodePattern(
  new RegExp(
    `[${SPACES}]?(?:[×·]\\s?10(?:\\^|\\*\\*)?[${SIGN}⁺⁻]?[\\d⁰¹²³⁴-⁹]+|(?:thousand|million|billion|trillion|mn|bn|tn|mio|mrd|lakh|crore)(?![\\p{L}\\p{N}])|[¼-¾⅐-⅞])|[-−](?=\\s|$)`,
    'iuy',
  ),
)
/** Matches a leading sign, optionally followed by a currency. A space may follow the sign only where it cannot be a subtraction. */
const LEADING_SIGN = unicodePattern(new RegExp(`(?:(?<=(?:^|[:=([|;,])\\s*)[${SIGN}]\\s|[${SIGN}])${CURRENCY}$`, 'u'))
/** In accounting, parentheses around a number mean that it is negative. */
const OPENING = unicodePattern(new RegExp(`(?<=^|[\\s:=|;,])\\(${CURRENCY}$`, 'u'))
const CLOSING = unicodePattern(/\s?(?:\p{Sc}|[A-Z]{3})?\)/uy)
/** How many characters before a token are examined. */
const LOOKBEHIND_CHARS = 12

/** Finds the numbers in a text, in linear time. */
export function findNumbers(text: string): FoundNumbers {
  const found: FoundNumbers = { numbers: [], starts: [], others: [] }
  const tokens = TOKEN.for(text)
  const endings = { modifier: TRAILING_MODIFIER.for(text), closing: CLOSING.for(text) }
  tokens.lastIndex = 0
  for (let token = tokens.exec(text); token; token = tokens.exec(text)) {
    if (!unicodePattern(/\p{N}/u).test(token[0])) continue
    const number = numberAt(text, token.index, token[0], endings)
    if (number === undefined) found.others.push(token[0])
    else {
      found.numbers.push(text.slice(number.from, number.to).trim())
      found.starts.push(number.from)
      tokens.lastIndex = Math.max(tokens.lastIndex, number.to)
    }
  }
  return found
}

/** Returns the start and end of a token’s number, or undefined if the token is not a number. */
function numberAt(
  text: string,
  start: number,
  token: string,
  endings: Record<'modifier' | 'closing', RegExp>,
): { from: number; to: number } | undefined {
  const unit = NUMBER.exec(token.replace(new RegExp(`[${SPACES}]`, 'g'), ' '))?.groups?.unit
  const end = start + token.length
  const isPartOfPower = text.charAt(end) === '^' || /\^[-+−–]?$/.test(text.slice(Math.max(0, start - 2), start))
  if (unit === undefined || isPartOfPower || ORDINAL.test(unit) || /^0[xX]/.test(token)) return undefined
  // A leading point starts a fraction, unless it follows a letter, a digit or another point.
  const point = unicodePattern(/(?:^|[^\p{L}\p{N}.])\.$/u).test(text.slice(Math.max(0, start - 2), start)) ? 1 : 0
  let from = start - point
  let to = MULTIPLIER_SUFFIX.test(unit) ? end : end - unit.length
  if (unit === '') to += lengthAt(endings.modifier, text, end)
  const before = `${from > LOOKBEHIND_CHARS ? 'x' : ''}${text.slice(Math.max(0, from - LOOKBEHIND_CHARS), from)}`
  const closing = lengthAt(endings.closing, text, to)
  const opening = closing > 0 ? OPENING.exec(before) : null
  if (opening) to += closing
  const sign = opening ?? LEADING_SIGN.exec(before)
  if (sign) from -= sign[0].length
  return { from, to }
}

function lengthAt(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at
  return pattern.exec(text)?.[0].length ?? 0
}
