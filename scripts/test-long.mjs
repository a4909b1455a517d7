// npm run test:long: the *.long.test files, which take minutes, and the unit and slow tests with a random seed for their properties.
// Arguments go to Vitest. PHAT_TEST_SEED repeats an earlier run.
import { spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '..')
const seed = process.env.PHAT_TEST_SEED ?? String(randomInt(2 ** 31))
console.log(`PHAT_TEST_SEED=${seed}`)
const args = ['node_modules/vitest/vitest.mjs', 'run', ...process.argv.slice(2)]
const env = { ...process.env, PHAT_TEST_LONG: '1', PHAT_TEST_SEED: seed }
const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit', env })
process.exitCode = status ?? 1
