import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { BASE_PATH_PLACEHOLDER } from './base-path/placeholder.mjs'

/**
 * Matches the end of a module in a minified chunk, which is a list of ids and functions: `[…,123,(e=>{…}),456,(e=>{…})]`. The server joins
 * the parts again, so a wrong or missed match only costs space.
 */
const END_OF_MODULE = /(?<=\}\))(?=,\d+,|\])/

/**
 * Replaces the browser's chunks with a pack that stores each module once. Turbopack merges a copy of every small module into each chunk
 * that needs it, which makes the chunks five times as large as their modules. app/_server/http-server/packed-chunks.ts serves the pack.
 * @param {string} web the folder of the build
 */
export function packBrowserChunks(web) {
  const folder = path.join(web, '.next/static/chunks')
  /** The number of each distinct part, by its text. @type {Map<string, number>} */
  const parts = new Map()
  /** @type {import('../../app/_server/http-server/packed-chunks').PackIndex} */
  const index = { offsets: [0], chunks: {} }
  let packLength = 0
  function addPart(/** @type {string} */ text) {
    const known = parts.get(text)
    if (known !== undefined) return known
    packLength += text.length
    index.offsets.push(packLength)
    parts.set(text, parts.size)
    return parts.size - 1
  }
  const scripts = readdirSync(folder).filter((name) => name.endsWith('.js'))
  for (const name of scripts.sort()) {
    // Latin-1 maps each byte to one character, so lengths are in bytes.
    const text = readFileSync(path.join(folder, name), 'latin1')
    // A chunk with the base path stays a file, because a start with BASE_PATH edits it.
    if (text.includes(BASE_PATH_PLACEHOLDER.slice(1))) continue
    index.chunks[name] = text.split(END_OF_MODULE).map(addPart)
    rmSync(path.join(folder, name))
  }
  const pack = path.join(web, '.next/packed-chunks')
  mkdirSync(pack)
  writeFileSync(path.join(pack, 'parts.txt'), [...parts.keys()].join(''), 'latin1')
  writeFileSync(path.join(pack, 'index.json'), JSON.stringify(index))
}
