import { readAccount } from '../chains/accounts'
import { Fault } from '../fault'
import { fillWarning, isFillCandidate, judgeFillValues, selectedFillFault } from '../numbers/fill-values'
import type { Reading } from '../reading'
import { type MarkContext, numberReader, type TextFieldConfig } from '../text-fields'
import type { PortValues } from '../types/values'
import { asWarning } from '../warning'
import { bothEnds, describeOlderRow, type RowTimes, readRowTimes, type TextField } from './row-times'

/** What a document tells about the fields that the settings select. */
export interface FieldContext<Field> {
  /** The name of the column or element. */
  name: string
  marks: MarkContext
  /** The texts of the same column in all rows. */
  column(): readonly string[]
  /** The fill values that the document declares, as canonical decimals. */
  declaredFills: ReadonlySet<string>
  /** The times that the settings select, which are output. */
  times: RowTimes<Field> | undefined
  /** Looks for the rows’ dates if the settings select none. They serve only for a warning. */
  guessTimes(chosen: Field): RowTimes<Field> | undefined
  /** Throws if one of the fields that the result depends on cannot be trusted. */
  verify?(fields: readonly Field[]): void
}

/** What statistics offices and spreadsheets write in place of a missing number. */
export const PLACEHOLDER = /^(?:[.:–—-]{1,3}|#?n\/?a|n\/?d|nan|null|none)$/i

/**
 * Selects and converts fields as the settings prescribe, and returns the brick’s outputs. `fields` must not be empty.
 * @throws {Fault} `several_values`, `value_empty`, `not_a_number`, `number_ambiguous`, `fill_value`, and the faults of `readRowTimes`.
 */
export function takeFields<Field extends TextField>(
  fields: readonly Field[],
  config: TextFieldConfig,
  context: FieldContext<Field>,
  { explain }: Reading,
): PortValues {
  const { take, fillValues } = config
  const readNumber = numberReader(config.decimalMark, context.marks)
  const judge = fillJudge(fields, config, context)
  const isFill = (field: Field) => judge(field) === 'fill'
  const skip = (from: readonly Field[], isSkipped: (field: Field) => boolean, reason: string) => {
    const rest = from.filter((field) => !isSkipped(field))
    if (rest.length === 0 || rest.length === from.length) return from
    explain(`Skipped ${from.length - rest.length} of ${from.length} values as ${reason}.`)
    return rest
  }
  const filled = skip(fields, (field) => config.empty === 'skip' && isEmpty(field, config), 'empty')
  const kept = skip(filled, (field) => fillValues === 'leave-out' && isFill(field), 'fill values')
  const chosen = take === 'last' ? kept.slice(-1) : take === 'first' ? kept.slice(0, 1) : kept
  const [field, opposite] = [chosen[0], take === 'last' ? kept[0] : kept.at(-1)]
  const at = field ? fields.indexOf(field) : 0
  context.verify?.(take === 'last' ? fields.slice(at) : take === 'first' ? fields.slice(0, at + 1) : fields)
  if (take === 'one' && kept.length > 1) throw severalValues(kept)
  const values = chosen.map((field) => convert(field, fields, config, readNumber))
  const fill = chosen.find(isFill)
  const suspect = fill ?? chosen.find(judge)
  if (fill && (take !== 'all' || fillValues !== undefined)) throw selectedFillFault(fill.text, fill.place, !kept.every(isFill))
  if (suspect) explain(fillWarning(suspect.text, suspect.place))
  if (field && opposite && (take === 'first' || take === 'last')) {
    const times = context.times ?? context.guessTimes(field)
    const warning = times && describeOlderRow(field, opposite, times, config)
    if (warning) explain(asWarning(warning))
  }
  const output = (list: string[]) => (take === 'all' ? list : (list[0] ?? null))
  return { value: output(values), ...(context.times && { time: output(readRowTimes(chosen, context.times, config.dateOrder, explain)) }) }
}

const isEmpty = ({ text }: TextField, { as }: TextFieldConfig): boolean => text === '' || (as !== 'text' && PLACEHOLDER.test(text))

/** Returns a function that tells fill values and suspects from data. It reads the other numbers only once it meets a candidate. */
function fillJudge<Field extends TextField>(fields: readonly Field[], config: TextFieldConfig, context: FieldContext<Field>) {
  const read = numberReader(config.decimalMark, context.marks, 'lenient')
  let judged: ReturnType<typeof judgeFillValues> | undefined
  return ({ text }: TextField): 'fill' | 'suspect' | undefined => {
    if (config.as !== 'decimal' || config.fillValues === 'keep') return undefined
    const number = read(text) ?? ''
    if (context.declaredFills.has(number)) return 'fill'
    if (!isFillCandidate(number, fields.length === 1 ? context.name : '')) return undefined
    const others = () => (fields.length > 1 ? fields.map((field) => field.text) : [text, ...bothEnds(context.column())])
    judged ??= judgeFillValues(
      others().flatMap((other) => read(other) ?? []),
      config.fillValues,
    )
    if (!judged.fills.has(number)) return judged.suspects.has(number) ? 'suspect' : undefined
    // A single match is compared with its column. That may hold unrelated amounts, beside which a whole number such as 9999 proves little.
    return fields.length === 1 && config.fillValues === undefined && /^\d{4,6}$/.test(number) ? 'suspect' : 'fill'
  }
}

function convert(
  field: TextField,
  fields: readonly TextField[],
  config: TextFieldConfig,
  readNumber: (text: string) => string | undefined,
) {
  const { text, place } = field
  if (isEmpty(field, config))
    throw new Fault('value_empty', `There is no value at ${place}${text === '' ? '' : `, only “${text}”`}.`, {
      remedy: 'Check the source. If gaps are expected and other values match, set “If a value is empty” to skip.',
      fixes: fields.every((other) => isEmpty(other, config)) ? [] : [{ title: 'Skip empty values', settings: { empty: 'skip' } }],
    })
  if (config.as === 'account') return readAccount(text, 'bad_value', `at ${place}`)
  const value = config.as === 'text' ? text : readNumber(text)
  if (value !== undefined) return value
  const mark = config.decimalMark === 'auto' ? '' : ` with a decimal ${config.decimalMark}`
  throw new Fault('not_a_number', `“${text.slice(0, 60)}” at ${place} is not a number${mark}.`, {
    remedy: 'Check the selection and “Decimal mark”. For percent signs, suffixes or brackets, read it as text and add Parse number.',
  })
}

const severalValues = (kept: readonly TextField[]): Fault =>
  new Fault('several_values', `${kept.length} values match, starting with ${kept[0]?.place} and ${kept[1]?.place}.`, {
    remedy: 'Narrow the selection, or set “If several match” to first, last or all.',
    fixes: [
      { title: 'Take all as a list', settings: { take: 'all' } },
      { title: 'Take the first', settings: { take: 'first' } },
      { title: 'Take the last', settings: { take: 'last' } },
    ],
  })
