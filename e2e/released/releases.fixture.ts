import { readFileSync } from 'node:fs'
import path from 'node:path'

/** A JSON file of a release; who asks for it knows its shape. */
export const readReleased = <T>(folder: string, file: string): T => JSON.parse(readFileSync(path.join(folder, file), 'utf8'))

/** Every release, oldest first, with the folder of its fixtures. */
export const releases = readReleased<{ version: string; commit: string }[]>(import.meta.dirname, 'releases.json').map((release) => ({
  ...release,
  folder: path.join(import.meta.dirname, release.commit),
}))

const newest = releases.at(-1)
if (!newest) throw new Error('e2e/released/releases.json lists no release.')

/** The newest release, which users upgrade from. */
export const previousRelease = newest
