import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { pruneNodeModules } from './prune.mjs'

const UNUSED = [
  'node_modules/viem/_esm/index.js.map',
  'node_modules/viem/node_modules/@noble/curves/esm/utils.d.ts.map',
  'node_modules/next/dist/compiled/next-server/app-page-experimental.runtime.dev.js.map',
  'node_modules/@prisma/client/runtime/query_compiler_small_bg.mysql.wasm-base64.mjs',
  'node_modules/prisma/build/query_compiler_fast_bg.sqlite.wasm',
]
const KEPT = [
  'node_modules/viem/_esm/index.js',
  'node_modules/viem/index.js.map',
  'node_modules/viem/node_modules/@noble/curves/utils.js.map',
  'node_modules/atlas/data/world.map',
  'node_modules/next/dist/compiled/next-server/app-page-turbo.runtime.dev.js.map',
  'node_modules/@prisma/client/runtime/query_compiler_small_bg.postgresql.wasm-base64.mjs',
  'linked/dist/index.js.map',
]

test('source maps and the query compilers of other databases are deleted, and nothing outside node_modules', () => {
  const root = mkdtempSync(path.join(os.tmpdir(), 'phat-prune-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const files = [...UNUSED, ...KEPT]
  for (const file of files) {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true })
    writeFileSync(path.join(root, file), '')
  }
  symlinkSync(path.join(root, 'linked'), path.join(root, 'node_modules/linked'), 'junction')
  pruneNodeModules(root)
  expect(files.filter((file) => existsSync(path.join(root, file)))).toEqual(KEPT)
})
