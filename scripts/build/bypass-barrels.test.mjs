import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { build } from 'esbuild'
import { afterAll, expect, test } from 'vitest'
import { bypassBarrels } from './bypass-barrels.mjs'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-barrels-'))
afterAll(() => rmSync(folder, { recursive: true }))

const files = {
  'package.json': '{"type":"module","sideEffects":false}',
  'light.ts': `export const light = 'light'; export type Light = string`,
  'heavy.ts': `export const heavy = 'heavy'; export const light = 'another of that name'`,
  'index.ts': `export { type Light, light } from './light'\nexport { heavy, light as other } from './heavy'`,
  'one.ts': `import { type Light, light } from './index'\nexport const one: Light = light`,
  'both.ts': `import { heavy, light, other } from './index'\nexport const both = [heavy, light, other]`,
}

test('a program loads what it takes from a barrel, and not what else the barrel has', async () => {
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text)
  const { metafile } = await build({
    absWorkingDir: folder,
    entryPoints: ['one.ts', 'both.ts'],
    outdir: 'built',
    bundle: true,
    splitting: true,
    format: 'esm',
    metafile: true,
    plugins: [bypassBarrels(/index\.ts$/)],
  })
  const loadedBy = (file) => {
    const { inputs, imports } = metafile.outputs[file]
    return [...Object.keys(inputs), ...imports.flatMap((chunk) => loadedBy(chunk.path))]
  }
  expect(loadedBy('built/one.js')).toEqual(expect.arrayContaining(['one.ts', 'light.ts']))
  expect(loadedBy('built/one.js')).not.toContain('heavy.ts')
  expect((await import(path.join(folder, 'built/both.js'))).both).toEqual(['heavy', 'light', 'another of that name'])
})
