// Installs what the system tests and the journeys need beyond `npm ci`. This needs the network once; `npm test` needs none of it.
import { spawnSync } from 'node:child_process'
import { statSync } from 'node:fs'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '..')

/** Packages of their own: Temporal's SDK, which is optional for users, and Arweave's reference libraries. */
const PACKAGES = ['packaging/temporal', 'e2e/arweave']

/** @param {string} file @param {string[]} args @param {boolean} [shell] */
function run(file, args, shell = false) {
  if (spawnSync(file, args, { cwd: root, stdio: 'inherit', shell }).status !== 0) process.exitCode = 1
}

const modifiedMs = (/** @type {string} */ file) => statSync(path.join(root, file), { throwIfNoEntry: false })?.mtimeMs ?? 0

for (const folder of PACKAGES)
  if (modifiedMs(`${folder}/node_modules/.package-lock.json`) < modifiedMs(`${folder}/package-lock.json`))
    run('npm', ['ci', '--prefix', folder, '--loglevel=error'], process.platform === 'win32')
// Tests would otherwise install Chainlink's consumers on first use, within a timeout.
run(process.execPath, ['e2e/consumers/build.mjs'])
run(process.execPath, ['scripts/test-tools.mjs', 'temporalio-cli', 'kubo', 'minio-server'])
