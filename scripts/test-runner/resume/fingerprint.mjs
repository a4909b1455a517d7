import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { listInstalledTools } from '../../test-tools.mjs'

/** The variables that choose a seed, the length of a test, or a program to test with. */
const SETTINGS = /^(PHAT_TEST_|PHAT_E2E_|PHAT_SUBSTRATE_RUNTIME$|E2E_|CI$|TZ$)/

/** Returns git's hash of the working tree, with uncommitted and untracked files. It leaves the index alone. @param {string} root */
export function hashWorkingTree(root) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-index-'))
  const index = path.join(folder, 'index')
  const git = (/** @type {string[]} */ args, env = process.env) => execFileSync('git', args, { cwd: root, env, encoding: 'utf8' }).trim()
  try {
    // A copy of the index lets git skip the files that have not changed.
    const ownIndex = path.resolve(root, git(['rev-parse', '--git-path', 'index']))
    if (existsSync(ownIndex)) copyFileSync(ownIndex, index)
    const env = { ...process.env, GIT_INDEX_FILE: index }
    git(['add', '--all'], env)
    return git(['write-tree'], env)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** @param {string} file */
function describeProgram(file) {
  const { size, mtimeMs } = statSync(file)
  return [file, size, mtimeMs]
}

/**
 * Returns a hash of what decides a test's result: the tree, the seed and other settings, Node.js and the installed packages. With
 * `usesTools`, it also covers the programs that the tests' preparation installs.
 * @param {{ root: string, tree: string, env: NodeJS.ProcessEnv, usesTools: boolean }} conditions
 */
export function fingerprintOf({ root, tree, env, usesTools }) {
  const packages = path.join(root, 'node_modules/.package-lock.json')
  const parts = [
    tree,
    Object.entries(env)
      .filter(([name]) => SETTINGS.test(name))
      .sort(),
    [process.version, process.platform, process.arch],
    existsSync(packages) && readFileSync(packages, 'utf8'),
    usesTools && listInstalledTools().map(describeProgram),
  ]
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16)
}
