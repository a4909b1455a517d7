import { ENGINE_LOCK } from './claims'
import { connect } from './connect'

/** Whose a migrated database is, and how many engines work on it. */
export interface Occupants {
  /** Null before the installation is set up. */
  instance: string | null
  engines: number
}

const ASK = `select (select min(id) from instance) as instance, count(*)::int as engines from pg_locks
  where locktype = 'advisory' and granted and ((classid::bigint << 32) | objid::bigint) = $1
    and database = (select oid from pg_database where datname = current_database())`

/** Asks once, for those who have no store. */
export async function occupantsOf(databaseUrl: string): Promise<Occupants> {
  const client = await connect(databaseUrl, { query_timeout: 30_000 })
  const { rows } = await client.query<Occupants>(ASK, [ENGINE_LOCK]).finally(() => client.end())
  return rows[0] ?? { instance: null, engines: 0 }
}

/** Whether people have accounts in a database that is up to date. */
export async function hasMembers(databaseUrl: string): Promise<boolean> {
  const client = await connect(databaseUrl, { query_timeout: 30_000 })
  return (await client.query('select from member limit 1').finally(() => client.end())).rowCount === 1
}
