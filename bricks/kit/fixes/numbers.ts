import { Fault } from '../fault'
import { canonicalDecimal } from '../numbers/decimal-text'
import { cleanPastedText, type SuggestionGroups } from './suggestion'

/** The possible interpretations of a number’s separators: `groups` separates thousands, and `point` starts the fraction. */
type Separators = { groups: string; point: string }[]

/**
 * Returns the canonical decimals that a typed number may mean, for input such as `0,5`, ` 5 `, `1e18` or `５`. Ambiguous input has several
 * results: `1,000` is 1000 or 1, and `5 %` is 5 or 0.05 unless `unit` is `%`.
 */
export function parseNumberCandidates(
  written: string,
  { unit, whole = false }: { unit?: string | undefined; whole?: boolean } = {},
): string[] {
  try {
    return candidatesOf(written, unit, whole)
  } catch (error) {
    // A number with too many digits, such as 1e999, has no correction.
    if (error instanceof Fault) return []
    throw error
  }
}

function candidatesOf(written: string, unit: string | undefined, whole: boolean): string[] {
  const text = cleanPastedText(written)
    .replace(/^[+]/, '')
    .replaceAll('−', '-')
    .replace(/^[$€£¥]\s*/, '')
  const percent = /^(.*?)\s*%$/.exec(text)?.[1]
  const plain =
    percent ?? (unit !== undefined && text.toLowerCase().endsWith(unit.toLowerCase()) ? text.slice(0, -unit.length).trim() : text)
  const found = [...new Set(separatorsOf(plain, whole).flatMap((separators) => numberOf(plain, separators) ?? []))]
  if (percent === undefined || unit === '%') return found
  return found.flatMap((number) => [number, canonicalDecimal(`${number}e-2`)])
}

const GROUPED = /^-?[1-9]\d{0,2}(?:([,.' _])\d{3})(?:\1\d{3})*$/

function separatorsOf(text: string, whole: boolean): Separators {
  const commas = text.split(',').length - 1
  const points = text.split('.').length - 1
  // If both separators occur, the last one is the decimal separator: 1,234.5 and 1.234,5.
  if (commas > 0 && points > 0)
    return text.lastIndexOf(',') < text.lastIndexOf('.') ? [{ groups: ',', point: '.' }] : [{ groups: '.', point: ',' }]
  const separator = commas > 0 ? ',' : '.'
  if (!GROUPED.test(text)) return [{ groups: '', point: separator }]
  const grouped = { groups: GROUPED.exec(text)?.[1] ?? '', point: '' }
  // A single comma is ambiguous, while a single dot is the decimal point, as in all settings. In an integer, both separate thousands.
  return commas === 1 && !whole ? [grouped, { groups: '', point: ',' }] : points === 1 && !whole ? [{ groups: '', point: '.' }] : [grouped]
}

function numberOf(text: string, { groups, point }: Separators[number]): string | undefined {
  const joined = (groups === '' ? text : text.replaceAll(groups, '')).replace(/(?<=\d)[ '_](?=\d{3}(?!\d))/g, '')
  const written = point === '' ? joined : joined.replace(point, '.')
  return /^-?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d{1,3})?$/.test(written) ? canonicalDecimal(written) : undefined
}

/** Suggests values for a numeric setting: as decimal strings if `text` is set, and otherwise as JavaScript numbers. */
export function suggestNumber(written: string, { unit, text }: { unit?: string | undefined; text: boolean }): SuggestionGroups {
  const numbers = parseNumberCandidates(written, { unit, whole: !text })
  const suggestions = numbers
    .map((number) => ({ value: text ? number : Number(number), label: number }))
    .filter(({ value }) => value !== written)
  return suggestions.length === 0 ? [] : [suggestions]
}
