import { connect } from '../connect'
import { ENGINE_LOCK } from '../queries/claim-runs'

/** The installation that a migrated database belongs to, and the number of engines connected to it. */
export interface DatabaseOccupancy {
  /** The installation’s id, or null before it is set up. */
  instance: string | null
  engines: number
}

const OCCUPANTS_SQL = `select (select min(id) from instance) as instance, count(*)::int as engines from pg_locks
  where locktype = 'advisory' and granted and ((classid::bigint << 32) | objid::bigint) = $1
    and database = (select oid from pg_database where datname = current_database())`

/** Reads the `DatabaseOccupancy` over a temporary connection, for callers that have no `Store`. */
export async function readDatabaseOccupancy(databaseUrl: string): Promise<DatabaseOccupancy> {
  const client = await connect(databaseUrl, { timeoutMs: 30_000 })
  const { rows } = await client.query<DatabaseOccupancy>(OCCUPANTS_SQL, [ENGINE_LOCK]).finally(() => client.end())
  return rows[0] ?? { instance: null, engines: 0 }
}

/** Whether any team member has an account. The database must be fully migrated. */
export async function hasMembers(databaseUrl: string): Promise<boolean> {
  const client = await connect(databaseUrl, { timeoutMs: 30_000 })
  return (await client.query('select from member limit 1').finally(() => client.end())).rowCount === 1
}
