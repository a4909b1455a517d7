import { canonicalDecimal } from '../decimal'
import { type Attempts, tidy } from './reading'

/** How one mark can stand in a number: thousands in groups of three, a fraction, or either. */
type Marks = { groups: string; point: string }[]

/**
 * Plain decimals for a number as people type it: `0,5`, ` 5 `, `1e18`, `５`. `1,000` may be a thousand or one, so that both are named, and so may
 * be `5 %` where nothing says what is counted in.
 */
export function readingsOfNumber(written: string, { unit, whole = false }: { unit?: string | undefined; whole?: boolean } = {}): string[] {
  const text = tidy(written)
    .replace(/^[+]/, '')
    .replaceAll('−', '-')
    .replace(/^[$€£¥]\s*/, '')
  const percent = /^(.*?)\s*%$/.exec(text)?.[1]
  const plain =
    percent ?? (unit !== undefined && text.toLowerCase().endsWith(unit.toLowerCase()) ? text.slice(0, -unit.length).trim() : text)
  const found = [...new Set(marksOf(plain, whole).flatMap((marks) => numberOf(plain, marks) ?? []))]
  if (percent === undefined || unit === '%') return found
  return found.flatMap((number) => [number, canonicalDecimal(`${number}e-2`)])
}

const GROUPED = /^-?[1-9]\d{0,2}(?:([,.' _])\d{3})(?:\1\d{3})*$/

function marksOf(text: string, whole: boolean): Marks {
  const commas = text.split(',').length - 1
  const points = text.split('.').length - 1
  // The last of two marks stands before the fraction: 1,234.5 and 1.234,5.
  if (commas > 0 && points > 0)
    return text.lastIndexOf(',') < text.lastIndexOf('.') ? [{ groups: ',', point: '.' }] : [{ groups: '.', point: ',' }]
  const mark = commas > 0 ? ',' : '.'
  if (!GROUPED.test(text)) return [{ groups: '', point: mark }]
  const grouped = { groups: GROUPED.exec(text)?.[1] ?? '', point: '' }
  // A point is what settings write before a fraction, and a whole number has none.
  return commas === 1 && !whole ? [grouped, { groups: '', point: ',' }] : points === 1 && !whole ? [{ groups: '', point: '.' }] : [grouped]
}

function numberOf(text: string, { groups, point }: Marks[number]): string | undefined {
  const joined = (groups === '' ? text : text.replaceAll(groups, '')).replace(/(?<=\d)[ '_](?=\d{3}(?!\d))/g, '')
  const written = point === '' ? joined : joined.replace(point, '.')
  return /^-?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d{1,3})?$/.test(written) ? canonicalDecimal(written) : undefined
}

/** Readings for a setting that holds a number, as text or as a double. */
export function readingsForNumber(written: string, { unit, text }: { unit?: string | undefined; text: boolean }): Attempts {
  const numbers = readingsOfNumber(written, { unit, whole: !text })
  const readings = numbers
    .map((number) => ({ value: text ? number : Number(number), said: number }))
    .filter(({ value }) => value !== written)
  return readings.length === 0 ? [] : [readings]
}
