import type { Client } from 'pg'
import { connect } from './connect'

/**
 * Whether connections to a database take turns in its sessions, as behind a pooler in transaction mode: locks and notifications then belong to nobody.
 * Such a pooler gives two connections the same session, or one connection another each time.
 */
export async function sharesSessions(databaseUrl: string, open: (url: string) => Promise<Client> = connect): Promise<boolean> {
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
