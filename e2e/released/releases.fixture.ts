import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { readPreviousRelease, readReleases } from '../../scripts/release/release-list.mjs'

/** A JSON file of a release; who asks for it knows its shape. */
export const readReleased = <T>(folder: string, file: string): T => JSON.parse(readFileSync(path.join(folder, file), 'utf8'))

/** Every release, oldest first, with the folder of its fixtures. */
export const releases = readReleases().map((release) => ({
  ...release,
  folder: path.join(import.meta.dirname, release.commit),
}))

/** The newest release, which users upgrade from. */
export const previousRelease = readPreviousRelease()

/** The paths of a release's evidence files, relative to its folder. */
export const evidenceFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => /^evidence.*\.json$/.test(path.basename(file)))

/** The releases that have `file`. Earlier ones lack it, because they had no such feature. */
export const releasesWith = (file: string) => releases.filter(({ folder }) => existsSync(path.join(folder, file)))
