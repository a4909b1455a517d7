import type { Client } from 'pg'
import { type CreatedName, createdNames } from './created-names'

/** A database that cannot be used as it is, with what to do. */
export class UnfitDatabase extends Error {
  constructor(
    readonly problem: string,
    readonly remedy: string,
  ) {
    super(`${problem}\n${remedy}`)
  }
}

/** Names are quoted where SQL needs that. */
interface Place {
  database: string
  role: string
  schema: string
  mayMakeSchemas: boolean
  mayMakeTables: boolean
  isReadOnly: boolean
}

const PLACE = `select quote_ident(current_database()) as database, quote_ident(current_user) as role,
  quote_ident(coalesce(current_schema(), 'public')) as schema,
  has_database_privilege(current_database(), 'create') as "mayMakeSchemas",
  coalesce(has_schema_privilege(current_schema(), 'create'), false) as "mayMakeTables",
  current_setting('transaction_read_only')::boolean as "isReadOnly"`

const WANTED = `jsonb_to_recordset($1::jsonb) as w (kind text, schema text, name text)
  join pg_namespace n on n.nspname = case w.kind when 'schema' then w.name else coalesce(w.schema, current_schema()) end`

// A table also takes its name as that of a type.
const TAKEN = `select distinct w.kind || ' ' || concat_ws('.', w.schema, w.name) as what from ${WANTED} where case w.kind
  when 'schema' then true
  when 'function' then exists (select from pg_proc where pronamespace = n.oid and proname = w.name)
  else exists (select from pg_class where relnamespace = n.oid and relname = w.name)
    or exists (select from pg_type where typnamespace = n.oid and typname = w.name) end order by 1`

// Only its owner may alter a table.
const CLOSED = `select distinct concat_ws('.', w.schema, w.name) as name, c.relowner::regrole::text as owner from ${WANTED}
  join pg_class c on c.relnamespace = n.oid and c.relname = w.name
  where w.kind = 'table' and not pg_has_role(c.relowner, 'usage') and ($2 or not has_table_privilege(c.oid, 'select')
    or w.schema is null and w.name <> '_prisma_migrations' and not has_table_privilege(c.oid, 'insert')) order by 1`

const MAX_NAMED = 8
const listOf = (names: readonly string[]) =>
  `${names.slice(0, MAX_NAMED).join(', ')}${names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : ''}`

const AS_ADMINISTRATOR = 'Nothing was changed. As the database’s administrator, run:'
const OWN_DATABASE =
  'Nothing was changed. Give Phat Bricks a database of its own: put another name at the end of DATABASE_URL. It is made where it is missing.'

/** Looks whether migrations can be applied and used, and changes nothing. @throws {UnfitDatabase} */
export async function checkDatabase(client: Client, migrations: readonly { name: string; sql: string }[]): Promise<void> {
  const [place] = (await client.query<Place>(PLACE)).rows
  if (!place) throw new Error('The database does not say who asks.')
  if (place.isReadOnly)
    throw new UnfitDatabase(
      `The database ${place.database} is read-only for the role ${place.role}.`,
      'Let DATABASE_URL name the server that takes writes, or turn default_transaction_read_only off.',
    )
  await checkTables(client, place, [{ kind: 'table', schema: null, name: '_prisma_migrations' }], false)
  const history = await appliedNames(client)
  const done = migrations.filter(({ name }) => history.includes(name))
  if (history.length > 0 && done.length === 0)
    throw new UnfitDatabase(`The database ${place.database} holds migrations of another program: ${listOf(history)}.`, OWN_DATABASE)
  const ours = createdNames(done)
  const wanted = createdNames(migrations).filter((one) => !ours.some(({ schema, name }) => schema === one.schema && name === one.name))
  const taken = (await client.query<{ what: string }>(TAKEN, [JSON.stringify(wanted)])).rows.map(({ what }) => what)
  if (taken.length > 0)
    throw new UnfitDatabase(
      `Names that Phat Bricks needs are taken in the database ${place.database}: ${listOf(taken)}.`,
      done.length === 0 ? OWN_DATABASE : 'Nothing was changed. Rename these, or move them to another schema.',
    )
  await checkTables(client, place, ours, done.length < migrations.length)
  checkRights(place, wanted)
}

/** The migrations that a database has, oldest first; none where it was never migrated. */
export async function appliedNames(client: Client): Promise<string[]> {
  const { rowCount } = await client.query(`select from pg_tables where schemaname = current_schema() and tablename = '_prisma_migrations'`)
  if (rowCount === 0) return []
  const { rows } = await client.query<{ name: string }>(
    'select migration_name as name from _prisma_migrations where rolled_back_at is null',
  )
  return rows.map(({ name }) => name).sort()
}

async function checkTables(client: Client, { role, database }: Place, names: readonly CreatedName[], isToAlter: boolean) {
  const { rows } = await client.query<{ name: string; owner: string }>(CLOSED, [JSON.stringify(names), isToAlter])
  if (rows.length === 0) return
  const owners = [...new Set(rows.map(({ owner }) => owner))].join(', ')
  throw new UnfitDatabase(
    `The role ${role} may not ${isToAlter ? 'update' : 'use'} tables of ${owners} in the database ${database}: ${listOf(rows.map(({ name }) => name))}.`,
    `Nothing was changed. Name ${owners} in DATABASE_URL, or have the tables given to ${role}. If they are another program’s, name another database.`,
  )
}

function checkRights({ role, database, schema, mayMakeSchemas, mayMakeTables }: Place, wanted: readonly CreatedName[]) {
  const schemas = wanted.filter(({ kind }) => kind === 'schema').map(({ name }) => name)
  const lacks = [
    ...(mayMakeTables ? [] : [{ what: `tables in the schema ${schema}`, grant: `USAGE, CREATE ON SCHEMA ${schema}` }]),
    ...(mayMakeSchemas || schemas.length === 0 ? [] : [{ what: `the schema ${listOf(schemas)}`, grant: `CREATE ON DATABASE ${database}` }]),
  ]
  if (lacks.length > 0)
    throw new UnfitDatabase(
      `In the database ${database} the role ${role} may not create ${lacks.map(({ what }) => what).join(', nor ')}.`,
      [AS_ADMINISTRATOR, ...lacks.map(({ grant }) => `  GRANT ${grant} TO ${role};`)].join('\n'),
    )
}
