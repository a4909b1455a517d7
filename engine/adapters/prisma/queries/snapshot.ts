import { to as copyTo } from 'pg-copy-streams'
import { connectOrExplain } from '../open-connection'
import { appliedNames, UnusableDatabaseError } from '../schema/check-database'
import { MIGRATION_LOCK, readMigrations } from '../schema/migrate'
import { createdNames } from '../schema/migration-objects'
import { columnList, listRelations, prepareForCopy, type Relation } from '../schema/tables'
import { BACKUP_TIMEOUT_MS } from '../timeouts'
import { readFacts, type SnapshotFacts } from './snapshot-facts'

/**
 * Tables that are backed up without rows. An engine stores its tasks for nodes again and asks them what they keep, rate limits are outdated
 * within seconds, and an old heartbeat would turn the backup’s age into an engine outage.
 */
const TRANSIENT_TABLES = ['node_task', 'node_copy', 'host_limit', 'engine_heartbeat']

/** The structure of a database: its applied migrations, its tables’ columns and its sequences’ values. */
export interface Layout {
  migrations: string[]
  tables: { name: string; columns: string[] }[]
  sequences: { name: string; value: string; isCalled: boolean }[]
}

/** A consistent, read-only view of the database for a backup. Other sessions can keep writing while it is open. */
export interface Snapshot {
  layout: Layout
  facts: SnapshotFacts
  /** Yields each table’s rows in COPY’s text format. Each stream must be read to its end before the next one is requested. */
  tables(): Iterable<{ name: string; text: AsyncIterable<Buffer> }>
  close(): Promise<void>
}

/** Opens a snapshot in a repeatable-read transaction. @throws {UnusableDatabaseError} */
export async function openSnapshot(databaseUrl: string, migrationsDir: string): Promise<Snapshot> {
  const client = await connectOrExplain(databaseUrl, 'DATABASE_URL', { timeoutMs: BACKUP_TIMEOUT_MS })
  try {
    await prepareForCopy(client)
    // Block migrations between listing the tables and locking them. After that, only a migration that alters these tables has to wait.
    await client.query('select pg_advisory_lock_shared($1)', [MIGRATION_LOCK])
    await client.query('begin isolation level repeatable read, read only')
    const relations = await filterReadable(await listRelations(client), migrationsDir)
    const tables = relations.filter(({ kind }) => kind === 'table')
    await client.query(`lock table ${tables.map(({ sql }) => sql).join(', ')} in access share mode`)
    await client.query('select pg_advisory_unlock_shared($1)', [MIGRATION_LOCK])
    const sequences: Layout['sequences'] = []
    for (const { name, sql } of relations.filter(({ kind }) => kind === 'sequence'))
      sequences.push({ name, ...(await client.query(`select last_value::text as value, is_called as "isCalled" from ${sql}`)).rows[0] })
    return {
      layout: { migrations: await appliedNames(client), tables: tables.map(({ name, columns }) => ({ name, columns })), sequences },
      facts: await readFacts(client, tables),
      *tables() {
        for (const { name, sql, columns } of tables) {
          const source = TRANSIENT_TABLES.includes(name) ? `(select from ${sql} where false)` : `${sql} (${columnList(columns)})`
          // A reader that stops halfway has no error listener left when the connection closes, and the error would crash the process.
          const text = client.query(copyTo(`copy ${source} to stdout`)).on('error', () => {})
          yield { name, text }
        }
      },
      close: () => client.end(),
    }
  } catch (error) {
    await client.end()
    throw error
  }
}

/** Drops unreadable relations that belong to another program in the same schema. Throws if one of this product’s own is unreadable. */
async function filterReadable(relations: readonly Relation[], migrationsDir: string): Promise<Relation[]> {
  const ours = createdNames(await readMigrations(migrationsDir)).map(({ schema, name }) => (schema ? `${schema}.${name}` : name))
  const isOurs = ({ kind, name }: Relation) => ours.some((own) => name === own || (kind === 'sequence' && name.startsWith(`${own}_`)))
  const unreadable = relations.filter((one) => !one.isReadable && isOurs(one)).map(({ name }) => name)
  if (unreadable.length > 0)
    throw new UnusableDatabaseError(
      `The role of DATABASE_URL may not read ${unreadable.join(', ')}.`,
      'Name the role that the installation runs with.',
    )
  return relations.filter(({ isReadable }) => isReadable)
}
