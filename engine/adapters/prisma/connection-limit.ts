import type { Client } from 'pg'
import { connect } from './connect'
import { isBehindPooler } from './detect-pooler'
import { connectOrCreate } from './open-connection'
import { UnusableDatabaseError } from './schema/check-database'
import { POOLER_WAIT_MS } from './timeouts'

// `reserved_connections` exists since Postgres 16. A role or database without a limit has -1. `others` counts the sessions that use up a
// limit and cannot be this installation’s.
const LIMITS_SQL = `with elsewhere as (select usename from pg_stat_activity where datname <> current_database() and usename is not null)
select name, max, others::int from (values
  ('max_connections, without its reserved connections,', current_setting('max_connections')::int
    - current_setting('superuser_reserved_connections')::int - coalesce(current_setting('reserved_connections', true)::int, 0),
    (select count(*) from pg_stat_activity where datname <> current_database() and usename is not null
      or datname = current_database() and usename::text not in (session_user::text, current_database() || '_workers'))),
  ('The connection limit of the role ' || quote_ident(session_user),
    (select rolconnlimit from pg_roles where rolname = session_user and not rolsuper),
    (select count(*) from elsewhere where usename = session_user)),
  ('The connection limit of the database ' || quote_ident(current_database()),
    (select datconnlimit from pg_database where datname = current_database()), 0)
) as limits (name, max, others) where max >= 0 order by max`

const OWN_SESSIONS_SQL = 'select count(*)::int as n from pg_stat_activity where datname = current_database() and usename = session_user'

/** A full pooler queues a client without saying so. A new connection that gets no answer in this time counts as queued. */
const QUEUED_AFTER_MS = 4_000
const PROBE_CONCURRENCY = 4
/** A pooler keeps the probed connections for this role, so this many of Postgres’s own are left for the workers’ role and other clients. */
const UNPROBED = 8

async function readLimits(databaseUrl: string) {
  const client = await connectOrCreate(databaseUrl, { timeoutMs: POOLER_WAIT_MS })
  try {
    const { rows } = await client.query<{ name: string; max: number; others: number }>(LIMITS_SQL)
    return { client, limits: rows }
  } catch (error) {
    await client.end()
    throw error
  }
}

/** Checks that the server, the database and the role each allow `needed` connections. @throws {UnusableDatabaseError} */
export async function checkConnectionLimit(databaseUrl: string, needed: number): Promise<void> {
  const { client, limits } = await readLimits(databaseUrl)
  await client.end()
  const [lowest] = limits
  if (lowest && lowest.max < needed)
    throw new UnusableDatabaseError(
      `The installation can open ${needed} database connections, but Postgres allows fewer. ${lowest.name} is ${lowest.max}.`,
      `Raise that limit by at least ${needed - lowest.max}, or run fewer engines or web processes.`,
    )
}

/** How many connections the installation can get, and a sentence that names the limit. */
export interface Shortage {
  available: number
  reason: string
}

/**
 * Finds out whether the installation can get fewer than `wanted` connections. Postgres states its limits. A pooler does not, so it is
 * measured by opening connections. Unless the caller `isAlone`, the role’s other sessions count as the installation’s own.
 * @throws {UnusableDatabaseError}
 */
export async function findShortage(
  databaseUrl: string,
  wanted: number,
  { isAlone, min = 0, queuedAfterMs = QUEUED_AFTER_MS }: { isAlone: boolean; min?: number; queuedAfterMs?: number },
): Promise<Shortage | undefined> {
  const { client, limits } = await readLimits(databaseUrl)
  const probes: Client[] = []
  try {
    const [stated] = limits
      .map(({ name, max, others }) => ({
        available: max - others,
        reason: `${name} is ${max}${others > 0 ? `, and other clients use ${others}` : ''}.`,
      }))
      .filter(({ available }) => available < wanted)
      .sort((a, b) => a.available - b.available)
    if (!(await isBehindPooler(client))) return stated

    const count = async () => (isAlone ? probes.length + 1 : Number((await client.query(OWN_SESSIONS_SQL)).rows[0]?.n))
    const probe = async () => {
      probes.push(await connect(databaseUrl, { timeoutMs: queuedAfterMs }))
    }
    const target = stated ? Math.min(stated.available, Math.max(stated.available - UNPROBED, min)) : wanted
    for (let available = await count(); available < target; ) {
      const results = await Promise.allSettled(Array.from({ length: Math.min(PROBE_CONCURRENCY, target - available) }, probe))
      available = await count()
      // A pooler in transaction mode reuses its sessions, so their number would never reach the target.
      if (probes.length >= target) break
      // One connection may fail by chance, so the pool counts as full only if a whole batch fails.
      if (available < target && results.every(({ status }) => status === 'rejected'))
        return { available, reason: `The connection pooler gives this role ${available}.` }
    }
    return stated && { ...stated, available: target }
  } finally {
    await Promise.all([client, ...probes].map((one) => one.end()))
  }
}
