import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

/** @typedef {{ version: string, commit: string }} Release `commit` is the short hash that names the release’s folder. */

export const RELEASED_FOLDER = path.resolve(import.meta.dirname, '../../e2e/released')
/** Samples of the formats that no release has yet. */
export const UNRELEASED_FOLDER = path.join(RELEASED_FOLDER, 'unreleased')
const FILE = path.join(RELEASED_FOLDER, 'releases.json')

/** These commits were released under their predecessor’s version. No other release may be. */
const REPEATED_A_VERSION = ['ea396256', '50df2656']

/** Returns every release, oldest first. @returns {Release[]} */
export const readReleases = () => JSON.parse(readFileSync(FILE, 'utf8'))

/** Returns a release’s folder and its subfolders, each of which was recorded from another installation. @param {string} folder */
export function recordingsIn(folder) {
  if (!existsSync(folder)) return []
  const subfolders = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory())
  return [folder, ...subfolders.map(({ name }) => path.join(folder, name))]
}

/** Returns the newest release, which users upgrade from. */
export function readPreviousRelease() {
  const release = readReleases().at(-1)
  if (!release) throw new Error(`${FILE} lists no release.`)
  return release
}

/** Returns the folder or commit from which tests run the previous release. A shallow clone or a source archive may have neither. */
export function findPreviousVersion() {
  const { commit } = readPreviousRelease()
  const hasCommit = spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: RELEASED_FOLDER }).status === 0
  return process.env.PHAT_E2E_PREVIOUS ?? (hasCommit ? commit : undefined)
}

/** @param {Release[]} releases */
export function writeReleases(releases) {
  const lines = releases.map(({ version, commit }) => `  { "version": "${version}", "commit": "${commit}" }`)
  writeFileSync(FILE, `[\n${lines.join(',\n')}\n]\n`)
}

/** The next patch, minor and major version. @param {string} version */
function successorsOf(version) {
  const [major = 0, minor = 0, patch = 0] = version.split('.').map(Number)
  return [`${major}.${minor}.${patch + 1}`, `${major}.${minor + 1}.0`, `${major + 1}.0.0`]
}

/**
 * Returns what is wrong with a sequence of releases: each version must directly follow the one before it. A gap means that a release was
 * not recorded.
 * @param {Release[]} releases
 */
export const checkVersions = (releases) =>
  releases.flatMap(({ version, commit }, index) => {
    const before = releases[index - 1]
    if (!before || REPEATED_A_VERSION.includes(commit) || successorsOf(before.version).includes(version)) return []
    return version === before.version
      ? [`${commit} has the version ${version}, which release ${before.commit} already has. Give it a new version.`]
      : [`${commit} has the version ${version}, but the last recorded release is ${before.version}. Record the release between them.`]
  })
