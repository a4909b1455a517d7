// Records the digests of a release’s brick results, by running the release’s own code on the stored inputs.
//
//   node scripts/release/record-brick-results.mjs PACKAGE_FOLDER
import { pathToFileURL } from 'node:url'
import { hasFeatures } from './record-brick-results/applies.mjs'
import { digestResults, portsOf } from './record-brick-results/digests.mjs'
import { loadRelease, versionKey } from './record-brick-results/load-release.mjs'
import { createRunner } from './record-brick-results/run-input.mjs'
import { openStore } from './record-brick-results/store.mjs'

/**
 * Replaces the digests of the versions that a release has. Those of earlier versions stay, because they test the migrations.
 * @param {{ packageFolder: string, resultsFolder?: string }} options `packageFolder` is an installed tarball, or a clone whose dependencies
 * are installed
 * @returns {Promise<number>} the number of digests that were recorded
 */
export async function recordBrickResults({ packageFolder, resultsFolder }) {
  const store = openStore(resultsFolder)
  const release = await loadRelease(packageFolder)
  const runInput = createRunner(release)
  const digests = store.readDigests()
  let count = 0
  for (const brick of release.bricks) {
    const recorded = []
    for (const input of store.readInputs(brick.id))
      recorded.push(hasFeatures(brick, input) ? digestResults(await runInput(brick, input), portsOf(brick, input)) : null)
    digests[versionKey(brick)] = recorded
    count += recorded.filter(Boolean).length
  }
  store.writeDigests(digests)
  return count
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const [packageFolder, ...rest] = process.argv.slice(2)
  if (packageFolder === undefined || rest.length > 0) {
    console.error('Usage: node scripts/release/record-brick-results.mjs PACKAGE_FOLDER')
    process.exit(2)
  }
  console.log(`Recorded ${await recordBrickResults({ packageFolder })} digests.`)
}
