import { renameSync, rmSync, writeFileSync } from 'node:fs'

/**
 * Writes a file whole: aside, then in the place of the old one. A kill or a full disk leaves the old file or the new; with `flush` a power cut, too.
 * @param {string} file @param {string | Uint8Array} content @param {{ flush: boolean }} how
 */
export function replaceFile(file, content, { flush }) {
  const aside = `${file}.new`
  try {
    writeFileSync(aside, content, { mode: 0o600, flush })
    renameSync(aside, file)
  } catch (error) {
    // Half a file would hold the room that is wanted.
    rmSync(aside, { force: true })
    throw error
  }
}
