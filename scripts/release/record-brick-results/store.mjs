// Reads and writes the files in e2e/released/brick-results/, whose README describes them.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'

/** @typedef {import('./run-input.mjs').Input} Input */
/** @typedef {Record<string, (import('./digests.mjs').Recorded | null)[]>} Digests by `id@version` and input; null if it was not run */

const RESULTS_FOLDER = path.resolve(import.meta.dirname, '../../../e2e/released/brick-results')
const EXTENSION = '.json.br'

/** @param {string} file */
const read = (file) => (existsSync(file) ? JSON.parse(brotliDecompressSync(readFileSync(file)).toString()) : undefined)

/** @param {string} file @param {unknown} data */
function write(file, data) {
  const text = JSON.stringify(data)
  if (text === JSON.stringify(read(file))) return
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, brotliCompressSync(text))
}

/** @param {string} [folder] */
export function openStore(folder = RESULTS_FOLDER) {
  const fileOf = (/** @type {string} */ kind, /** @type {string} */ name) => path.join(folder, kind, name + EXTENSION)
  const digestsFile = path.join(folder, `digests${EXTENSION}`)
  return {
    /** @param {string} id @returns {Input[]} */
    readInputs: (id) => read(fileOf('inputs', id)) ?? [],
    /** Digests refer to inputs by position, so inputs are only ever appended. @param {string} id @param {Input[]} inputs */
    appendInputs: (id, inputs) => write(fileOf('inputs', id), [...(read(fileOf('inputs', id)) ?? []), ...inputs]),
    /** @returns {Digests} */
    readDigests: () => read(digestsFile) ?? {},
    /** @param {Digests} digests */
    writeDigests: (digests) => write(digestsFile, digests),
  }
}
