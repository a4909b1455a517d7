import { constants } from 'node:fs'
import { copyFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { MARKS, PLACES } from '../../scripts/build/base-path/mark.mjs'
import { Refusal } from './errors.mjs'

/** Says that the folder is a copy, and once that is whole, of which build and for which path. */
const STAMP = 'made-for'
/** What a server at the root has written for itself. */
const CACHES = ['.next/cache', '.next/server/route-cache']

/**
 * Provides the web app for a path: the built one for the root, else a copy with the path put in. The built one is only read.
 * @param {string} built @param {string} copy where the copy is kept @param {string} basePath empty for the root
 * @returns {Promise<string>} the file of its server @throws {Refusal} where something else lies in the copy’s place
 */
export async function placeWeb(built, copy, basePath) {
  const stamp = path.join(copy, STAMP)
  const made = await readFile(stamp, 'utf8').catch(() => undefined)
  if (basePath === '') {
    if (made !== undefined) await empty(copy).then(() => rm(copy, { recursive: true }))
    return path.join(built, 'server.js')
  }
  const wanted = `${await readFile(path.join(built, '.next/BUILD_ID'), 'utf8')} ${basePath}`
  if (made !== wanted) {
    await mkdir(copy, { recursive: true })
    if (made === undefined && (await readdir(copy)).length > 0)
      throw new Refusal(
        `BASE_PATH needs ${copy} for a copy of the web app, and other files lie there. Move them, or choose another PHAT_DIR.`,
      )
    await empty(copy)
    await copyWith(basePath, built, copy)
    await writeFile(stamp, wanted)
  }
  return path.join(copy, 'server.js')
}

/** Leaves a blank stamp, so that a start which is cut short here is mended by the next. @param {string} copy */
async function empty(copy) {
  await writeFile(path.join(copy, STAMP), '')
  for (const name of await readdir(copy)) if (name !== STAMP) await rm(path.join(copy, name), { recursive: true })
}

/** Folders are made anew: copies of read-only ones could not be emptied. @param {string} basePath @param {string} built @param {string} copy */
async function copyWith(basePath, built, copy) {
  const places = new Map(Object.entries(JSON.parse(await readFile(path.join(built, PLACES), 'utf8'))))
  /** @param {string} folder */
  async function copyFolder(folder) {
    await mkdir(path.join(copy, folder), { recursive: true })
    for (const entry of await readdir(path.join(built, folder), { withFileTypes: true })) {
      const name = path.posix.join(folder, entry.name)
      const [from, to] = [path.join(built, name), path.join(copy, name)]
      if (CACHES.includes(name)) continue
      if (entry.isDirectory()) await copyFolder(name)
      else if (places.has(name)) await writeFile(to, putIn(basePath, await readFile(from, 'latin1'), places.get(name)), 'latin1')
      else await copyFile(from, to, constants.COPYFILE_FICLONE)
    }
  }
  await copyFolder('.')
}

/** @param {string} basePath @param {string} text @param {import('../../scripts/build/base-path/mark.mjs').Place[]} places */
function putIn(basePath, text, places) {
  let done = ''
  let from = 0
  for (const [at, length, marked] of places) {
    done += text.slice(from, at) + marked.replace(MARKS, (_, slash) => basePath.replaceAll('/', slash))
    from = at + length
  }
  return done + text.slice(from)
}
