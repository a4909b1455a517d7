import { createHash, randomUUID } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import type { Client } from 'pg'
import { connectOrCreate } from '../open-connection'
import { MIGRATION_TIMEOUT_MS } from '../timeouts'
import { checkDatabase, UnusableDatabaseError } from './check-database'

// The advisory lock that Prisma’s schema engine uses, so that the Prisma CLI and this migration runner exclude each other.
export const MIGRATION_LOCK = 72_707_369

export const CREATE_HISTORY_TABLE_SQL = `create table if not exists _prisma_migrations (
  id varchar(36) primary key not null,
  checksum varchar(64) not null,
  finished_at timestamptz,
  migration_name varchar(255) not null,
  logs text,
  rolled_back_at timestamptz,
  started_at timestamptz not null default now(),
  applied_steps_count integer not null default 0
)`

export interface Migration {
  name: string
  sql: string
}

interface Applied {
  migration_name: string
  checksum: string
  finished_at: Date | null
}

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')

export async function readMigrations(folder: string): Promise<Migration[]> {
  const entries = await readdir(folder, { withFileTypes: true })
  const names = entries.filter((entry) => entry.isDirectory()).map((entry) => entry.name)
  return Promise.all(
    names.sort().map(async (name) => ({
      name,
      // Windows checkouts may have CRLF line endings, but the checksum is of the committed text.
      sql: (await readFile(path.join(folder, name, 'migration.sql'), 'utf8')).replaceAll('\r\n', '\n'),
    })),
  )
}

function checkHistory(migrations: readonly Migration[], applied: readonly Applied[]) {
  const known = new Map(migrations.map(({ name, sql }) => [name, sql]))
  for (const { migration_name: name, checksum, finished_at: finishedAt } of applied) {
    const sql = known.get(name)
    if (finishedAt === null) {
      throw new UnusableDatabaseError(
        `Migration ${name} began on this database and failed.`,
        `Repair what it left, then run "npm run prisma -- migrate resolve --rolled-back ${name}".`,
      )
    }
    if (sql === undefined) {
      throw new UnusableDatabaseError(
        `The database has migration ${name}, which this version does not know.`,
        'Upgrade to the version that wrote the data.',
      )
    }
    if (checksum !== sha256(sql) && checksum !== sha256(sql.replaceAll('\n', '\r\n'))) {
      throw new UnusableDatabaseError(
        `Migration ${name} was changed after it was applied.`,
        `Restore prisma/migrations/${name}, and put the change in a new migration.`,
      )
    }
  }
}

/** Returns the migrations that the database lacks, oldest first. @throws if its history does not match `migrations`. */
export async function findPendingMigrations(client: Client, migrations: readonly Migration[]): Promise<Migration[]> {
  const history = await client.query(`select where to_regclass('_prisma_migrations') is not null`)
  if (history.rowCount === 0) return [...migrations]
  const { rows } = await client.query<Applied>(
    'select migration_name, checksum, finished_at from _prisma_migrations where rolled_back_at is null',
  )
  checkHistory(migrations, rows)
  const done = new Set(rows.map((row) => row.migration_name))
  return migrations.filter(({ name }) => !done.has(name))
}

/** Whether a Postgres error is transient, by its SQLSTATE class: a conflict (40), exhausted resources (53) or a shutdown (57). */
const isTransient = (cause: unknown): boolean =>
  cause instanceof Error && 'code' in cause && typeof cause.code === 'string' && /^(40|53|57)/.test(cause.code)

/** Runs a migration and records it in `_prisma_migrations`, within the caller’s transaction. */
export async function runMigration(client: Client, { name, sql }: Migration): Promise<void> {
  await client.query(sql)
  await client.query(
    `insert into _prisma_migrations (id, checksum, migration_name, started_at, finished_at, applied_steps_count)
       values ($1, $2, $3, now(), clock_timestamp(), 1)`,
    [randomUUID(), sha256(sql), name],
  )
}

async function apply(client: Client, { name, sql }: Migration) {
  await client.query('begin')
  try {
    await runMigration(client, { name, sql })
    await client.query('commit')
  } catch (cause) {
    const isDisconnected = await client.query('rollback').then(
      () => false,
      () => true,
    )
    const reason = cause instanceof Error ? cause.message : String(cause)
    const remedy =
      isDisconnected || isTransient(cause) ? 'Start again to retry it. Nothing was lost.' : `Fix prisma/migrations/${name}/migration.sql.`
    // Without a connection, it is unknown whether the commit arrived. The next start reads that from the history.
    const outcome = isDisconnected ? 'was interrupted' : 'failed and was rolled back'
    throw new Error(`Migration ${name} ${outcome}: ${reason}. ${remedy}`, { cause })
  }
}

/** The first line of a migration that a journal does not need. Skipping it keeps a node’s folder usable by the previous release. */
const INSTALLATION_ONLY = '-- installation only\n'

interface MigrateOptions {
  migrationsDir: string
  /** Whether the database is a node’s journal, which skips the migrations that are marked `-- installation only`. */
  isJournal?: boolean
  /** Runs before the first migration, and only if one is pending. Locks that it takes on `session` are held until all are applied. */
  beforeApply?: (session: Client) => Promise<void>
}

/**
 * Applies all pending migrations. Each runs in its own transaction, so it must not contain a statement that Postgres forbids in one. The
 * history table and the lock are those of Prisma Migrate, so the Prisma CLI can be used on the same database at any time.
 * @returns the names of the migrations that this call applied, oldest first.
 */
export async function applyMigrations(databaseUrl: string, { migrationsDir, isJournal, beforeApply }: MigrateOptions): Promise<string[]> {
  const migrations = (await readMigrations(migrationsDir)).filter(({ sql }) => !(isJournal && sql.startsWith(INSTALLATION_ONLY)))
  const client = await connectOrCreate(databaseUrl, { timeoutMs: MIGRATION_TIMEOUT_MS })
  try {
    await client.query('select pg_advisory_lock($1)', [MIGRATION_LOCK])
    await checkDatabase(client, migrations)
    await client.query(CREATE_HISTORY_TABLE_SQL)
    const missing = await findPendingMigrations(client, migrations)
    if (missing.length > 0) await beforeApply?.(client)
    for (const migration of missing) await apply(client, migration)
    return missing.map(({ name }) => name)
  } finally {
    await client.end()
  }
}
