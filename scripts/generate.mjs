// npm run generate: writes the brick catalogue, prisma/functions.sql and the Prisma client.
// With --check it writes nothing and fails if the catalogue is stale. functions.sql needs a database, so an integration test checks it.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { writeCatalogue, writeLoaders } from './generate/catalogue.mjs'
import { providePrismaClient } from './prisma/client.mjs'

const root = path.resolve(import.meta.dirname, '..')
const { check } = parseArgs({ options: { check: { type: 'boolean', default: false } } }).values
const bricks = path.join(root, 'bricks')
const catalogue = Object.entries({ 'bricks/index.ts': writeCatalogue(bricks), 'bricks/on-demand.ts': writeLoaders(bricks) })

if (check) {
  const stale = catalogue.filter(([file, expected]) => !hasText(path.join(root, file), expected))
  for (const [file] of stale) console.error(`${file} is not what "npm run generate" writes. Run it, and commit the result.`)
  process.exitCode = stale.length === 0 ? 0 : 1
} else {
  for (const [file, text] of catalogue) writeFileSync(path.join(root, file), text)
  providePrismaClient(root)
  await writeSqlFunctions()
}

/** @param {string} file @param {string} text */
function hasText(file, text) {
  return existsSync(file) && readFileSync(file, 'utf8') === text
}

/** Applies all migrations to a temporary database and writes its functions and triggers. The imports are lazy to keep --check fast. */
async function writeSqlFunctions() {
  const { register } = await import('tsx/esm/api')
  register()
  const { applyMigrations, readMigrations } = await import('../engine/adapters/prisma/migrate.ts')
  const { renderSqlFunctions } = await import('./generate/sql-functions.mjs')
  const { withTemporaryDatabase } = await import('./prisma/temporary-database.mjs')
  const migrationsDir = path.join(root, 'prisma/migrations')
  const text = await withTemporaryDatabase(async (url) => {
    await applyMigrations(url, { migrationsDir })
    return renderSqlFunctions(url, await readMigrations(migrationsDir))
  })
  writeFileSync(path.join(root, 'prisma/functions.sql'), text)
}
