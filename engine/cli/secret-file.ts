import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { Fault } from '../../bricks/kit/fault'

const MAX_BYTES = 64 * 1024

/**
 * Reads a file that holds a key, a password or a token, or standard input for “-”. Messages name the option and never the path, and errors
 * have no `cause`, because the “path” may be the secret itself.
 * @throws {Fault} `no_file`, `file_too_large`.
 */
export function readSecretFile(file: string, option: string): string {
  const bytes = readStart(file, option)
  if (bytes.length > MAX_BYTES)
    throw new Fault('file_too_large', `The file of ${option} is larger than ${MAX_BYTES / 1024} KiB.`, {
      remedy: 'Check that this is the right file.',
    })
  // Windows PowerShell redirects output as UTF-16. The decoder drops the byte order mark.
  const encoding = bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : 'utf-8'
  return new TextDecoder(encoding).decode(bytes)
}

function readStart(file: string, option: string): Uint8Array {
  let descriptor: number | undefined
  try {
    descriptor = file === '-' ? 0 : openSync(file, 'r')
    const stats = fstatSync(descriptor)
    if (stats.isFile() && file !== '-' && process.platform !== 'win32' && stats.mode & 0o044)
      console.error(`Warning: other users can read the file of ${option}. Restrict it with chmod 600.`)
    const bytes = new Uint8Array(MAX_BYTES + 1)
    let length = 0
    for (let count = 1; count > 0 && length < bytes.length; length += count) count = readBlocking(descriptor, bytes.subarray(length))
    return bytes.subarray(0, length)
  } catch (error) {
    throw new Fault('no_file', `The file of ${option} cannot be read (${codeOf(error)}).`, {
      remedy: `${option} takes the path of a file, never the secret itself. Check the path and its permissions.`,
    })
  } finally {
    if (descriptor) closeSync(descriptor)
  }
}

const codeOf = (error: unknown): string => (error instanceof Error && 'code' in error ? String(error.code) : 'unknown error')

/** Standard input may be a non-blocking pipe whose writer, such as a password manager, has not written yet. */
function readBlocking(descriptor: number, into: Uint8Array): number {
  for (;;) {
    try {
      return readSync(descriptor, into)
    } catch (error) {
      if (codeOf(error) !== 'EAGAIN') throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20)
    }
  }
}
