import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Evidence } from '@/engine/core'
import { readPreviousRelease, readReleases, recordingsIn } from '../../scripts/release/release-list.mjs'

/** A JSON file of a release; who asks for it knows its shape. */
export const readReleased = <T>(folder: string, file: string): T => JSON.parse(readFileSync(path.join(folder, file), 'utf8'))

/** Every release, oldest first, with the folder of its fixtures. */
export const releases = readReleases().map((release) => ({
  ...release,
  folder: path.join(import.meta.dirname, release.commit),
}))

/** The newest release, which users upgrade from. */
export const previousRelease = readPreviousRelease()

/** The releases that have `file`. Earlier ones lack it, because they had no such feature. */
export const releasesWith = (file: string) => releases.filter(({ folder }) => existsSync(path.join(folder, file)))

/** The recordings that have `file`, including those in subfolders of a release. */
export const recordingsWith = (file: string) =>
  releases
    .flatMap(({ folder }) => recordingsIn(folder))
    .filter((folder) => existsSync(path.join(folder, file)))
    .map((folder) => ({ name: path.relative(import.meta.dirname, folder), folder }))

/** Returns evidence without its format’s header and its hash, which is all that may differ when a later release exports a run again. */
export const contentOfEvidence = ({ format: _format, base: _base, features: _features, contentHash: _hash, ...content }: Evidence) =>
  content
