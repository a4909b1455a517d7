import { UnfitDatabase } from './check-database'
import { connect } from './connect'
import { connectOrExplain } from './open-connection'

const FORBIDDEN = '42501'

/**
 * Gives the workers a database role of their own that sees schema `workers` alone and can neither change nor remove a row there: a bind once
 * written stands. Named after the database; safe to repeat.
 * @returns the workers' URL, or undefined when the database's user may not create roles.
 */
export async function provideWorkersRole(databaseUrl: string, password: string): Promise<string | undefined> {
  const url = new URL(databaseUrl)
  const database = decodeURIComponent(url.pathname.slice(1))
  const client = await connect(databaseUrl)
  try {
    const role = client.escapeIdentifier(`${database}_workers`)
    const secret = client.escapeLiteral(password)
    const { rowCount } = await client.query('select 1 from pg_roles where rolname = $1', [`${database}_workers`])
    await client.query(`${rowCount === 0 ? 'create' : 'alter'} role ${role} login password ${secret}`)
    await client.query(`grant usage on schema workers to ${role}`)
    await client.query(`grant select, insert on all tables in schema workers to ${role}`)
    await client.query(`grant usage on all sequences in schema workers to ${role}`)
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === FORBIDDEN) return undefined
    throw error
  } finally {
    await client.end()
  }
  return workersUrlOf(databaseUrl, password)
}

/** The address of a database under the role that is made for its workers. */
export function workersUrlOf(databaseUrl: string, password: string): string {
  const url = new URL(databaseUrl)
  url.username = encodeURIComponent(`${decodeURIComponent(url.pathname.slice(1))}_workers`)
  url.password = encodeURIComponent(password)
  return url.toString()
}

const RIGHTS = `select quote_ident(current_user) as role, 'workers.' || c.relname as name,
    has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select') and has_table_privilege(c.oid, 'insert') as "isOpen"
  from pg_class c join pg_namespace n on n.oid = c.relnamespace where n.nspname = 'workers' and c.relkind = 'r' order by 2`

/**
 * Looks whether a role that somebody made for the workers may do their work: without that every run would be refused. One that has some of their
 * tables is given the newer ones through `ownerUrl`, where that may. @throws {UnfitDatabase}
 */
export async function checkWorkersRole(workersUrl: string, ownerUrl?: string): Promise<void> {
  const client = await connectOrExplain(workersUrl, 'WORKERS_DATABASE_URL')
  const { rows } = await client.query<{ role: string; name: string; isOpen: boolean }>(RIGHTS).finally(() => client.end())
  const role = rows[0]?.role
  if (role === undefined)
    throw new UnfitDatabase('The database of WORKERS_DATABASE_URL has no tables of workers.', 'Name the same database as in DATABASE_URL.')
  const closed = rows.filter(({ isOpen }) => !isOpen).map(({ name }) => name)
  if (ownerUrl !== undefined && closed.length > 0 && closed.length < rows.length) {
    const owner = await connect(ownerUrl)
    // Where this fails, the second look says what to run.
    await owner.query(`grant select, insert on all tables in schema workers to ${role}`).catch(() => {})
    await owner.end()
    return checkWorkersRole(workersUrl)
  }
  if (closed.length > 0)
    throw new UnfitDatabase(
      `The role ${role} of WORKERS_DATABASE_URL may not read and add to ${closed.join(', ')}.`,
      `As their owner, run:\n  GRANT USAGE ON SCHEMA workers TO ${role};\n  GRANT SELECT, INSERT ON ALL TABLES IN SCHEMA workers TO ${role};`,
    )
}
