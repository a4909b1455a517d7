import * as z from 'zod'
import { ACCOUNT_TYPE } from './chains/accounts'
import { Fault } from './fault'
import { fillValuesSetting } from './numbers/fill-values'
import { unitSetting } from './numbers/number-settings'
import { type DecimalMark, detectDecimalMarks, readWrittenNumber } from './numbers/written-number'
import { asOptionalAs } from './optional'
import { dateOrderSetting } from './time/date-order'
import type { WireType } from './types/types'
import type { Value } from './types/values'

/** The settings with which the CSV and XML bricks turn the fields they found into a value. */
export const textFieldSettings = () => ({
  as: z
    .enum(['decimal', 'text', 'account'])
    .default('decimal')
    .meta({ title: 'Read as', widget: 'select', names: { account: 'Substrate account' } }),
  unit: unitSetting().meta({ title: 'Unit', widget: 'text', placeholder: 'USD', description: 'The unit of the number.' }),
  take: z
    .enum(['one', 'first', 'last', 'all'])
    .default('one')
    .meta({ title: 'If several match', widget: 'select', description: '“one” fails if several values match, and “all” outputs a list.' }),
  decimalMark: z.enum(['auto', 'point', 'comma']).default('auto').meta({
    title: 'Decimal mark',
    widget: 'select',
    description: '“auto” infers the mark from the numbers in the text, and rejects a number that stays ambiguous, such as 1,234.',
    advanced: true,
  }),
  empty: z.enum(['fault', 'skip']).default('fault').meta({
    title: 'If a value is empty',
    widget: 'select',
    description: '“skip” leaves out empty values and placeholders such as N/A. An empty value is never read as 0.',
    advanced: true,
  }),
  fillValues: fillValuesSetting(),
  totals: z
    .enum(['leave-out', 'parts', 'keep'])
    .optional()
    .meta({
      title: 'Total rows',
      widget: 'select',
      placeholder: 'leave out, and fail if unsure',
      names: { 'leave-out': 'leave out', parts: 'read only the rows they add up', keep: 'read as data' },
      description: 'Totals and subtotals, which a sum would count twice.',
      advanced: true,
    }),
  dateOrder: dateOrderSetting(),
})

/** The settings of {@link textFieldSettings}, with defaults applied. */
export type TextFieldConfig = z.output<z.ZodObject<ReturnType<typeof textFieldSettings>>>

/** What a document reveals about its decimal mark, beyond the fields that are read. */
export interface MarkContext {
  /** Groups of other texts in the document, the most closely related first. */
  related: readonly (() => Iterable<string>)[]
  /** Whether `1.234` is a fraction if no other number settles the question. */
  pointIsUsual: boolean
}

/** The largest text that the CSV and XML bricks read, in characters. It equals the largest reply that HTTP fetch allows. */
export const MAX_TEXT_LENGTH = 4_194_304

/** Returns the text at a brick's input, without a byte-order mark. @throws {Fault} `input_missing`, `bad_input`, `text_too_large`. */
export function documentText(value: Value | undefined): string {
  if (value === undefined) throw new Fault('input_missing', 'No text arrived.', { remedy: 'Wire the text of a response to this brick.' })
  if (typeof value !== 'string') throw new Fault('bad_input', 'The value is not text.', { remedy: 'Check what is wired to “value”.' })
  if (value.length > MAX_TEXT_LENGTH) throw textTooLarge(`${MAX_TEXT_LENGTH} characters`)
  return value.replace(/^\ufeff/, '')
}

/** The fault for a document beyond one of the limits, such as `100000 rows`. */
export const textTooLarge = (limit: string): Fault =>
  new Fault('text_too_large', `The text has more than ${limit}.`, {
    remedy: 'Request less data from the source, such as a shorter period.',
  })

/** Returns the wire type of the selected fields. */
export function fieldType({ as, unit, take }: TextFieldConfig): string {
  const type = as === 'account' ? ACCOUNT_TYPE : as === 'decimal' && unit !== '' ? `decimal(${unit})` : as
  return take === 'all' ? `list<${type}>` : type
}

/** Returns the output types of the CSV and XML bricks. `time` exists only if the settings say where a row has its time. */
export function fieldOutputs(input: WireType | undefined, value: string, hasTime: boolean): Record<string, string> {
  const time = value === 'json' || value.startsWith('list<') ? 'list<text>' : 'text'
  return { value: asOptionalAs(input, value), ...(hasTime && { time: asOptionalAs(input, time) }) }
}

/**
 * Returns a function that reads a number of the document, or gives undefined for other text. It throws `number_ambiguous`, unless it is
 * `lenient`: it then assumes a decimal point, which suits numbers that are only compared and never output.
 */
export function numberReader(mark: DecimalMark | 'auto', context: MarkContext, lenient?: 'lenient') {
  const inferMark = markInference(context)
  return (text: string): string | undefined => readWrittenNumber(text, mark, () => inferMark(text) ?? (lenient && 'point'))
}

/** Returns a function that gives the decimal mark of an ambiguous number, if the document shows it. */
function markInference({ related, pointIsUsual }: MarkContext) {
  let detectedMarks: DecimalMark[] | undefined
  return (text: string): DecimalMark | undefined => {
    detectedMarks ??= related.reduce<DecimalMark[]>((marks, texts) => (marks.length > 0 ? marks : detectDecimalMarks(texts())), [])
    if (detectedMarks.length === 1) return detectedMarks[0]
    return detectedMarks.length === 0 && pointIsUsual && text.includes('.') ? 'point' : undefined
  }
}
