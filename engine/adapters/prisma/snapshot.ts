import { to as copyTo } from 'pg-copy-streams'
import { appliedNames, UnfitDatabase } from './check-database'
import { createdNames } from './created-names'
import { MIGRATION_LOCK, readMigrations } from './migrate'
import { connectOrExplain } from './open-connection'
import { type Facts, readFacts } from './snapshot-facts'
import { columnList, listRelations, prepareForCopy, type Relation } from './tables'

/** A database without its rows. */
export interface Layout {
  migrations: string[]
  tables: { name: string; columns: string[] }[]
  sequences: { name: string; value: string; isCalled: boolean }[]
}

/** A database as it was at one moment, while others go on writing. */
export interface Snapshot {
  layout: Layout
  facts: Facts
  /** Each table’s rows as text of COPY; one is read to its end before the next. */
  tables(): Iterable<{ name: string; text: AsyncIterable<Buffer> }>
  close(): Promise<void>
}

/** @throws {UnfitDatabase} */
export async function openSnapshot(databaseUrl: string, migrationsDir: string): Promise<Snapshot> {
  const client = await connectOrExplain(databaseUrl)
  try {
    await prepareForCopy(client)
    // No migration comes between the list of tables and their locks; afterwards only one that alters them waits.
    await client.query('select pg_advisory_lock_shared($1)', [MIGRATION_LOCK])
    await client.query('begin isolation level repeatable read, read only')
    const relations = await readable(await listRelations(client), migrationsDir)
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
          // Who stops reading halfway no longer listens when the connection ends.
          const text = client.query(copyTo(`copy ${sql} (${columnList(columns)}) to stdout`)).on('error', () => {})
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

/** What another program keeps closed in the same schema is left out; nothing of ours is. */
async function readable(relations: readonly Relation[], migrationsDir: string): Promise<Relation[]> {
  const ours = createdNames(await readMigrations(migrationsDir)).map(({ schema, name }) => (schema ? `${schema}.${name}` : name))
  const isOurs = ({ kind, name }: Relation) => ours.some((own) => name === own || (kind === 'sequence' && name.startsWith(`${own}_`)))
  const closed = relations.filter((one) => !one.isReadable && isOurs(one)).map(({ name }) => name)
  if (closed.length > 0)
    throw new UnfitDatabase(`The role of DATABASE_URL may not read ${closed.join(', ')}.`, 'Name the role that the installation runs with.')
  return relations.filter(({ isReadable }) => isReadable)
}
