import type { Client } from 'pg'
import { Connection, type ConnectionConfig } from './connection'
import { SESSION_TIMEOUT_MS } from './timeouts'

export type ConnectOptions = Pick<ConnectionConfig, 'timeoutMs'>

/**
 * Opens one unpooled connection, for work that needs its own session: advisory locks, DDL and LISTEN. If the connection is refused, the
 * error names the host and port.
 */
export async function connect(databaseUrl: string, options: ConnectOptions = {}): Promise<Client> {
  const client = new Connection({ connectionString: databaseUrl, ...options })
  try {
    await client.connect()
    await client.prepare('unpooled')
    return client
  } catch (cause) {
    await client.end().catch(() => {})
    if (cause instanceof Error && 'code' in cause && cause.code === 'ECONNREFUSED') {
      const { hostname, port } = new URL(databaseUrl)
      throw new Error(`No database responds at ${hostname}:${port || 5432}. Start it, or correct DATABASE_URL.`, { cause })
    }
    throw cause
  }
}

/**
 * Opens a session for advisory locks that other processes wait for. The caller must send a query every few seconds as a heartbeat. If its
 * process hangs or its machine disappears, Postgres then releases the locks quickly, without waiting for a TCP timeout.
 */
export async function connectLockSession(databaseUrl: string, idleTimeoutMs = SESSION_TIMEOUT_MS): Promise<Client> {
  const client = await connect(databaseUrl, { timeoutMs: SESSION_TIMEOUT_MS })
  await client.query(`set idle_session_timeout = ${idleTimeoutMs}`)
  return client
}
