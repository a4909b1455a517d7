import { Fault } from '../kit'
import { unicodePattern } from '../kit/standards/unicode/pattern'
import { sniffDelimiter, sniffFormat, suggestReader } from '../kit/text-format'
import { findNumbers } from './find-numbers'
import type { Part } from './pattern'

/** How many characters on each side of a match are searched for the rest of its number. */
const CONTEXT_CHARS = 100
const NUMERIC = /^[\s+\-−–\d.,'’_]*$/
const DATE = /\d{4}([-/.])\d\d?\1\d\d?|\d\d?([-/.])\d\d?\2\d{4}/g
/** A minus before a number. A hyphen after a letter or digit joins a name, a date or a range instead. */
const MINUS = unicodePattern(/(?<![\p{L}\p{N}_\-−–])(?:[-−–]|&minus;|&#(?:45|8722);)(?=\p{Sc}?\.?\d)/gu)

/** Returns a pattern’s literal characters, without those that a class, a wildcard or an optional `-?` may match. */
const literalsOf = (pattern: string): string =>
  pattern.replace(/\\?-\?|\\([.-])|\\.|\[(?:\\.|[^\]])*\]|\{[\d,]*\}|\(\?(?:P?<\w+>|[a-zA-Z-]*:?)|\./g, '$1')

/**
 * Rejects matches that are only part of a number or a date, unless the pattern explicitly matches the omitted separator, as `(\d+)\.\d+`
 * does.
 * @throws {Fault} `number_cut`.
 */
export function refuseCutNumbers(text: string, parts: readonly Part[], pattern: string): void {
  const literals = literalsOf(pattern)
  const format = sniffFormat(text)
  const commasSeparate = format === 'json' || (format === 'csv' && sniffDelimiter(text) === ',')
  let quoted = false
  // Commas between fields are masked, so that the cells 100,200 are not taken for one number.
  const fields = commasSeparate
    ? text.replace(/\\"|[",]/g, (char) => {
        if (char === '"') quoted = !quoted
        return char === ',' && !quoted ? '|' : char
      })
    : text
  for (const part of parts) {
    if (part.text.length > CONTEXT_CHARS || !NUMERIC.test(part.text) || !/\d/.test(part.text)) continue
    const offset = Math.max(0, part.from - CONTEXT_CHARS)
    const surroundingText = fields.slice(offset, part.from + part.text.length + CONTEXT_CHARS)
    const from = part.from - offset + part.text.search(/\S/)
    const to = part.from - offset + part.text.search(/\d\D*$/) + 1
    const { numbers, starts } = findNumbers(surroundingText)
    const fullNumbers = numbers.map((whole, at) => ({ whole, start: starts[at] ?? 0, isDate: false }))
    // A pattern for digits alone, such as \d{4}, may be meant to take a year. A pattern that allows a fraction is not.
    if (format === 'csv' || /\[[^\]]*[.,][^\]]*\]|\\\./.test(pattern))
      for (const { 0: whole, index } of surroundingText.matchAll(DATE)) fullNumbers.push({ whole, start: index, isDate: true })
    for (const { whole, start, isDate } of fullNumbers) {
      if (to <= start || to > start + whole.length) continue
      const before = surroundingText.slice(start, Math.max(start, from)).replace(/^[(+]/, '')
      const after = surroundingText.slice(to, start + whole.length).replace(/^[.,]0{1,2}$|[^\d]*\)$/, '')
      // Only a lost sign or separator counts. Dropping digits, as \d\.\d{2} does, is deliberate truncation, and exponents have their own
      // check.
      const lostBefore = /[-−–]|[.,'’_/]|\d\s/.exec(before)?.[0]
      const lostAfter = /^(?:[^\deE\s]|\s\S)/.exec(after)?.[0]
      const isPrefixExplicit = lostBefore === undefined || literals.includes(lostBefore.slice(-1))
      const isSuffixExplicit =
        lostAfter === undefined || (literals.includes(lostAfter.slice(-1)) && part.matchEnd >= offset + start + whole.length)
      if (!isPrefixExplicit || !isSuffixExplicit)
        throw numberCut(`“${pattern}” takes ${part.text.trim()} out of ${isDate ? 'the date ' : ''}${whole}.`, text)
    }
  }
}

/**
 * Refuses a pattern that skips a number only because it is negative. The search is repeated on the text without its minus signs, and any
 * new match that starts where a sign was removed is such a number.
 * @throws {Fault} `number_cut`.
 */
export function refuseSkippedNegatives(text: string, parts: readonly Part[], pattern: string, search: (text: string) => Part[]): void {
  const originalOffsets = new Map<number, number>()
  let removed = 0
  const unsigned = text.replace(MINUS.for(text), (sign: string, at: number) => {
    const start = at - removed
    removed += sign.length
    const skip = unicodePattern(/\p{Sc}/u).test(text.charAt(at + sign.length)) ? 1 : 0
    originalOffsets.set(start + skip, at + sign.length + skip)
    return ''
  })
  if (removed === 0) return
  for (const { from, text: digits } of search(unsigned)) {
    const at = originalOffsets.get(from)
    if (at === undefined || !NUMERIC.test(digits) || !/\d/.test(digits)) continue
    if (!parts.some((part) => part.from <= at && at < part.from + part.text.length))
      throw numberCut(`“${pattern}” skips -${digits.slice(0, 40)}, because it does not match the minus sign.`, text)
  }
}

const numberCut = (message: string, text: string): Fault =>
  new Fault('number_cut', message, {
    remedy: `${suggestReader(text) ?? 'Match the whole number, as in (-?[0-9][0-9.,]*), and add Parse number.'} If the match is intended, set “Partial numbers” to allow.`,
  })
