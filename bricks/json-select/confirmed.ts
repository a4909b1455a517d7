import { type ConfigIssue, type ExecuteContext, Fault, type PortValues, parseType, readNumber, type Value } from '../kit'
import { fieldName } from '../kit/confirmed/describe'
import { confirmedReader, namingEmptyResponse } from '../kit/confirmed/reader'
import type { Confirmed } from '../kit/confirmed/schema'
import { TEXT_TYPES, type TextType } from '../kit/confirmed/text-types'
import { withPlainNumbers } from '../kit/json/plain-numbers'
import { readTimestamp } from '../kit/time/timestamp'
import { readJsonAs } from '../kit/typed-text'
import type { JsonSelectConfig } from './config'
import { asJson } from './take-from'

const EXPONENT = /^-?\d+(?:\.\d+)?e[-+]?\d{1,2}$/i

const readsOneValue = (confirmed: Confirmed | undefined): boolean => confirmed !== undefined && confirmed.rows?.take !== 'all'

const readsOneText = (confirmed: Confirmed | undefined): boolean => readsOneValue(confirmed) && confirmed?.value.as === 'text'

/** Returns the wire type that `textAs` gives a confirmed text, if that setting applies. */
export const typeOfText = ({ confirmed, textAs }: JsonSelectConfig): string | undefined =>
  textAs && readsOneText(confirmed) ? TEXT_TYPES[textAs] : undefined

/** Reports `mayBeEmpty` or `textAs` where it does not apply. */
export function findStrayOption({ confirmed, mayBeEmpty, textAs }: JsonSelectConfig): ConfigIssue | undefined {
  const code = 'bad_confirmation'
  if (mayBeEmpty && !readsOneValue(confirmed))
    return { code, path: 'mayBeEmpty', message: 'This applies only to a confirmed source that reads one value. Turn it off.' }
  if (textAs && !readsOneText(confirmed))
    return { code, path: 'textAs', message: 'This applies only to a confirmed source that reads one text. Clear it.' }
  return undefined
}

/** Reads the input as it was confirmed. With `mayBeEmpty`, a field that is null or empty gives null instead of a fault. */
export function selectConfirmed(confirmed: Confirmed, context: ExecuteContext<JsonSelectConfig, never>): PortValues {
  const { config, inputs } = context
  const { as, type, path } = confirmed.value
  try {
    const outputs = namingEmptyResponse(inputs.json, () => confirmedReader(confirmed, context)({ tree: asJson(inputs.json) }))
    const { value: read = null } = outputs
    const value = as === 'text' && type === 'number' ? inPlainDigits(read) : read
    return { ...outputs, value: config.textAs && typeof value === 'string' ? readTextAs(config.textAs, value, path) : value }
  } catch (error) {
    const isEmpty = error instanceof Fault && error.code === 'value_empty'
    if (!isEmpty || !config.mayBeEmpty) throw error
    context.explain(`${fieldName(path)} is still empty.`)
    return { value: null, ...(confirmed.time && { time: null }) }
  }
}

/** Removes the exponent from the text of a JSON number, or from each in a list. */
function inPlainDigits(text: Value): Value {
  if (Array.isArray(text)) return text.map(inPlainDigits)
  return typeof text === 'string' && EXPONENT.test(text) ? String(withPlainNumbers(readNumber(text))) : text
}

/** Reads a confirmed text as a type. @throws {Fault} `path_type`, `bad_value`, `address_checksum`. */
function readTextAs(type: TextType, text: string, path: string): Value {
  if (type !== 'time') return readJsonAs(parseType(TEXT_TYPES[type]), text, { name: path })
  const timestamp = readTimestamp(text)
  if (timestamp?.kind === 'instant') return timestamp.timeMs
  throw new Fault('path_type', `“${path}” holds “${text.slice(0, 40)}”, not a time with its zone.`, {
    remedy: 'Check the source, or clear “Read confirmed text as” and convert the text with a Time brick.',
  })
}
