// Compiles the contracts and writes their artefacts; `--check` only compares and names what is stale.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { register } from 'tsx/esm/api'

const root = path.resolve(import.meta.dirname, '..')
const folder = path.join(root, 'engine/contracts')
/** The hash of the folder when it was last compiled. It is in git, so that a fresh clone can check the artefacts without compiling them. */
const HASH_FILE = 'compiled.sha256'
const NOT_HASHED = /\.(test|fixture)\.ts$|(^|\/)\.|^compiled\.sha256$/

/** Hashes the compiler's version with the Solidity, the generator and the generated files. A change to any of them needs a compilation. */
function hashContracts() {
  const hash = createHash('sha256').update(JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')).devDependencies.solc)
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
  for (const file of files.filter((name) => !NOT_HASHED.test(name)).sort())
    hash.update(`\0${file}\0`).update(readFileSync(path.join(folder, file)))
  return `${hash.digest('hex')}\n`
}

function loadGenerator() {
  register()
  return import('../engine/contracts/generate.ts')
}

const hashFile = path.join(folder, HASH_FILE)
if (!process.argv.includes('--check')) {
  console.log(`wrote ${(await loadGenerator()).writeFiles().length} files to engine/contracts`)
  writeFileSync(hashFile, hashContracts())
} else if (!existsSync(hashFile) || readFileSync(hashFile, 'utf8') !== hashContracts()) {
  for (const file of [...(await loadGenerator()).findStaleFiles(), HASH_FILE])
    console.error(`engine/contracts/${file} is out of date. Run \`npm run contracts\`.`)
  process.exitCode = 1
}
