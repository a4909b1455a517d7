import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import { readPidFile } from '../engine/host/supervisor/postgres/pid-file'
import { startPostgres } from '../engine/host/supervisor/postgres/start-postgres'
import { isAlive } from '../engine/host/supervisor/processes'
import { providePrograms } from './build/programs.mjs'
import { provideTestPrograms } from './build/test-programs.mjs'
import { chooseTemporaryParent, TEST_FOLDER_PREFIX } from './test-runner/temporary-folder.mjs'

const root = path.resolve(import.meta.dirname, '..')

const parent = chooseTemporaryParent()

/** Stops the Postgres servers and removes the folders that killed test runs left behind. */
function sweep() {
  for (const name of readdirSync(parent).filter((entry) => entry.startsWith(TEST_FOLDER_PREFIX))) {
    if (isAlive(Number(name.slice(TEST_FOLDER_PREFIX.length)))) continue
    const folder = path.join(parent, name)
    try {
      const server = readPidFile(path.join(folder, 'data'))
      if (server !== undefined) process.kill(server.pid, 'SIGKILL')
      rmSync(folder, { recursive: true, force: true })
    } catch {
      // It belongs to another user, whose next test run sweeps it.
    }
  }
}

/**
 * Builds the programs that tests start, and starts one Postgres for the whole run. Test processes find it in PHAT_TEST_DATABASE_URL.
 * @param {import('vitest/node').TestProject} project
 */
export default async function setup({ name }) {
  const isFast = name.split('+').every((kind) => kind === 'unit' || kind === 'integration')
  await Promise.all([providePrograms(root), isFast || provideTestPrograms(root)])
  // Vitest calls this once for each project, and the projects of a run share the server.
  if (process.env.PHAT_TEST_SETUP_PID === String(process.pid)) return undefined
  process.env.PHAT_TEST_SETUP_PID = String(process.pid)
  sweep()
  const dir = path.join(parent, `${TEST_FOLDER_PREFIX}${process.pid}`)
  mkdirSync(dir, { mode: 0o711 })
  const settings = { fsync: 'off', synchronous_commit: 'off', full_page_writes: 'off' }
  const server = await startPostgres({ dir, database: 'postgres', settings })
  process.env.PHAT_TEST_DATABASE_URL = server.url
  return async () => {
    delete process.env.PHAT_TEST_SETUP_PID
    await server.stop()
    rmSync(dir, { recursive: true, force: true })
  }
}
