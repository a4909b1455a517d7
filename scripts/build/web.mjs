import { createHash } from 'node:crypto'
import {
  constants,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { cacheFolder } from './cache-folder.mjs'
import { commandOf, isAlive } from './process-info.mjs'

const FOLDERS = ['app', 'bricks', 'docs', 'engine', 'public', 'scripts/build']
const FILES = [
  'next.config.ts',
  'proxy.ts',
  'instrumentation.ts',
  'postcss.config.mjs',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
  'prisma/schema.prisma',
]
const NOT_BUILT = /\.(test|fixture)\.(tsx?|mjs)$|^engine\/(bench|cli|host\/supervisor|contracts\/(src|test))\//

/** Hashes all sources of the web build. @param {string} root */
export function hashSources(root) {
  const inside = FOLDERS.filter((folder) => existsSync(path.join(root, folder))).flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)).replaceAll('\\', '/')),
  )
  const hash = createHash('sha256').update(process.versions.node.split('.')[0] ?? '')
  for (const file of [...inside.filter((name) => !NOT_BUILT.test(name)), ...FILES].sort()) {
    const full = path.join(root, file)
    if (existsSync(full)) hash.update(`\0${file}\0`).update(readFileSync(full))
  }
  return hash.digest('hex')
}

/** The cache key of a build: its sources and the installed packages. @param {string} root */
function cacheKeyOf(root) {
  // npm writes it whenever it changes a package.
  const installed = read(path.join(root, 'node_modules/.package-lock.json')) ?? ''
  return `${hashSources(root)}-${createHash('sha256').update(installed).digest('hex').slice(0, 16)}`
}

/** @param {string} file */
function read(file) {
  try {
    return readFileSync(file, 'utf8').trim()
  } catch {
    return undefined
  }
}

const MAX_CACHED_BUILDS = 3

/** The build cache that this user’s clones share, so that a second clone of the same sources starts without building. */
const sharedBuilds = () => path.join(cacheFolder(), 'web')

const PARTIAL_SUFFIX = '.half'

/** Copies a folder through a temporary one, so that no partial copy is visible. @param {string} from @param {string} to */
function copyAtomically(from, to) {
  const partial = `${to}.${process.pid}${PARTIAL_SUFFIX}`
  try {
    cpSync(from, partial, { recursive: true, mode: constants.COPYFILE_FICLONE })
    rmSync(to, { recursive: true, force: true })
    renameSync(partial, to)
  } finally {
    rmSync(partial, { recursive: true, force: true })
  }
}

/** Restores a build from the shared cache. @param {string} web @param {string} cacheEntry @returns {boolean} whether it was a cache hit */
function restoreFromCache(web, cacheEntry) {
  if (!existsSync(cacheEntry)) return false
  try {
    copyAtomically(cacheEntry, web)
    const now = new Date()
    utimesSync(cacheEntry, now, now)
    return true
  } catch {
    // Another clone removed it meanwhile, or the disk is full, which the build then reports.
    return false
  }
}

/** Copies a build into the shared cache, and evicts the least recently used. @param {string} web @param {string} cacheEntry */
function saveToCache(web, cacheEntry) {
  const folder = path.dirname(cacheEntry)
  try {
    mkdirSync(folder, { recursive: true })
    copyAtomically(web, cacheEntry)
    const whole = readdirSync(folder).filter((name) => !name.endsWith(PARTIAL_SUFFIX))
    const all = whole.map((name) => path.join(folder, name))
    const byUse = all.toSorted((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
    for (const old of byUse.slice(MAX_CACHED_BUILDS)) rmSync(old, { recursive: true, force: true })
  } catch {
    // The cache is not writable or is full, so each clone builds for itself.
  }
}

/** @param {string} root */
const buildPathsIn = (root) => ({
  web: path.join(root, 'dist/web'),
  mark: path.join(root, 'dist/web-sources'),
  lock: path.join(root, '.cache/build.lock'),
})

/** Whether the existing web build matches the sources. @param {string} root */
export function isWebBuilt(root, cacheKey = cacheKeyOf(root)) {
  const { web, mark } = buildPathsIn(root)
  const built = read(mark)
  // A built clone keeps running after its node_modules is removed.
  const canBuild = existsSync(path.join(root, 'node_modules/next'))
  const isSame = built === cacheKey || (!canBuild && built?.split('-')[0] === cacheKey.split('-')[0])
  return isSame && existsSync(path.join(web, 'server.js'))
}

/**
 * Waits for the build lock and takes it.
 * @param {string} lock @param {() => boolean} isDone @param {(line: string) => void} say reports the process that it waits for
 * @returns {Promise<boolean>} false if the build was finished meanwhile
 */
export async function acquireBuildLock(lock, isDone, say) {
  for (let hasLoggedWait = false; ; ) {
    if (isDone()) return false
    try {
      writeFileSync(lock, JSON.stringify({ pid: process.pid, command: commandOf(process.pid) }), { flag: 'wx' })
      return true
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error
    }
    const text = read(lock)
    const holder = readHolder(text)
    // After a reboot, or in a fresh container, the holder’s pid may belong to another program.
    if (holder.pid === process.pid || !isAlive(holder.pid) || commandOf(holder.pid) !== holder.command) {
      await sleep(20)
      // Another process may have taken the lock meanwhile.
      if (read(lock) === text) rmSync(lock, { force: true })
    } else {
      if (!hasLoggedWait) say(`waiting for process ${holder.pid}, which is building the same sources`)
      hasLoggedWait = true
      await sleep(200)
    }
  }
}

/** @param {string | undefined} text @returns {{ pid: number, command?: string }} */
function readHolder(text) {
  try {
    return { pid: 0, ...JSON.parse(text ?? '') }
  } catch {
    return { pid: 0 }
  }
}

/**
 * Builds the web app, unless the existing build or one in the shared cache matches the sources. A lock allows one builder at a time.
 * @param {string} root @param {() => Promise<void>} build
 * @param {{ shared?: string, say?: (line: string) => void }} [options] the shared cache’s folder, and a function that reports waiting
 * @returns {Promise<boolean>} whether it built
 */
export async function buildIfChanged(root, build, { shared = sharedBuilds(), say = () => {} } = {}) {
  const { web, mark, lock } = buildPathsIn(root)
  const cacheKey = cacheKeyOf(root)
  for (const folder of [path.dirname(lock), path.dirname(mark)]) mkdirSync(folder, { recursive: true })
  if (!(await acquireBuildLock(lock, () => isWebBuilt(root, cacheKey), say))) return false
  const release = () => rmSync(lock, { force: true })
  // Ctrl-C may end the process before the build does.
  process.once('exit', release)
  try {
    if (isWebBuilt(root, cacheKey)) return false
    rmSync(mark, { force: true })
    const cacheEntry = path.join(shared, cacheKey)
    const isCacheHit = restoreFromCache(web, cacheEntry)
    if (!isCacheHit) {
      await build()
      // The sources changed during the build, so it is not marked as current, and the next start builds again.
      if (cacheKeyOf(root) !== cacheKey) return true
      saveToCache(web, cacheEntry)
    }
    writeFileSync(mark, `${cacheKey}\n`)
    return !isCacheHit
  } finally {
    process.off('exit', release)
    release()
  }
}
