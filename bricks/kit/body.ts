import { Fault } from './fault'
import { parseLossless } from './json'
import { spellValue } from './plain'
import type { Value } from './values'

const MAX_BYTES = 1_000_000
const SHOWN = 300

/** A wired value as the body of a message: a text as it is, anything else as JSON, or as a form’s fields. @throws {Fault} `bad_input`. */
export function bodyOf(value: Value, contentType: string): string {
  const text = typeof value === 'string' ? value : writeAs(value, contentType)
  if (new TextEncoder().encode(text).length > MAX_BYTES) throw unfit('has more than 1 MB', 'Select the part that is needed.')
  if (/^[^;]*[/+]json\b/i.test(contentType) && !isJson(text))
    throw unfit('is no JSON, which its type says', 'Wire JSON or a record instead of a text, or choose another type.')
  return text
}

/** As much of a body as a dry run shows. */
export const startOf = (body: string): string => (body.length > SHOWN ? `${body.slice(0, SHOWN).toWellFormed()}…` : body)

/** Whether a text is JSON. */
export function isJson(text: string): boolean {
  try {
    parseLossless(text)
    return true
  } catch {
    return false
  }
}

function writeAs(value: Value, contentType: string): string {
  if (!/^application\/x-www-form-urlencoded/i.test(contentType)) return spellValue(value)
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw unfit('has no fields, as a form has', 'Wire a record to it.')
  const fields: [string, Value][] = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
  return String(new URLSearchParams(fields.map(([name, field]) => [name, typeof field === 'string' ? field : spellValue(field)])))
}

const unfit = (why: string, remedy: string): Fault => new Fault('bad_input', `The body ${why}.`, { remedy })
