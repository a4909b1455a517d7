// npm run generate: writes the brick catalogue and its icons, chain names, the generated docs, prisma/functions.sql, and untracked sources.
// With --check it changes no tracked file, and fails if the catalogue or the docs are stale.
// functions.sql needs a database, so a test checks it.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { writeCatalogue, writeLoaders } from './generate/catalogue.mjs'
import { renderChainNames } from './generate/chain-names.mjs'
import { renderBrickIndex, renderErrorIndex, renderShortcuts } from './generate/docs.mjs'
import { renderIcons } from './generate/icons.mjs'
import { loadBundle } from './generate/load-bundle.mjs'
import { fillGenerated } from './generate/markdown.mjs'
import { renderNextBricks } from './generate/next-bricks.mjs'
import { provideGeneratedSources } from './generate/untracked.mjs'
import { providePrismaClient } from './prisma/client.mjs'

/**
 * @typedef {object} Definitions
 * @property {readonly import('../bricks/kit').Brick[]} bricks
 * @property {readonly import('../app/_features/docs/codes').CodeGroup[]} codeGroups
 * @property {readonly import('../app/_editor/commands/define-command').Command[]} commands
 * @property {typeof import('../bricks/kit/chains/evm-chains').EVM_CHAINS} EVM_CHAINS
 * @property {typeof import('./generate/reference').renderReference} renderReference
 */
const DEFINITIONS = `
export { bricks } from './bricks'
export { EVM_CHAINS } from './bricks/kit/chains/evm-chains'
export { codeGroups } from './app/_features/docs/codes'
export { commands } from './app/_editor/commands'
export { renderReference } from './scripts/generate/reference'`

const root = path.resolve(import.meta.dirname, '..')
const { check } = parseArgs({ options: { check: { type: 'boolean', default: false } } }).values
// The tables of limits read Solidity and SQL files by their paths in the repository.
process.chdir(root)

update('bricks/index.ts', writeCatalogue(path.join(root, 'bricks')))
update('bricks/on-demand.ts', writeLoaders(path.join(root, 'bricks')))

// The definitions are loaded through the catalogue, so it has to be current first.
if (!process.exitCode) {
  provideGeneratedSources(root, { force: !check })
  providePrismaClient(root)
  if (!check) await writeSqlFunctions()
  /** @type {Definitions} */
  const definitions = (await loadBundle(root, DEFINITIONS, { withLazyImportsOf: 'engine/cli/main.ts' })).exports
  const { bricks, codeGroups, commands, EVM_CHAINS, renderReference } = definitions
  update('bricks/kit/chains/chain-names.gen.ts', renderChainNames(EVM_CHAINS))
  update('app/_graph/marks/icons.gen.ts', renderIcons(bricks))
  update('app/_editor/palette/next-bricks.gen.ts', renderNextBricks(root, bricks))
  update('bricks/README.md', renderBrickIndex(bricks))
  update('docs/reference/errors.md', renderErrorIndex(codeGroups))
  const editorPage = 'docs/reference/editor-reference.md'
  update(editorPage, renderShortcuts(readFileSync(path.join(root, editorPage), 'utf8'), commands))
  for (const [page, parts] of Object.entries(await renderReference())) {
    const file = `docs/reference/${page}.md`
    update(file, fillGenerated(file, readFileSync(path.join(root, file), 'utf8'), parts))
  }
}

/**
 * Writes a generated file if it differs. With --check, reports it as stale instead.
 * @param {string} file relative to the repository @param {string} text
 */
function update(file, text) {
  const target = path.join(root, file)
  if (existsSync(target) && readFileSync(target, 'utf8') === text) return
  if (!check) return writeFileSync(target, text)
  console.error(`${file} is out of date. Run "npm run generate", and commit the result.`)
  process.exitCode = 1
}

/** Applies all migrations to a temporary database and writes its functions and triggers. The imports are lazy to keep --check fast. */
async function writeSqlFunctions() {
  const { register } = await import('tsx/esm/api')
  const unregister = register()
  const { applyMigrations, readMigrations } = await import('../engine/adapters/prisma/schema/migrate.ts')
  const { renderSqlFunctions } = await import('./generate/sql-functions.mjs')
  const { withTemporaryDatabase } = await import('./prisma/temporary-database.mjs')
  const migrationsDir = path.join(root, 'prisma/migrations')
  const text = await withTemporaryDatabase(async (url) => {
    await applyMigrations(url, { migrationsDir })
    return renderSqlFunctions(url, await readMigrations(migrationsDir))
  })
  writeFileSync(path.join(root, 'prisma/functions.sql'), text)
  await unregister()
}
