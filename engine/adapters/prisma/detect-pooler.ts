import type { Client } from 'pg'
import { connectOrExplain } from './open-connection'
import { UnusableDatabaseError } from './schema/check-database'
import { POOLER_WAIT_MS } from './timeouts'

const backendPidOf = async (client: Client): Promise<unknown> => (await client.query('select pg_backend_pid() as pid')).rows[0]?.pid

/** Detects a pooler or proxy in any mode. At login it announces a process id of its own, because it handles cancel requests itself. */
export const isBehindPooler = async (client: Client): Promise<boolean> => Reflect.get(client, 'processID') !== (await backendPidOf(client))

/**
 * Refuses a connection pooler in transaction mode, behind which advisory locks and LISTEN do not work. Such a pooler gives two connections
 * the same backend process, or gives one connection a different backend for each query. `variable` is where the URL came from.
 * @throws {UnusableDatabaseError}
 */
export async function checkSessionMode(databaseUrl: string, variable = 'DATABASE_URL'): Promise<void> {
  const clients: Client[] = []
  try {
    while (clients.length < 2) clients.push(await connectOrExplain(databaseUrl, variable, { timeoutMs: POOLER_WAIT_MS }))
    const pids: unknown[] = []
    for (const client of clients.flatMap((one) => [one, one])) pids.push(await backendPidOf(client))
    const [first, firstAgain, second, secondAgain] = pids
    if (first === second || first !== firstAgain || second !== secondAgain)
      throw new UnusableDatabaseError(
        `${variable} points at a connection pooler in transaction mode. Phat Bricks needs session locks, LISTEN and prepared statements, which do not work there.`,
        'Connect to the database directly, or use session mode. In PgBouncer, set pool_mode = session. On Supabase, use port 5432 instead of 6543. On Neon, remove “-pooler” from the host name.',
      )
  } finally {
    for (const client of clients) await client.end()
  }
}
