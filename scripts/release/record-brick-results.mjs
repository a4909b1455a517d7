// Records the digests of a release’s brick results, by running the release’s own code on the stored inputs.
//
//   node scripts/release/record-brick-results.mjs NAME PACKAGE_FOLDER
import { pathToFileURL } from 'node:url'
import { createReleaseRunner, hasFeatures } from './record-brick-results/applies.mjs'
import { allVersions, loadRelease, versionKey } from './record-brick-results/load-release.mjs'
import { createRunner, digestOf } from './record-brick-results/run-input.mjs'
import { openStore, UNRELEASED } from './record-brick-results/store.mjs'

/**
 * Adds the digests that the set `name` lacks. It changes no recorded digest, and writes nothing if the code gives another result for one.
 * @param {{ name: string, packageFolder: string, resultsFolder?: string }} options `packageFolder` is an installed tarball, or a clone
 * whose dependencies are installed
 * @returns {Promise<{ versions: number, added: number }>}
 */
export async function recordBrickResults({ name, packageFolder, resultsFolder }) {
  if (!/^\w[\w.-]*$/.test(name))
    throw new Error(`“${name}” is not the name of a release. Use its commit, as e2e/released/releases.json has it.`)
  const store = openStore(resultsFolder)
  const release = await loadRelease(packageFolder)
  const runInput = createReleaseRunner(name, release)
  const digests = store.readDigests(name)
  const bricks = allVersions(release.bricks)
  const refusal = (/** @type {string} */ reason) =>
    new Error(`${packageFolder} is not the release that was recorded as ${name}: ${reason}. Recorded digests never change.`)
  const missing = Object.keys(digests).find((key) => !bricks.some((brick) => versionKey(brick) === key))
  if (missing) throw refusal(`it lacks ${missing}`)
  let added = 0
  for (const brick of bricks) {
    const recorded = digests[versionKey(brick)] ?? []
    for (const [index, input] of store.readInputs(brick.id).entries()) {
      const results = await runInput(brick, input)
      const digest = results ? digestOf(results) : ''
      if (recorded[index] && recorded[index] !== digest) throw refusal(`${versionKey(brick)} gives another result for input ${index}`)
      if (digest && !recorded[index]) added++
      recorded[index] = digest
    }
    if (recorded.some(Boolean)) digests[versionKey(brick)] = recorded
  }
  store.writeDigests(name, digests)
  const unreleased = Object.entries(store.readDigests(UNRELEASED))
  if (name !== UNRELEASED && unreleased.length > 0)
    store.writeDigests(UNRELEASED, Object.fromEntries(unreleased.filter(([key]) => !(key in digests))))
  return { versions: Object.keys(digests).length, added }
}

/**
 * Records the versions that no release has as the set `unreleased`, which is replaced each time. Returns those versions.
 * @param {{ cloneFolder: string, resultsFolder?: string }} options
 */
export async function recordUnreleased({ cloneFolder, resultsFolder }) {
  const store = openStore(resultsFolder)
  const release = await loadRelease(cloneFolder)
  const runInput = createRunner(release)
  const released = store.listSets().flatMap((name) => (name === UNRELEASED ? [] : Object.keys(store.readDigests(name))))
  /** @type {import('./record-brick-results/store.mjs').Digests} */
  const digests = {}
  for (const brick of allVersions(release.bricks).filter((each) => !released.includes(versionKey(each)))) {
    const recorded = []
    for (const input of store.readInputs(brick.id)) recorded.push(hasFeatures(brick, input) ? digestOf(await runInput(brick, input)) : '')
    if (recorded.some(Boolean)) digests[versionKey(brick)] = recorded
  }
  store.writeDigests(UNRELEASED, digests)
  return Object.keys(digests)
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const [name, packageFolder, ...rest] = process.argv.slice(2)
  if (name === undefined || packageFolder === undefined || rest.length > 0) {
    console.error('Usage: node scripts/release/record-brick-results.mjs NAME PACKAGE_FOLDER')
    process.exit(2)
  }
  const { versions, added } = await recordBrickResults({ name, packageFolder })
  console.log(`Added ${added} digests to ${name}, which has ${versions} brick versions.`)
}
