import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, describe, test } from 'vitest'
import { startPostgres } from '../../host/supervisor/postgres/start-postgres'
import { connect } from './connect'
import { openSnapshot } from './queries/snapshot'
import { applyMigrations } from './schema/migrate'
import { createStore } from './store'
import { createTestDatabase } from './test-database'
import { QUERY_TIMEOUT_MS } from './timeouts'

const MIGRATIONS_DIR = path.resolve(import.meta.dirname, '../../../prisma/migrations')
const LONG_MS = QUERY_TIMEOUT_MS + 15_000

// While Postgres is blocked by a stalled reader, `drop database` waits, whichever database it names. On the shared server, other files’
// cleanup would time out.
const dir = mkdtempSync(path.join(tmpdir(), 'phat-long-work-'))
const server = await startPostgres({ dir, database: 'postgres', settings: { fsync: 'off' } })
afterAll(async () => {
  await server.stop()
  rmSync(dir, { recursive: true })
})

async function openLab({ onTestFinished }) {
  const database = await createTestDatabase(server.url)
  const direct = await connect(database.url)
  onTestFinished(() => direct.end())
  return { url: database.url, direct }
}

describe.concurrent('work that takes longer than an ordinary query may', { timeout: 4 * LONG_MS }, () => {
  test('a migration finishes, and so does a second process that waits for it', async (context) => {
    const { url, direct } = await openLab(context)
    await direct.query('drop schema workers cascade; drop schema public cascade; create schema public')
    const migrationsDir = mkdtempSync(path.join(tmpdir(), 'phat-migrations-'))
    context.onTestFinished(() => rmSync(migrationsDir, { recursive: true }))
    mkdirSync(path.join(migrationsDir, '1_long'))
    writeFileSync(path.join(migrationsDir, '1_long/migration.sql'), `select pg_sleep(${LONG_MS / 1_000})`)
    const applied = await Promise.all([applyMigrations(url, { migrationsDir }), applyMigrations(url, { migrationsDir })])
    context.expect(applied.flat()).toEqual(['1_long'])
  })

  // Postgres is idle once a small table fits into the socket's buffers, and is blocked by a large one.
  test.for([2_000, 1_000_000])('a backup of %i rows finishes although its reader stalls', async (rows, context) => {
    const { url, direct } = await openLab(context)
    await direct.query(`create table large as select repeat(md5(n::text), 10) as text from generate_series(1, ${rows}) n`)
    const snapshot = await openSnapshot(url, MIGRATIONS_DIR)
    let bytes = 0
    for (const { name, text } of snapshot.tables())
      for await (const chunk of text) {
        if (name !== 'large') continue
        if (bytes === 0) await sleep(LONG_MS)
        bytes += chunk.length
      }
    await snapshot.close()
    context.expect(bytes).toBe(rows * 321)
  })

  test('pruning finishes, while an ordinary query on the same pool times out', async (context) => {
    const { expect } = context
    const { url, direct } = await openLab(context)
    const store = createStore(url)
    await direct.query('begin; lock table workers.attestation, instance')
    const pruning = store.pruneJournalSignatures(0, 10)
    await Promise.all([expect(store.instance()).rejects.toThrow('Query read timeout'), sleep(LONG_MS)])
    await direct.query('commit')
    expect(await pruning).toBe(0)
    await store.close()
  })
})
