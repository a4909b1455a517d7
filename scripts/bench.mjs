// npm run bench: every engine/bench/*.ts and e2e/bench/*.ts, or those named, one after the other. Those of the engine share a Postgres of
// this run's own; those of e2e start the whole product.
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { startPostgres } from '../engine/supervisor/postgres/start-postgres'
import { provideBenchPrograms, provideTestPrograms } from './build/test-programs.mjs'

const root = path.resolve(import.meta.dirname, '..')
// A file that exports is a piece that benchmarks share.
const isBenchmark = (/** @type {string} */ file) =>
  /(?<!\.d)\.ts$/.test(file) && !/^export /m.test(readFileSync(path.join(root, file), 'utf8'))
const all = ['engine/bench', 'e2e/bench'].flatMap((folder) =>
  existsSync(path.join(root, folder))
    ? readdirSync(path.join(root, folder))
        .map((file) => `${folder}/${file}`)
        .filter(isBenchmark)
    : [],
)
const wanted = process.argv.slice(2)
const chosen = all.filter((file) => wanted.length === 0 || wanted.includes(path.basename(file, '.ts'))).sort()

if (chosen.length === 0) {
  console.error(`No such benchmark. There are: ${all.map((file) => path.basename(file, '.ts')).join(', ') || 'none'}.`)
  process.exit(2)
}
// What is measured is built like what is run.
if (chosen.includes('engine/bench/engine.ts')) await provideBenchPrograms(root)
if (chosen.includes('engine/bench/engines.ts')) await provideTestPrograms(root)
const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-bench-'))
// As users run it: every commit reaches the disk.
const server = chosen.some((file) => file.startsWith('engine/')) ? await startPostgres({ dir, database: 'postgres' }) : undefined
try {
  for (const file of chosen) {
    console.log(`\n${path.basename(file, '.ts')}`)
    const args = ['--import', 'tsx', file]
    const { status } = spawnSync(process.execPath, args, {
      cwd: root,
      stdio: 'inherit',
      env: { ...process.env, ...(server && file.startsWith('engine/') ? { PHAT_TEST_DATABASE_URL: server.url } : {}) },
    })
    if (status !== 0) process.exitCode = 1
  }
} finally {
  await server?.stop()
  rmSync(dir, { recursive: true, force: true })
}
