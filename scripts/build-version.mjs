// Installs and builds a commit of the current repository in a folder, for `provideVersion`.
//
//   node scripts/build-version.mjs COMMIT FOLDER
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { acquireBuildLock } from './build/web.mjs'
import { builtMarkerOf } from './provide-version.mjs'

const [commit, folder] = process.argv.slice(2)
if (!commit || !folder) throw new Error('Usage: node scripts/build-version.mjs COMMIT FOLDER')
const lock = `${folder}.lock`
const isBuilt = () => existsSync(builtMarkerOf(folder))

/** @param {string} commit @param {string} folder */
function build(commit, folder) {
  console.log(`Installing and building ${commit.slice(0, 8)} in ${folder}. This takes a few minutes, once.`)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  const archive = path.join(folder, 'source.tar')
  execFileSync('git', ['archive', '--output', archive, commit])
  execFileSync('tar', ['-xf', archive], { cwd: folder })
  rmSync(archive)
  // A test runner’s NODE_ENV must not reach the build.
  Reflect.deleteProperty(process.env, 'NODE_ENV')
  for (const args of [
    // This clone’s own install has put nearly all of these packages into npm’s cache.
    ['ci', '--prefer-offline', '--no-fund', '--no-audit'],
    ['run', 'build'],
  ])
    execFileSync('npm', args, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] })
  writeFileSync(builtMarkerOf(folder), '')
}

mkdirSync(path.dirname(folder), { recursive: true })
if (await acquireBuildLock(lock, isBuilt, console.log)) {
  try {
    if (!isBuilt()) build(commit, folder)
  } finally {
    rmSync(lock, { force: true })
  }
}
