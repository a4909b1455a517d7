import { Fault } from '../fault'
import { canonicalDecimal } from './decimal'

/** The character before a number's fraction. */
export type DecimalMark = 'point' | 'comma'

const grammar = (mark: string, group: string): RegExp =>
  new RegExp(
    `^[+-]?(?:(?:\\d+(?:[${mark}]\\d+)?|[${mark}]\\d+)(?:[eE][+-]?\\d{1,3})?|` +
      `(?:[1-9]\\d{0,2}([${group}'’ \u00a0\u2009\u202f])\\d{3}(?:\\1\\d{3})*|[1-9]\\d?(?:[${group}]\\d{2})+[${group}]\\d{3})(?:[${mark}]\\d+)?)$`,
  )
const GRAMMARS = { point: grammar('.', ','), comma: grammar(',', '.') }
const PLAIN = { point: /^(-?[1-9]\d{0,17})(?:\.(?=\d)(\d{0,18}?)0{0,18})?$/, comma: /^(-?[1-9]\d{0,17})(?:,(?=\d)(\d{0,18}?)0{0,18})?$/ }
const MAX_LENGTH = 400

/** Returns the canonical decimal of a number written with this decimal mark, optional thousands separators and a currency symbol. */
export function readWithMark(written: string, mark: DecimalMark): string | undefined {
  if (written.length > MAX_LENGTH) return undefined
  // Most numbers only lose their trailing zeros, which is several times faster than parsing them.
  const [, whole, fraction] = PLAIN[mark].exec(written) ?? []
  if (whole !== undefined) return fraction ? `${whole}.${fraction}` : whole
  const text = written.replace('−', '-').replace(/(?<=^[+-]?)[$€£¥₹]\s?|\s?[$€£¥₹]$/, '')
  if (!GRAMMARS[mark].test(text)) return undefined
  return canonicalDecimal(mark === 'point' ? text.replace(/[^\d.eE+-]/g, '') : text.replace(/[^\d,eE+-]/g, '').replace(',', '.'))
}

/** Whether a text is a date such as 20.11.2026 or 10.2026, as locales with a decimal comma write them. */
export const isDottedDate = (text: string): boolean =>
  /^(?:(?:[0-3]?\d\.[01]?\d|0\d|1[0-2])\.(?:19|20)|[0-3]\d\.[01]\d\.)\d\d(?!\d)/.test(text)

/** Returns the decimal marks that the texts use unambiguously. `48.25` implies a point, `1.234,5` a comma, and `1,234` neither. */
export function detectDecimalMarks(texts: Iterable<string>): DecimalMark[] {
  const marks = new Set<DecimalMark>()
  for (const text of texts) {
    if (text.length > 40 || /[eE]/.test(text)) continue
    const [point, comma] = [readWithMark(text, 'point'), readWithMark(text, 'comma')]
    if ((point === undefined) !== (comma === undefined)) marks.add(point === undefined ? 'comma' : 'point')
  }
  return [...marks]
}

/**
 * Reads a number with the given decimal mark, or with the only mark that fits it. If both fit and give different numbers, `inferMark`
 * decides. Returns undefined for a text that is not a number.
 * @throws {Fault} `number_ambiguous`.
 */
export function readWrittenNumber(text: string, mark: DecimalMark | 'auto', inferMark: () => DecimalMark | undefined): string | undefined {
  if (mark !== 'auto') return readWithMark(text, mark)
  const [point, comma] = [readWithMark(text, 'point'), readWithMark(text, 'comma')]
  if (point === undefined || comma === undefined || point === comma) return point ?? comma
  const inferred = inferMark()
  if (inferred !== undefined) return inferred === 'point' ? point : comma
  throw new Fault('number_ambiguous', `“${text}” is ${point} with a decimal point and ${comma} with a decimal comma.`, {
    remedy: 'Set “Decimal mark” to the one that the source uses.',
    fixes: [
      { title: `Read it as ${point}`, settings: { decimalMark: 'point' } },
      { title: `Read it as ${comma}`, settings: { decimalMark: 'comma' } },
    ],
  })
}
