// Adds inputs for the bricks that are named. The next release records their results.
//
//   node scripts/release/record-brick-results/add-inputs.mjs BRICK… [--seconds 10]
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { harvestCalls, toInputs } from './harvest.mjs'
import { instrumentBricks } from './instrument.mjs'
import { loadSource } from './load-release.mjs'
import { createMutants, MUTANTS_PER_SITE } from './mutants.mjs'
import { searchInputs } from './search.mjs'
import { openStore } from './store.mjs'

const root = path.resolve(import.meta.dirname, '../../..')

/** Returns the string literals in a brick’s folder, and in the tests of the kit’s folders that it imports. @param {string} id */
function readWords(id) {
  const read = (/** @type {string} */ folder, /** @type {string} */ ending) =>
    readdirSync(path.join(root, 'bricks', folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith(ending))
      .map((file) => readFileSync(path.join(root, 'bricks', folder, file), 'utf8'))
  const own = read(id, '.ts')
  const imported = new Set(own.join().match(/(?<=from '\.\.\/)kit\/[\w-]+(?=\/)/g))
  const texts = [...own, ...[...imported].flatMap((folder) => read(folder, '.test.ts'))].join('\n')
  return [...new Set([...texts.matchAll(/(?<!(?:it|test|describe)\(|from )'([^'\\\n]{1,60})'/g)].map(([, word = '']) => word))]
}

/**
 * Appends inputs to those of each brick, and yields the mutants that changed a value without changing a result.
 * @param {{ ids: string[], calls: import('./harvest-setup.mjs').Harvested[], seconds: number, resultsFolder?: string }} options
 */
export async function* addInputs({ ids, calls, seconds, resultsFolder }) {
  const store = openStore(resultsFolder)
  /** @type {string[]} */
  const sites = []
  const runWith = createMutants()
  const release = await loadSource(root, [instrumentBricks(root, sites)])
  const describe = (/** @type {number} */ mutant) => `${sites[Math.floor(mutant / MUTANTS_PER_SITE)]} #${mutant % MUTANTS_PER_SITE}`
  for (const id of ids) {
    const versions = release.bricks.filter((brick) => brick.id === id)
    if (versions.length === 0) throw new Error(`The catalogue has no brick “${id}”. If it is new, run: npm run generate`)
    const brick = {
      versions,
      stored: store.readInputs(id),
      harvested: toInputs(versions, calls),
      words: readWords(id),
      seconds,
    }
    const { added, killed, survivors } = await searchInputs({ release, runWith }, brick)
    store.appendInputs(id, added)
    yield { id, added: added.length, killed: killed.map(describe), survivors: survivors.map(describe) }
  }
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const { values, positionals: ids } = parseArgs({ options: { seconds: { type: 'string', default: '10' } }, allowPositionals: true })
  const seconds = Number(values.seconds)
  if (ids.length === 0 || !(seconds >= 0)) {
    console.error('Usage: node scripts/release/record-brick-results/add-inputs.mjs BRICK… [--seconds 10]')
    process.exit(2)
  }
  const calls = harvestCalls(root, ids)
  for await (const { id, added, killed, survivors } of addInputs({ ids, calls, seconds }))
    console.log(
      `${id}: added ${added} inputs. Of the mutants that they reach, ${killed.length} change a result and ${survivors.length} do not.`,
    )
}
