import { pipeline } from 'node:stream/promises'
import type { Client } from 'pg'
import { from as copyFrom } from 'pg-copy-streams'
import { appliedNames, checkDatabase, UnfitDatabase } from './check-database'
import { HISTORY, MIGRATION_LOCK, type Migration, runMigration } from './migrate'
import { connectOrCreate } from './open-connection'
import type { Layout } from './snapshot'
import { columnList, listRelations, prepareForCopy } from './tables'

/** A database that is being filled, in one transaction: without `commit` it stays as it was. */
export interface Loading {
  /** Tables of the snapshot that no migration makes: another program’s. Their rows are passed over. */
  foreign: string[]
  /** Columns in our tables that no migration makes. They come back as text. */
  added: string[]
  /** Takes whole lines of COPY’s text. */
  add(table: string, text: Uint8Array): Promise<void>
  commit(): Promise<void>
  close(): Promise<void>
}

// Rows come in any order, and hold what triggers have counted. An owner may do this; `session_replication_role` takes a superuser.
const RULES = `select format('alter table %s drop constraint %I', conrelid::regclass, conname) as off,
    format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as on
  from pg_constraint where contype = 'f' and conrelid = any ($1::regclass[])
  union all select format('alter table %s disable trigger %I', tgrelid::regclass, tgname),
    format('alter table %s enable trigger %I', tgrelid::regclass, tgname)
  from pg_trigger where not tgisinternal and tgenabled = 'O' and tgrelid = any ($1::regclass[])`

/** Makes the tables as `migrations` had them, in a database that has none of ours. @throws {UnfitDatabase} */
export async function beginLoading(databaseUrl: string, layout: Layout, migrations: readonly Migration[]): Promise<Loading> {
  const client = await connectOrCreate(databaseUrl)
  try {
    await prepareForCopy(client)
    await client.query('select pg_advisory_lock($1)', [MIGRATION_LOCK])
    await checkDatabase(client, migrations)
    if ((await appliedNames(client)).length > 0)
      throw new UnfitDatabase(
        `The database ${client.database} holds an installation already.`,
        'Nothing was changed. Put another name at the end of DATABASE_URL, or unset it for the embedded database.',
      )
    return await begin(client, layout, migrations)
  } catch (error) {
    await client.end()
    throw error
  }
}

async function begin(client: Client, layout: Layout, migrations: readonly Migration[]): Promise<Loading> {
  await client.query('begin')
  const others = new Set((await listRelations(client)).map(({ name }) => name))
  await client.query(HISTORY)
  for (const migration of migrations) await runMigration(client, migration)
  const made = (await listRelations(client)).filter(({ name }) => !others.has(name))
  const sqlOf = new Map(made.map(({ name, sql }) => [name, sql]))
  const tables = made.filter(({ kind }) => kind === 'table').map(({ sql }) => sql)
  const { rows: rules } = await client.query<{ off: string; on: string }>(RULES, [tables])
  for (const { off } of rules) await client.query(off)
  // What a migration puts in is in the snapshot too.
  await client.query(`truncate ${tables.join(', ')}`)
  const added: string[] = []
  for (const { name, sql, columns } of made)
    for (const column of layout.tables.find((table) => table.name === name)?.columns ?? []) {
      if (columns.includes(column)) continue
      await client.query(`alter table ${sql} add column ${columnList([column])} text`)
      added.push(`${name}.${column}`)
    }
  return {
    added,
    foreign: layout.tables.map(({ name }) => name).filter((name) => !sqlOf.has(name)),
    async add(table, text) {
      const columns = layout.tables.find(({ name }) => name === table)?.columns ?? []
      if (sqlOf.has(table)) await pipeline([text], client.query(copyFrom(`copy ${sqlOf.get(table)} (${columnList(columns)}) from stdin`)))
    },
    async commit() {
      for (const { on } of rules) await client.query(on)
      for (const { name, value, isCalled } of layout.sequences)
        if (sqlOf.has(name)) await client.query('select setval($1, $2, $3)', [sqlOf.get(name), value, isCalled])
      await client.query(`analyze ${tables.join(', ')}`)
      await client.query('commit')
    },
    close: () => client.end(),
  }
}
