import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { cacheFolder } from './build/cache-folder.mjs'

/** The file that marks a version’s folder as complete. @param {string} folder */
export const builtMarkerOf = (folder) => path.join(folder, 'node_modules/.phat-built')

/**
 * Returns the folder of another version, whose `phat.mjs` is ready to run. `version` is an installed folder, or a commit of this
 * repository, which is installed and built in the user’s cache on first use. Concurrent callers share one build.
 * @param {string} root @param {string} version
 */
export function provideVersion(root, version) {
  if (existsSync(path.join(version, 'phat.mjs'))) return path.resolve(version)
  const commit = resolveCommit(root, version)
  const folder = path.join(cacheFolder(), 'versions', commit)
  if (existsSync(builtMarkerOf(folder))) return folder
  // Waiting for the build lock is asynchronous and this function is not, so a child process does the work.
  execFileSync(process.execPath, [path.join(import.meta.dirname, 'build-version.mjs'), commit, folder], { cwd: root, stdio: 'inherit' })
  return folder
}

/** Returns the full hash of a commit. @param {string} root @param {string} version @throws if this clone does not have it */
export function resolveCommit(root, version) {
  const git = (/** @type {string[]} */ ...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim()
  try {
    return git('rev-parse', '--verify', '--quiet', `${version}^{commit}`)
  } catch (cause) {
    const message =
      git('rev-parse', '--is-shallow-repository') === 'true'
        ? `This clone is shallow, and lacks the commit “${version}”. Run “git fetch --unshallow”, or set “fetch-depth: 0” in GitHub Actions.`
        : `“${version}” is neither a folder with Phat Bricks nor a commit of this clone. Check the name, or run “git fetch”.`
    throw new Error(message, { cause })
  }
}
