import { readFileSync } from 'node:fs'
import type * as z from 'zod'
import { Fault, readPlainJson, textOfBytes } from '../../../bricks/kit'
import { writeFileAtomic } from '../supervisor/atomic-write'
import { describeWriteError, errorCode } from '../supervisor/errors'

/** Returns a file’s bytes, or undefined if it does not exist. @throws {Fault} `node_folder_unusable`. */
export function readIfPresent(file: string): Buffer | undefined {
  try {
    return readFileSync(file)
  } catch (cause) {
    if (errorCode(cause) === 'ENOENT') return undefined
    throw new Fault('node_folder_unusable', `Cannot read ${file}: ${describeWriteError(cause)}.`, {
      remedy: 'Give the file to the user that runs the node.',
      cause,
    })
  }
}

/** Replaces a JSON file durably. Only its owner can read it. @throws {Fault} `node_folder_unusable`. */
export const writePrivateJson = (file: string, value: unknown): void => writePrivateText(file, `${JSON.stringify(value, null, 2)}\n`)

/** The same for any text. */
export function writePrivateText(file: string, text: string): void {
  try {
    writeFileAtomic(file, text, { flush: true })
  } catch (cause) {
    throw new Fault('node_folder_unusable', `Cannot write ${file}: ${describeWriteError(cause)}.`, {
      remedy: 'Check the disk and the folder’s permissions.',
      cause,
    })
  }
}

/**
 * Reads a JSON file that holds credentials. Errors name only the field, because a parser’s message quotes the text around a mistake.
 * @throws {Fault} `settings_invalid`.
 */
export function readPrivateJson<Schema extends z.ZodType>(file: string, schema: Schema, missing: z.input<Schema>): z.output<Schema> {
  const bytes = readIfPresent(file)
  const invalid = (problem: string) =>
    new Fault('settings_invalid', `${file} ${problem}.`, { remedy: 'Correct the file, or delete it and enter its values again.' })
  let value: unknown = missing
  try {
    if (bytes) value = readPlainJson(textOfBytes(bytes)).value
  } catch {
    throw invalid('is not valid JSON')
  }
  const parsed = schema.safeParse(value)
  if (parsed.success) return parsed.data
  throw invalid(`has an invalid value at “${parsed.error.issues[0]?.path.join('.')}”`)
}
