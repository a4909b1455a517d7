import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { cacheFolder } from './build/cache-folder.mjs'

/**
 * Returns the folder of another version to compare with. `version` is an installed folder, or a commit of this repository, which is
 * installed and built in the user’s cache on first use.
 * @param {string} root @param {string} version
 */
export function provideVersion(root, version) {
  if (existsSync(path.join(version, 'phat.mjs'))) return path.resolve(version)
  const commit = resolveCommit(root, version)
  const folder = path.join(cacheFolder(), 'versions', commit)
  const marker = path.join(folder, 'node_modules/.phat-built')
  if (existsSync(marker)) return folder
  console.log(`Installing and building ${version} in ${folder}. This takes a few minutes, once.`)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  const archive = path.join(folder, 'source.tar')
  execFileSync('git', ['archive', '--output', archive, commit], { cwd: root })
  execFileSync('tar', ['-xf', archive], { cwd: folder })
  rmSync(archive)
  for (const args of [
    ['ci', '--no-fund', '--no-audit'],
    ['run', 'build'],
  ])
    execFileSync('npm', args, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] })
  writeFileSync(marker, '')
  return folder
}

/** @param {string} root @param {string} version */
function resolveCommit(root, version) {
  try {
    return execFileSync('git', ['rev-parse', '--verify', '--quiet', `${version}^{commit}`], { cwd: root, encoding: 'utf8' }).trim()
  } catch {
    throw new Error(
      `“${version}” is neither a folder with Phat Bricks nor a commit of this clone. Set PHAT_BENCH_BESIDE to one, or to “none”.`,
    )
  }
}
