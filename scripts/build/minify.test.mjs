import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { BASE_PATH_PLACEHOLDER } from './base-path/placeholder.mjs'
import { minifyBrowserChunks, minifyServerChunks } from './minify.mjs'

/** Minifies chunks that each export one expression, and returns their folder. */
async function minify(expressions) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-chunks-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(path.join(folder, 'ssr'))
  for (const [name, expression] of Object.entries(expressions))
    writeFileSync(path.join(folder, name), `module.exports = [\n${expression}\n];\n\n//# sourceMappingURL=${name}.map`)
  await minifyServerChunks(folder)
  return folder
}

test('identical chunks of one folder are loaded once', async () => {
  const folder = await minify({ 'a.js': '"’"', '[b].js': '"’"', 'c.js': '"c"', 'ssr/a.js': '"’"' })
  const load = createRequire(path.join(folder, 'runtime.js'))
  expect(['./a.js', './c.js', './ssr/a.js'].map(load)).toEqual([['’'], ['c'], ['’']])
  expect(load('./[b].js')).toBe(load('./a.js'))
  expect(load('./ssr/a.js')).not.toBe(load('./a.js'))
})

test('expressions with the base path are not folded, so it can still be replaced', async () => {
  const folder = await minify({ 'a.js': `"${BASE_PATH_PLACEHOLDER}".length` })
  expect(readFileSync(path.join(folder, 'a.js'), 'utf8')).toBe(`module.exports=["${BASE_PATH_PLACEHOLDER}".length];\n`)
})

test('a function that becomes an inline script keeps its text, which the content security policy has hashed', async () => {
  const setTheme = '(theme) => {\n  document.body.className = theme\n}'
  const folder = await minify({ 'a.js': `((script) => \`(\${script.toString()})('dark')\`)(${setTheme})` })
  expect(createRequire(path.join(folder, 'runtime.js'))('./a.js')).toEqual([`(${setTheme})('dark')`])
})

test('a browser’s script computes nothing from the base path until it runs', async () => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-chunks-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = path.join(folder, 'chunk.js')
  const source = `(() => {
    const basePath = ("TURBOPACK compile-time value", "${BASE_PATH_PLACEHOLDER}") || '';
    globalThis.found = [decodeURI(basePath).length, basePath ? 'below' : 'at the root', basePath + '/docs'];
  })()`
  writeFileSync(file, source)
  await minifyBrowserChunks(folder)
  const code = readFileSync(file, 'utf8')
  expect(code.length).toBeLessThan(source.length / 1.5)
  const run = (basePath) => new Function('globalThis', `${code.replaceAll(BASE_PATH_PLACEHOLDER, basePath)}; return globalThis.found`)({})
  expect(run('')).toEqual([0, 'at the root', '/docs'])
  expect(run('/phat')).toEqual([5, 'below', '/phat/docs'])
})
