import { createHash, randomUUID } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { connect } from './connect'
import { applyMigrations } from './schema/migrate'
import { provideWorkersRole } from './schema/workers-role'

/** A database that belongs to one test: its URL, its URL for the workers’ role, and a function that drops it. */
export interface TestDatabase {
  url: string
  workersUrl: string
  drop(): Promise<void>
}

const MIGRATIONS_DIR = path.resolve(import.meta.dirname, '../../../prisma/migrations')
// The key of an advisory lock. Its value is arbitrary, but must be the same in every test process.
const TEMPLATE_LOCK = 5_108_113

/** Returns the administrator URL of the test run’s Postgres server. */
export function testDatabaseServer(): string {
  const url = process.env.PHAT_TEST_DATABASE_URL
  if (url === undefined) throw new Error('PHAT_TEST_DATABASE_URL is not set: run this through vitest, whose global setup starts Postgres.')
  return url
}

const databaseUrlOn = (server: string) => (database: string) => {
  const url = new URL(server)
  url.pathname = `/${database}`
  return url.toString()
}

function templateName(migrationsDir: string): string {
  const hash = createHash('sha256')
  for (const entry of readdirSync(migrationsDir, { recursive: true, encoding: 'utf8' }).sort()) {
    if (entry.endsWith('.sql')) hash.update(entry).update(readFileSync(path.join(migrationsDir, entry)))
  }
  return `template_${hash.digest('hex').slice(0, 16)}`
}

/** Gives new sessions of a database the test’s clock, with a function that precedes Postgres’s `clock_timestamp` in the search path. */
export async function shiftDatabaseClock(url: string): Promise<void> {
  const offsetMs = Number(process.env.PHAT_TEST_CLOCK_OFFSET_MS ?? 0)
  if (offsetMs === 0) return
  const client = await connect(url)
  const sql = `create schema test_clock;
    grant usage on schema test_clock to public;
    create function test_clock.clock_timestamp() returns timestamptz
      return pg_catalog.clock_timestamp() + make_interval(secs => ${offsetMs / 1_000});
    alter database ${new URL(url).pathname.slice(1)} set search_path = "$user", public, test_clock, pg_catalog`
  await client.query(sql).finally(() => client.end())
}

/** Creates a fresh, migrated database in milliseconds by copying a template. The first caller creates and migrates the template. */
export async function createTestDatabase(server = testDatabaseServer(), migrationsDir = MIGRATIONS_DIR): Promise<TestDatabase> {
  const urlOf = databaseUrlOn(server)
  const template = templateName(migrationsDir)
  const name = `test_${randomUUID().replaceAll('-', '')}`
  const admin = await connect(server)
  try {
    await admin.query('select pg_advisory_lock($1)', [TEMPLATE_LOCK])
    const { rowCount } = await admin.query('select 1 from pg_database where datname = $1', [template])
    if (rowCount === 0) {
      // Migrate under a temporary name and then rename, so that a killed process cannot leave a half-migrated template.
      const fresh = `fresh_${name}`
      await applyMigrations(urlOf(fresh), { migrationsDir })
      await admin.query(`alter database ${fresh} rename to ${template}`)
    }
    await admin.query(`create database ${name} template ${template}`)
  } finally {
    await admin.end()
  }
  await shiftDatabaseClock(urlOf(name))
  const workersUrl = await provideWorkersRole(urlOf(name), randomUUID())
  if (workersUrl === undefined) throw new Error("The test run's Postgres user may not create roles.")
  return {
    url: urlOf(name),
    workersUrl,
    async drop() {
      const client = await connect(server)
      await client.query(`drop database if exists ${name} with (force)`)
      await client.query(`drop role if exists ${name}_workers`)
      await client.end()
    },
  }
}
