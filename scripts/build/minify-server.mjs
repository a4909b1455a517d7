import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { transform } from 'esbuild'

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
