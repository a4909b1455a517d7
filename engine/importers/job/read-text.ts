import { parse, TomlError } from 'smol-toml'
import { Fault, isLosslessNumber, readJsonText, TextFault } from '../../../bricks/kit'
import { isFields } from './data'
import { badJob } from './refuse'

export const MAX_LEVELS = 100

/**
 * Removes copy-and-paste artefacts: zero-width characters, unusual line ends and spaces, and any text around a single code block. Line
 * numbers are preserved.
 */
export function cleanText(text: string): string {
  const plain = text
    .toWellFormed()
    .replace(/[\u200b\u200e\u200f\u2060\ufeff\0]/g, '')
    .replace(/\r\n?/g, '\n')
    .replace(/[\u00a0\u202f]/g, ' ')
  const [open, close, more] = plain.matchAll(/^[ \t]*(?:```|~~~).*$/gm)
  if (!open || more) return plain
  return plain.slice(0, open.index).replace(/.+/g, '') + plain.slice(open.index + open[0].length, close?.index)
}

/** Whether a text has a line that only a Chainlink job in TOML has. */
export const isToml = (text: string): boolean =>
  /^[ \t]*(?:type[ \t]*=[ \t]*["'“]\w+["'”][ \t]*(?:#.*)?$|(?:schemaVersion|observationSource)[ \t]*=)/m.test(text)

/** Parses TOML or JSON. A number too long for a double becomes a string. @throws {Fault} `bad_job`, `too_deep`. */
export function readData(text: string): unknown {
  try {
    return plain(isToml(text) ? readToml(text) : readJson(text), 0)
  } catch (error) {
    // Parser errors quote the text, which may contain a credential.
    const unquoted = (words: string) => words.replace(/“[^”]{4,}”|[\w+/=-]*\d[\w+/=-]{5,}|[\w+/=-]{16,}/g, '“…”')
    if (error instanceof TextFault)
      throw error.code === 'too_deep'
        ? error
        : badJob(`Line ${error.place.line}, column ${error.place.column}: ${unquoted(error.what)}`, unquoted(error.remedy))
    if (!(error instanceof TomlError)) throw error
    const what = error.message.split('\n')[0]?.replace('Invalid TOML document: ', '')
    throw badJob(
      `Line ${error.line}, column ${error.column} is not valid TOML: ${what}.`,
      'Fix that line, or copy the job’s definition again.',
    )
  }
}

/** Manuals often show tasks without their list’s brackets, and fields without their braces. */
function readJson(text: string): unknown {
  let mistake: unknown
  for (const whole of [text, `[${text}\n]`, `{${text}\n}`]) {
    try {
      return readJsonText(whole)
    } catch (error) {
      mistake ??= error
    }
  }
  throw mistake
}

function readToml(text: string): unknown {
  if ((text.match(/^[ \t]*schemaVersion[ \t]*=/gm)?.length ?? 0) > 1)
    throw badJob('The text contains several jobs.', 'Import one at a time.')
  // If there are no straight quotes, an editor has replaced them all with curly ones.
  return parse(text.includes('"') ? text : text.replace(/[“”]/g, '"'), { integersAsBigInt: 'asNeeded' })
}

function plain(value: unknown, level: number): unknown {
  if (level > MAX_LEVELS)
    throw new Fault('too_deep', `The file is nested more than ${MAX_LEVELS} levels deep.`, { remedy: 'Reduce its nesting.' })
  if (Array.isArray(value)) return value.map((item) => plain(item, level + 1))
  if (isFields(value)) return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, plain(item, level + 1)]))
  if (value instanceof Date) return value.toISOString()
  if (typeof value === 'string') return value.toWellFormed().replaceAll('\0', '')
  return typeof value === 'bigint' || isLosslessNumber(value) ? String(value) : value
}
