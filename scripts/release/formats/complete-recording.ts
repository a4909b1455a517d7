import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { recordingsIn } from '../release-list.mjs'
import { findUncovered } from './coverage'
import { computeDigests } from './digests'
import { openFixtures } from './fixture-formats'
import { readStoredFormats, STORED_FORMATS } from './stored-formats'

/**
 * Adds the test vectors and the list of stored formats to the recording in `folder`, and opens its files.
 * @param formats those of the release’s source
 * @param earlier those in the fixtures of earlier releases. Unreleased samples do not count, because the release did not write them.
 * @throws if the recording misses a format
 */
export async function completeRecording(folder: string, formats: readonly string[], earlier: readonly string[]): Promise<void> {
  const write = (file: string, content: object) => writeFileSync(path.resolve(folder, file), `${JSON.stringify(content, null, 2)}\n`)
  // The package does not export these functions, so the vectors come from this clone, in which the release was packed.
  write('digests.json', Object.fromEntries(Object.entries(computeDigests()).filter(([domain]) => formats.includes(domain))))
  const known = [...earlier]
  for (const recording of recordingsIn(folder)) {
    const stored = await readStoredFormats(recording, known)
    write(path.join(recording, STORED_FORMATS), stored)
    known.push(...Object.values(stored).flat())
  }
  const missing = findUncovered(formats, [...earlier, ...(await openFixtures([folder]))])
  if (missing.length > 0)
    throw new Error(
      `The recording misses ${missing.join(', ')}, so it was not saved. Make scripts/release/record-installation.ts use each of them, or state an exemption in scripts/release/formats/coverage.ts.`,
    )
}
