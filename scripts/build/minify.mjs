import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { transform } from 'esbuild'
import { minify } from 'rolldown/utils'
import { BASE_PATH_PLACEHOLDER } from './base-path/placeholder.mjs'

/** Matches code that turns a function into an inline script, as next-themes does: `(${fn.toString()})(…)`. */
const INLINE_SCRIPT = /\.toString\(\)\}\)\(/

/**
 * Minifies the server chunks of a Next.js build in place. Turbopack emits the same chunk under many names, one for each group of routes.
 * Each copy becomes a `require` of the first, so that it is minified once and the server holds its source in memory once.
 * @param {string} folder `.next/server/chunks`
 */
export async function minifyServerChunks(folder) {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.js'))
  /** @type {Map<string, string>} */
  const originals = new Map()
  await Promise.all(
    names.sort().map(async (name) => {
      const file = path.join(folder, name)
      // The comment holds the chunk’s own name, and refers to a map that is not built.
      const source = readFileSync(file, 'utf8').replace(/\n\/\/# sourceMappingURL=.*\s*$/, '')
      // Chunks in different folders belong to different runtimes, and resolve relative paths differently.
      const key = `${path.dirname(name)} ${createHash('sha256').update(source).digest('hex')}`
      const original = originals.get(key)
      if (original !== undefined) return writeFileSync(file, `module.exports=require(${JSON.stringify(`./${original}`)})\n`)
      originals.set(key, path.basename(name))
      // The content security policy allows such a script by its hash in the prerendered pages, so its text must not change.
      if (INLINE_SCRIPT.test(source)) return writeFileSync(file, source)
      // Without `minifySyntax`, no expression with the base path’s placeholder is folded into a constant.
      const { code } = await transform(source, { sourcefile: name, minifyWhitespace: true, minifyIdentifiers: true, legalComments: 'none' })
      writeFileSync(file, code)
    }),
  )
}

const PLACEHOLDER_LITERAL = JSON.stringify(BASE_PATH_PLACEHOLDER)
const PLACEHOLDER_VARIABLE = '__PHAT_BASE_PATH__'

/**
 * Minifies a browser's script with Oxc. It is four times as fast as Turbopack's minifier, and its output is 1 % larger after gzip, where
 * esbuild's is 8 % larger.
 * @param {string} name @param {string} source
 */
async function minifyScript(name, source) {
  // The base path is replaced after the build, so the minifier sees a variable, from which it cannot compute a length or a condition.
  const opaque = source.replaceAll(PLACEHOLDER_LITERAL, PLACEHOLDER_VARIABLE)
  const { code, errors } = await minify(name, opaque, { module: false, compress: { target: 'es2022' } })
  if (errors.length > 0) throw new Error(`${name} could not be minified: ${errors.map(({ message }) => message).join('\n')}`)
  return code.replaceAll(PLACEHOLDER_VARIABLE, PLACEHOLDER_LITERAL)
}

/** @param {string} name @param {string} source */
const minifyStyles = async (name, source) => (await transform(source, { sourcefile: name, loader: 'css', minify: true })).code

/**
 * Minifies the browser's scripts and style sheets of a Next.js build in place.
 * @param {string} folder `.next/static/chunks`
 */
export async function minifyBrowserChunks(folder) {
  const names = readdirSync(folder).filter((name) => /\.(js|css)$/.test(name))
  await Promise.all(
    names.map(async (name) => {
      const file = path.join(folder, name)
      writeFileSync(file, await (name.endsWith('.css') ? minifyStyles : minifyScript)(name, readFileSync(file, 'utf8')))
    }),
  )
}
