import { cp, mkdtemp, readdir, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import type { Client } from 'pg'
import { connect } from './connect'
import { applyMigrations } from './schema/migrate'
import { shiftDatabaseClock, testDatabaseServer } from './test-database'

const all = path.resolve(import.meta.dirname, '../../../prisma/migrations')

/** A test database with the schema as it was before a given migration. */
export interface EarlierDatabase {
  url: string
  client: Client
  /** Opens an additional connection to the database. */
  connect(): Promise<Client>
  /** Runs `work` with foreign key checks disabled, so that a test can insert rows without their parent rows. */
  fill(work: () => Promise<unknown>): Promise<void>
  /** Applies the remaining migrations. */
  migrate(): Promise<unknown>
  drop(): Promise<void>
}

/** Creates a database and applies only the migrations that precede `migration`. */
export async function openDatabaseBefore(migration: string): Promise<EarlierDatabase> {
  const name = `before_${migration}_${process.pid}`
  const folder = await mkdtemp(path.join(os.tmpdir(), 'phat-migrations-'))
  const server = new URL(testDatabaseServer())
  server.pathname = `/${name}`
  const url = server.toString()
  for (const one of (await readdir(all)).filter((other) => other < migration))
    await cp(path.join(all, one), path.join(folder, one), { recursive: true })
  await applyMigrations(url, { migrationsDir: folder })
  await shiftDatabaseClock(url)
  const client = await connect(url)
  return {
    url,
    client,
    connect: () => connect(url),
    async fill(work) {
      await client.query('set session_replication_role = replica')
      await work()
      await client.query('set session_replication_role = origin')
    },
    migrate: () => applyMigrations(url, { migrationsDir: all }),
    async drop() {
      await client.end()
      const admin = await connect(testDatabaseServer())
      await admin.query(`drop database if exists ${name} with (force)`)
      await admin.end()
      await rm(folder, { recursive: true })
    },
  }
}
