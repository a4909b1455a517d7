import { Fault } from '../kit'
import { unicodePattern } from '../kit/standards/unicode/pattern'
import { EXPONENT, findNumbers } from './find-numbers'
import { compilePattern, type Part } from './pattern'

/** How many characters on each side of a match are searched for the number that contains it. */
const CONTEXT_CHARS = 100
/** Matches the mantissa of a numeric match, before an exponent that may itself be truncated. */
const MANTISSA = /^[\s+\-−–\d.,'’_]*\d[.,]?(?=(?:[eE][+\-−–]?\d*)?\s*$)/
const TRAILING_EXPONENT = unicodePattern(new RegExp(`^\\d*(?:\\.\\d+)?(${EXPONENT})(?![\\p{L}\\p{N}_])`, 'u'))
/** The pattern for an optional exponent. */
const WITH_EXPONENT = '(?:[eE][+-]?[0-9]+)?'

/**
 * Describes the matches that are only part of a longer number, or returns undefined if there are none.
 * @throws {Fault} `number_cut` if an exponent was left out, which is never intended.
 */
export function describeCuts(text: string, parts: readonly Part[], config: { pattern: string; group: string }): string | undefined {
  const cuts = parts.flatMap((part) => {
    const mantissa = part.text.length > CONTEXT_CHARS ? undefined : MANTISSA.exec(part.text)?.[0]
    if (mantissa === undefined) return []
    refuseLostExponent(text, part, part.from + mantissa.length, config)
    const fullNumber = numberAround(text, part)
    return fullNumber === undefined || part.text.includes(fullNumber) ? [] : [`${part.text.trim()} is only part of ${fullNumber}`]
  })
  return cuts.length === 0 ? undefined : `${cuts.slice(0, 3).join('; ')}${cuts.length > 3 ? '; …' : ''}`
}

function refuseLostExponent(text: string, part: Part, mantissaEnd: number, { pattern, group }: { pattern: string; group: string }): void {
  const rest = TRAILING_EXPONENT.exec(text.slice(mantissaEnd, mantissaEnd + CONTEXT_CHARS))
  const end = mantissaEnd + (rest?.[0].length ?? 0)
  if (!rest || end <= part.from + part.text.length) return
  const fullNumber = text.slice(part.from, end)
  const surroundingText = text.slice(Math.max(0, part.from - 10 * CONTEXT_CHARS), end + 10 * CONTEXT_CHARS)
  const suggestedPattern = patternWithExponent(pattern, group, surroundingText, fullNumber)
  throw new Fault('number_cut', `“${pattern}” takes ${part.text} out of ${fullNumber}, and leaves out its exponent ${rest[1]}.`, {
    remedy:
      suggestedPattern === undefined
        ? `Add ${WITH_EXPONENT} after the digits in the pattern.`
        : `Use ${suggestedPattern} to match the whole number.`,
  })
}

/** Returns the pattern with an optional exponent added to the end of the group, if it then matches the whole number. */
function patternWithExponent(pattern: string, group: string, text: string, fullNumber: string): string | undefined {
  const ends = [...pattern.matchAll(/\)|$/g)].slice(0, 20)
  return ends
    .map(({ index }) => `${pattern.slice(0, index)}${WITH_EXPONENT}${pattern.slice(index)}`)
    .find((candidate) => {
      try {
        return compilePattern(candidate, group).first(text)?.text === fullNumber
      } catch {
        return false
      }
    })
}

/** Returns the number that contains a match, as the brick would find it without a pattern. */
function numberAround(text: string, { text: part, from }: Part): string | undefined {
  const start = Math.max(0, from - CONTEXT_CHARS)
  const { numbers, starts } = findNumbers(text.slice(start, from + part.length + CONTEXT_CHARS))
  const end = from - start + part.trimEnd().length
  return numbers.find((number, at) => {
    const begins = starts[at] ?? 0
    return begins <= from - start && end <= begins + number.length
  })
}
