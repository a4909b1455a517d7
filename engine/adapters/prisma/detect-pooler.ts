import type { Client } from 'pg'
import { connect } from './connect'

/**
 * Detects a connection pooler in transaction mode, such as PgBouncer, behind which advisory locks and LISTEN do not work. Such a pooler
 * gives two connections the same backend process, or gives one connection a different backend for each query.
 */
export async function isBehindTransactionPooler(databaseUrl: string, open: (url: string) => Promise<Client> = connect): Promise<boolean> {
  const clients: Client[] = []
  try {
    while (clients.length < 2) clients.push(await open(databaseUrl))
    const pids: unknown[] = []
    for (const client of clients.flatMap((one) => [one, one]))
      pids.push((await client.query('select pg_backend_pid() as pid')).rows[0]?.pid)
    const [first, firstAgain, second, secondAgain] = pids
    return first === second || first !== firstAgain || second !== secondAgain
  } finally {
    for (const client of clients) await client.end()
  }
}
