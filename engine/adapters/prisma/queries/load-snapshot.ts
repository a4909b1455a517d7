import { pipeline } from 'node:stream/promises'
import type { Client } from 'pg'
import { from as copyFrom } from 'pg-copy-streams'
import { connectOrCreate } from '../open-connection'
import { type Query, queryOn } from '../safeguards/query'
import { appliedNames, checkDatabase, UnusableDatabaseError } from '../schema/check-database'
import { CREATE_HISTORY_TABLE_SQL, MIGRATION_LOCK, type Migration, runMigration } from '../schema/migrate'
import { columnList, listRelations, prepareForCopy } from '../schema/tables'
import { BACKUP_TIMEOUT_MS } from '../timeouts'
import type { Layout } from './snapshot'

/** A restore in progress. It runs in one transaction, so the database is unchanged unless `commit` is called. */
export interface RestoreSession {
  /** Tables in the snapshot that no migration creates. They belong to another program, and their rows are skipped. */
  foreign: string[]
  /** Columns of this product’s tables that are in the snapshot but that no migration creates. They are restored with type text. */
  added: string[]
  /** Loads rows into a table. `text` must consist of complete lines in COPY’s text format. */
  add(table: string, text: Uint8Array): Promise<void>
  /** Runs a statement in the restore’s transaction. */
  query: Query
  commit(): Promise<void>
  close(): Promise<void>
}

// Generates the statements that turn foreign keys and triggers off and on again. Rows arrive in any order, and already include the counts
// that triggers maintain. A table’s owner may run these statements, whereas `session_replication_role` needs a superuser.
const TOGGLE_CONSTRAINTS_SQL = `select format('alter table %s drop constraint %I', conrelid::regclass, conname) as off,
    format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as on
  from pg_constraint where contype = 'f' and conrelid = any ($1::regclass[])
  union all select format('alter table %s disable trigger %I', tgrelid::regclass, tgname),
    format('alter table %s enable trigger %I', tgrelid::regclass, tgname)
  from pg_trigger where not tgisinternal and tgenabled = 'O' and tgrelid = any ($1::regclass[])`

/**
 * Begins restoring a snapshot into a database that holds no installation, by creating the tables as of `migrations`.
 * @throws {UnusableDatabaseError}
 */
export async function beginRestore(databaseUrl: string, layout: Layout, migrations: readonly Migration[]): Promise<RestoreSession> {
  const client = await connectOrCreate(databaseUrl, { timeoutMs: BACKUP_TIMEOUT_MS })
  try {
    await prepareForCopy(client)
    await client.query('select pg_advisory_lock($1)', [MIGRATION_LOCK])
    await checkDatabase(client, migrations)
    if ((await appliedNames(client)).length > 0)
      throw new UnusableDatabaseError(
        `The database ${client.database} already contains an installation.`,
        'Nothing was changed. Put another name at the end of DATABASE_URL, or unset it for the embedded database.',
      )
    return await begin(client, layout, migrations)
  } catch (error) {
    await client.end()
    throw error
  }
}

async function begin(client: Client, layout: Layout, migrations: readonly Migration[]): Promise<RestoreSession> {
  await client.query('begin')
  const existingRelations = new Set((await listRelations(client)).map(({ name }) => name))
  await client.query(CREATE_HISTORY_TABLE_SQL)
  for (const migration of migrations) await runMigration(client, migration)
  const createdRelations = (await listRelations(client)).filter(({ name }) => !existingRelations.has(name))
  const sqlOf = new Map(createdRelations.map(({ name, sql }) => [name, sql]))
  const tables = createdRelations.filter(({ kind }) => kind === 'table').map(({ sql }) => sql)
  const { rows: toggles } = await client.query<{ off: string; on: string }>(TOGGLE_CONSTRAINTS_SQL, [tables])
  for (const { off } of toggles) await client.query(off)
  // Rows that migrations insert are in the snapshot too, and would otherwise be duplicated.
  await client.query(`truncate ${tables.join(', ')}`)
  const added: string[] = []
  for (const { name, sql, columns } of createdRelations)
    for (const column of layout.tables.find((table) => table.name === name)?.columns ?? []) {
      if (columns.includes(column)) continue
      await client.query(`alter table ${sql} add column ${columnList([column])} text`)
      added.push(`${name}.${column}`)
    }
  return {
    added,
    query: queryOn(client),
    foreign: layout.tables.map(({ name }) => name).filter((name) => !sqlOf.has(name)),
    async add(table, text) {
      const columns = layout.tables.find(({ name }) => name === table)?.columns ?? []
      if (sqlOf.has(table)) await pipeline([text], client.query(copyFrom(`copy ${sqlOf.get(table)} (${columnList(columns)}) from stdin`)))
    },
    async commit() {
      for (const { on } of toggles) await client.query(on)
      for (const { name, value, isCalled } of layout.sequences)
        if (sqlOf.has(name)) await client.query('select setval($1, $2, $3)', [sqlOf.get(name), value, isCalled])
      await client.query(`analyze ${tables.join(', ')}`)
      await client.query('commit')
    },
    close: () => client.end(),
  }
}
