import { readFile } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { Fault, type Json, readJsonText, readPlainJson, textOfBytes } from '../../bricks/kit'
import { type ParsedGraph, parseGraphFile } from '../graph/parse-graph'

/** Reads a file; “-” is standard input, which has no path to open when it is a socket. @throws {Fault} `no_file`. */
async function readBytes(file: string): Promise<Uint8Array> {
  try {
    return file === '-' ? await buffer(process.stdin) : await readFile(file)
  } catch (cause) {
    throw new Fault('no_file', `${file} cannot be read: ${cause instanceof Error ? cause.message : String(cause)}`, {
      remedy: 'Check the path and its permissions.',
      cause,
    })
  }
}

/** What `read` makes of a file’s text; its faults name the file. @throws {Fault} `no_file`, `not_text`, `not_json`, `too_deep`, `repeated_name`. */
export async function readFrom<T>(file: string, read: (text: string) => T): Promise<T> {
  const bytes = await readBytes(file)
  try {
    return read(textOfBytes(bytes))
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    throw new Fault(code, `${file === '-' ? 'Standard input' : file}: ${message}`, { remedy, cause: error })
  }
}

/** Reads a file as JSON with every digit kept. @throws {Fault} as {@link readFrom}. */
export const readJson = (file: string): Promise<Json> => readFrom(file, readJsonText)

/**
 * Reads a file as JSON with plain numbers, as settings and recordings have them. A number that loses digits is said on standard error.
 * @throws {Fault} as {@link readFrom}.
 */
export const readPlain = (file: string): Promise<unknown> =>
  readFrom(file, (text) => {
    const { value, losses } = readPlainJson(text)
    for (const loss of losses) {
      if (loss.code !== 'rounded_number') throw loss
      console.error(`${file}: ${loss.message} ${loss.remedy}`)
    }
    return value
  })

/** Reads a graph file; a file that holds no graph gives diagnostics. */
export const readGraph = async (file: string): Promise<ParsedGraph> => parseGraphFile(await readBytes(file))
