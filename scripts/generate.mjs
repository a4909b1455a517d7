// npm run generate: writes what is checked in but derived. With --check it writes nothing, and fails where a file is not what it would write.
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { writeCatalogue, writeLoaders } from './generate/catalogue.mjs'
import { providePrismaClient } from './prisma/client.mjs'

const root = path.resolve(import.meta.dirname, '..')
const { check } = parseArgs({ options: { check: { type: 'boolean', default: false } } }).values
const bricks = path.join(root, 'bricks')
const written = { 'bricks/index.ts': writeCatalogue(bricks), 'bricks/on-demand.ts': writeLoaders(bricks) }

if (check) {
  const stale = []
  for (const [file, expected] of Object.entries(written)) if (textOf(path.join(root, file)) !== expected) stale.push(file)
  for (const file of stale) console.error(`${file} is not what "npm run generate" writes. Run it, and commit the result.`)
  process.exitCode = stale.length === 0 ? 0 : 1
} else {
  for (const [file, text] of Object.entries(written)) writeFileSync(path.join(root, file), text)
  providePrismaClient(root)
}

/** @param {string} file */
function textOf(file) {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    // Missing is as stale as it gets.
    return ''
  }
}
