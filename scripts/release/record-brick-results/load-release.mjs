import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'

/** @typedef {import('../../../bricks/kit').Brick} Brick */
/**
 * @typedef {object} Release the code of one release
 * @property {readonly Brick[]} bricks
 * @property {typeof import('../../../bricks/kit').Fault} Fault
 * @property {(text: string) => any} parseLossless
 * @property {typeof import('../../../bricks/kit').parseType} parseType
 * @property {typeof import('../../../bricks/kit').refuseValue} refuseValue
 * @property {import('../../../bricks/kit').Host['script']} script
 */

const KIT_EXPORTS = ['Fault', 'parseLossless', 'parseType', 'refuseValue']

/** @param {Brick} brick */
export const versionKey = ({ id, version }) => `${id}@${version}`

/** Loads the code in an installed package, or in a clone whose dependencies are installed. @param {string} folder */
export const loadRelease = (folder) => (existsSync(path.join(folder, 'bricks/index.ts')) ? loadSource(folder) : loadBuilt(folder))

/** The package does not export its bricks, so they are taken from the chunks that its programs share. @param {string} folder */
async function loadBuilt(folder) {
  const dist = path.resolve(folder, 'dist')
  if (!existsSync(dist)) throw new Error(`${folder} has neither dist/ nor bricks/. Name the folder of an installed package or of a clone.`)
  // A file without a hash in its name is a program, which would start when it is imported.
  const chunks = readdirSync(dist)
    .filter((file) => /-[A-Z0-9]{8}\.js$/.test(file))
    .map((file) => ({ file, exported: /export\s*\{([^}]*)\};?\s*$/.exec(readFileSync(path.join(dist, file), 'utf8'))?.[1] ?? '' }))

  /** @param {string} name @param {(value: unknown, file: string) => boolean} [fits] */
  async function find(name, fits = () => true) {
    for (const { file } of chunks.filter(({ exported }) => exported.split(/[\s,]+/).includes(name))) {
      const { [name]: value } = await import(pathToFileURL(path.join(dist, file)).href)
      if (value !== undefined && fits(value, file)) return value
    }
    throw new Error(`No chunk in ${dist} exports “${name}”. Adapt ${import.meta.filename} to this build.`)
  }
  /** @type {Release} */
  const release = {
    ...Object.fromEntries(await Promise.all(KIT_EXPORTS.map(async (name) => [name, await find(name)]))),
    bricks: await find('bricks', Array.isArray),
    // The kit has a function of the same name.
    script: { run: await find('runScript', (_value, file) => file.startsWith('run-script-')) },
  }
  return release
}

/** @param {string} folder @param {import('esbuild').Plugin[]} [plugins] @returns {Promise<Release & Record<string, any>>} */
export async function loadSource(folder, plugins = []) {
  const { build } = await import('esbuild')
  const temporary = mkdtempSync(path.join(tmpdir(), 'phat-bricks-'))
  const outfile = path.join(temporary, 'bricks.mjs')
  const contents = `
    export * from './bricks/kit'
    export { bricks } from './bricks'
    export { migrateSettings } from './engine/workflow/compile/migrate-nodes'
    export { script } from './engine/workflow/sandbox'`
  try {
    const stdin = { contents, resolveDir: path.resolve(folder) }
    await build({ stdin, outfile, plugins, bundle: true, format: 'esm', platform: 'node', logLevel: 'error' })
    return await import(pathToFileURL(outfile).href)
  } finally {
    rmSync(temporary, { recursive: true })
  }
}
