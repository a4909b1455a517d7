import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  accessSync,
  constants,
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
import { GENERATORS, provideGeneratedSources } from '../generate/untracked.mjs'
import { providePrismaClient } from '../prisma/client.mjs'
import { bypassBarrels } from './bypass-barrels.mjs'
import { cacheFolder } from './cache-folder.mjs'
import { fastKeccak } from './fast-keccak.mjs'

/**
 * The entry points of the programs that run outside the browser and Next.js: the CLI with engine and supervisor, the engine’s threads, the
 * local Substrate chain, the web app’s server code and its job process, and the modules that the package exports.
 */
export const PROGRAMS = {
  phat: 'engine/cli/main.ts',
  member: 'engine/host/start/member.ts',
  network: 'engine/host/start/play-network.ts',
  upload: 'engine/host/start/upload-thread.ts',
  substrate: 'engine/host/supervisor/substrate/main.ts',
  server: 'app/_server/main.ts',
  job: 'app/_server/job-process/main.ts',
  index: 'engine/sdk/index.ts',
  register: 'engine/cli/project/register.ts',
}

/** npm writes these whenever it installs or removes a package. */
const LOCKFILES = ['package-lock.json', 'node_modules/.package-lock.json']
const BUILD_TOOL_INPUTS = [
  ...LOCKFILES,
  ...GENERATORS,
  'tsconfig.json',
  'scripts/build/programs.mjs',
  'scripts/build/fast-keccak.mjs',
  'scripts/build/bypass-barrels.mjs',
]

// Bundled CommonJS packages need `require`, `__filename` and `__dirname`, which an ES module lacks.
const BANNER = `import { createRequire as phatRequire } from 'node:module'
import { fileURLToPath as phatPath } from 'node:url'
const require = phatRequire(import.meta.url), __filename = phatPath(import.meta.url), __dirname = phatPath(new URL('.', import.meta.url))`

/**
 * Reduces undici to what the engine uses, because every thread would hold the rest (fetch, mocks, caches) in memory. Importing anything
 * else from it fails the build.
 * @type {import('esbuild').Plugin}
 */
const slimUndici = {
  name: 'slim-undici',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]undici[\\/]index\.js$/ }, ({ path: file }) => ({
      resolveDir: path.dirname(file),
      contents: `
        import ask from './lib/api/api-request.js'
        export { default as Agent } from './lib/dispatcher/agent.js'
        export { default as buildConnector } from './lib/core/connect.js'
        export { default as errors } from './lib/core/errors.js'
        // It is loaded on demand, because loading it replaces the dispatcher of the built-in fetch.
        export const setGlobalDispatcher = (agent) => require('./lib/global.js').setGlobalDispatcher(agent)
        export const request = (url, { dispatcher, ...options }) =>
          ask.call(dispatcher, { ...options, origin: url.origin, path: url.pathname + url.search })`,
    }))
  },
}

/**
 * Leaves out zod’s messages in fifty other languages, as next.config.ts does. Every thread would hold them in memory.
 * @type {import('esbuild').Plugin}
 */
const englishZod = {
  name: 'english-zod',
  setup: ({ onLoad }) => onLoad({ filter: /[\\/]zod[\\/]v4[\\/]locales[\\/]index\.js$/ }, () => ({ contents: 'export {}' })),
}

// Imports bypass these barrel files, so that each command loads only the modules that it uses.
const BARRELS = /[\\/]((engine[\\/]adapters|viem[\\/]_esm)[\\/].*index|engine[\\/]server-exports)\.[jt]s$/

/** @typedef {{ sources: Record<string, string>, files: string[] }} Built the stamps of a build’s sources, and its output files */

// A file’s modification time can be up to one clock tick too early.
const TICK_MS = 20

/**
 * @param {string} file @param {number} [before] a file that changed since then gets no valid stamp, because either state may have been read
 */
function stampOf(file, before = Number.POSITIVE_INFINITY) {
  const found = statSync(file, { throwIfNoEntry: false })
  if (found === undefined) return 'gone'
  return found.mtimeMs < before - TICK_MS ? `${found.mtimeMs} ${found.size}` : 'changing'
}

/** @param {string} dist @returns {Built | undefined} */
function readBuilt(dist) {
  try {
    return JSON.parse(readFileSync(path.join(dist, 'built.json'), 'utf8'))
  } catch {
    return undefined
  }
}

/**
 * Replaces a file atomically, so that a running program keeps the one that it has open. @param {string} file @param {Uint8Array} contents
 */
function replace(file, contents) {
  if (existsSync(file) && readFileSync(file).equals(contents)) return
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(`${file}.${process.pid}`, contents)
  renameSync(`${file}.${process.pid}`, file)
}

/**
 * Copies secp256k1’s native addons: the prebuilt ones, and the one that npm compiled here, if any. Other platforms use JavaScript.
 * @param {string} root @param {string} dist
 */
function copyNative(root, dist) {
  const from = path.join(root, 'node_modules/secp256k1')
  const platformName = `${process.platform}-${process.arch}`
  const prebuilt = readdirSync(path.join(from, 'prebuilds'))
  const folders = prebuilt.map((name) => ({ name, folder: path.join(from, 'prebuilds', name) }))
  const compiled = path.join(from, 'build/Release')
  if (!prebuilt.includes(platformName) && existsSync(compiled)) folders.push({ name: platformName, folder: compiled })
  for (const { name, folder } of folders)
    for (const file of readdirSync(folder).filter((one) => one.endsWith('.node')))
      replace(path.join(dist, 'prebuilds', name, file), readFileSync(path.join(folder, file)))
}

const RETENTION_MS = 7 * 86_400_000

/**
 * Removes the files of earlier builds after a week. Until then a running program may still load them.
 * @param {string} dist @param {readonly string[]} current @param {readonly string[]} replaced by this build
 */
function removeOld(dist, current, replaced) {
  const now = Date.now()
  for (const file of readdirSync(dist).filter((name) => name.endsWith('.js') && !current.includes(name))) {
    const at = path.join(dist, file)
    try {
      if (replaced.includes(file)) utimesSync(at, now / 1000, now / 1000)
      else if (now - statSync(at).mtimeMs > RETENTION_MS) rmSync(at, { force: true })
    } catch {
      // The file belongs to another user, or another build removed it. Neither is a problem.
    }
  }
}

/** Removes what no program of this build loads, before it is packed. @param {string} root */
export function keepOnlyPrograms(root) {
  const dist = path.join(root, 'dist')
  const files = readBuilt(dist)?.files ?? []
  for (const name of readdirSync(dist)) if (name.endsWith('.js') && !files.includes(name)) rmSync(path.join(dist, name))
}

/** @param {string} root */
async function loadEsbuild(root) {
  try {
    return await import('esbuild')
  } catch (cause) {
    throw new Error(`The tools that build the sources in ${root} are not installed. Install them with: npm ci --include=dev`, { cause })
  }
}

/** @param {unknown} error */
const isForbidden = (error) => error instanceof Error && 'code' in error && ['EACCES', 'EPERM', 'EROFS'].includes(String(error.code))

/** @param {string} root @param {Record<string, string>} programs @param {string} dist */
function buildInChildProcess(root, programs, dist) {
  const args = [path.join(import.meta.dirname, 'write-programs.mjs'), root, JSON.stringify(programs), dist]
  const { status, signal, stdout, error } = spawnSync(process.execPath, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] })
  if (error) throw error
  if (status !== 0) throw new Error(stdout.trim() || `The build of the programs failed (${signal ?? `exit code ${status}`}).`)
}

/**
 * Bundles the programs for Node.js, unless the existing bundles match their sources.
 * @param {string} root @param {{ programs?: Record<string, string>, into?: string, inChildProcess?: boolean }} [what] `programs` maps names
 * to entry points. A process that keeps running should set `inChildProcess`, because it would never get all of a build’s memory back.
 * @returns {Promise<string>} their folder: `into`, or one in the user’s cache if that is not writable
 */
export async function providePrograms(root, { programs = PROGRAMS, into = 'dist', inChildProcess = false } = {}) {
  providePrismaClient(root)
  const dist = path.resolve(root, into)
  const before = readBuilt(dist)
  // A built clone keeps running after its node_modules is removed.
  const canBuild = existsSync(path.join(root, 'node_modules/esbuild'))
  const isFresh = (/** @type {[string, string]} */ [file, stamp]) =>
    stampOf(path.join(root, file)) === stamp || (LOCKFILES.includes(file) && !canBuild)
  if (before !== undefined && Object.entries(before.sources).every(isFresh)) return dist

  try {
    mkdirSync(dist, { recursive: true })
    accessSync(dist, constants.W_OK)
  } catch (error) {
    const own = path.join(cacheFolder(), 'programs', createHash('sha256').update(dist).digest('hex').slice(0, 16))
    if (!isForbidden(error)) throw error
    try {
      replace(path.join(own, 'package.json'), Buffer.from('{ "type": "module" }'))
    } catch (cause) {
      throw new Error(`Cannot write to ${dist}, nor to ${own}. Let the owner of the clone build once: npx --no-install phat --version`, {
        cause,
      })
    }
    return providePrograms(root, { programs, into: own, inChildProcess })
  }
  if (inChildProcess) {
    buildInChildProcess(root, programs, dist)
    return dist
  }
  // The programs contain the generated sources and their inputs, so fresh programs imply that those are fresh too.
  provideGeneratedSources(root)
  const { build } = await loadEsbuild(root)
  // This time is compared with those of files, and tests shift `Date`.
  const began = performance.timeOrigin + performance.now()
  const { metafile, outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: programs,
    outdir: dist,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node20.19',
    minifySyntax: true,
    minifyWhitespace: true,
    legalComments: 'none',
    banner: { js: BANNER },
    // Next.js inserts the base path into the code that it builds. A program reads it from the environment.
    define: { 'process.env.__NEXT_ROUTER_BASEPATH': 'process.env.BASE_PATH' },
    plugins: [slimUndici, englishZod, fastKeccak, bypassBarrels(BARRELS)],
    logLevel: 'warning',
    metafile: true,
    write: false,
  })
  const files = outputFiles.map((file) => path.relative(dist, file.path))
  const sources = [...Object.keys(metafile.inputs).filter((file) => !/^(node_modules\/|barrel:)/.test(file)), ...BUILD_TOOL_INPUTS]
  copyNative(root, dist)
  for (const file of outputFiles) replace(file.path, file.contents)
  /** @type {Built} */
  const built = { sources: Object.fromEntries(sources.map((file) => [file, stampOf(path.join(root, file), began)])), files }
  replace(path.join(dist, 'built.json'), Buffer.from(JSON.stringify(built)))
  removeOld(dist, files, before?.files ?? [])
  return dist
}
