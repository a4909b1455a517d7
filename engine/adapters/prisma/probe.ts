// The probe tells a slow query from a dead connection. When a machine is lost or a firewall drops a connection, nothing closes it, and
// both look the same to the client. So the probe asks the server, on a new connection, what became of the others.

import type { Client } from 'pg'

/** A query that has had no answer for this long starts a probe, and so does each further interval. */
export const PROBE_AFTER_MS = 5_000
const PROBE_LOGIN_TIMEOUT_MS = 10_000
/** A login's timeout that fires later than this shows that the process was suspended, and could not have completed the login. */
const MAX_TIMER_DELAY_MS = 1_000
/** The errors of a login that say nothing about open connections: those of name resolution, of certificates, and of this machine. */
const UNRELATED_CODES = /^(ENOTFOUND|EAI_\w+|E[MN]FILE|EADDRNOTAVAIL|ENOENT|EACCES)$|CERT|TLS|SSL|SIGNATURE/

/** What the probe needs of a connection. */
export interface WatchedConnection {
  /** Names the server process of this connection. A promoted standby may have the same process id, so it includes the start time. */
  readonly backend: string | undefined
  /** Whether the connection belongs to no pool, rests in one, or has been taken from one. */
  readonly use: 'unpooled' | 'idle' | 'acquired'
  /** Whether a query waits for its answer. */
  readonly isWaiting: boolean
  /** Whether nothing has been sent or received for a whole interval. A younger query may still be on its way to the server. */
  readonly isSilent: boolean
  /** False while backpressure keeps the client from reading an answer, as when a backup writes to a slow disk. */
  readonly isReading: boolean
  readonly bytesRead: number
  discard(message: string): void
}

const BACKEND = `concat(pid, ' ', extract(epoch from backend_start))`

/** Selects a connection's own `backend`. Behind a pooler, the process id that the login announced is not the server's. */
export const IDENTIFY_BACKEND_SQL = `select ${BACKEND} as backend from pg_stat_get_activity(pg_backend_pid())`

const LIST_BACKENDS_SQL = `select ${BACKEND} as backend,
    state like 'idle%' and state_change < now() - interval '${PROBE_AFTER_MS - 1_000} ms' as "isIdle"
  from pg_stat_get_activity(null)`

/** The state of one connection at the end of a probe. */
export interface ProbedConnection extends Pick<WatchedConnection, 'backend' | 'use'> {
  /** Whether it has waited for an answer for a whole interval and throughout the probe, without receiving a byte. */
  isUnanswered: boolean
  /** Whether it has received anything during the probe. */
  hasReceived: boolean
}

/** The server's processes, or why there is no list. Only a server that did not respond to the login at all is `unreachable`. */
export type ProbeAnswer = { backend: string; isIdle: boolean | null }[] | 'inconclusive' | 'unreachable'

/** Returns the connections to discard after a probe. A query on which the server is still working keeps its connection. */
export function selectDeadConnections<One extends ProbedConnection>(connections: readonly One[], answer: ProbeAnswer): One[] {
  if (answer === 'inconclusive') return []
  if (answer === 'unreachable') {
    // An overloaded server may only be slow to accept logins. That is no proof, so a migration or backup keeps waiting.
    const isServerAlive = connections.some(({ hasReceived }) => hasReceived)
    return isServerAlive ? [] : connections.filter(({ use }) => use !== 'unpooled')
  }
  const backends = new Map(answer.map((one) => [one.backend, one]))
  const isDead = ({ backend = '', isUnanswered }: One) => {
    const onServer = backends.get(backend)
    return onServer === undefined || (isUnanswered && onServer.isIdle === true)
  }
  // Whatever killed one connection has probably killed the pools' idle ones too, and finding each would take another probe.
  return connections.some(isDead) ? connections.filter((one) => isDead(one) || one.use === 'idle') : []
}

type OpenProbe = (config: { connectionString: string; connectionTimeoutMillis: number; timeoutMs: number }) => Client

/** The open connections of this thread, by database URL. */
const watched = new Map<string, Set<WatchedConnection>>()
/** The URLs that a probe is checking. One at a time keeps the probes within the two connections that a cap leaves for commands. */
const probing = new Set<string>()

/** Includes a connection in probes, until the returned function is called. */
export function watchConnection(databaseUrl: string, connection: WatchedConnection): () => void {
  const connections = watched.get(databaseUrl) ?? new Set()
  watched.set(databaseUrl, connections.add(connection))
  return () => {
    connections.delete(connection)
    if (connections.size === 0) watched.delete(databaseUrl)
  }
}

/** Starts a probe of all connections to a database, unless one is running. */
export function probeConnections(databaseUrl: string, open: OpenProbe): void {
  if (probing.has(databaseUrl)) return
  probing.add(databaseUrl)
  void probe(databaseUrl, open).finally(() => probing.delete(databaseUrl))
}

async function probe(databaseUrl: string, open: OpenProbe): Promise<void> {
  const before = [...(watched.get(databaseUrl) ?? [])].map((connection) => ({
    connection,
    bytesRead: connection.bytesRead,
    wasWaiting: connection.isWaiting && connection.isReading,
  }))
  const answer = await askServer(databaseUrl, open)
  const probed = before
    .filter(({ connection }) => watched.get(databaseUrl)?.has(connection))
    .map(({ connection, bytesRead, wasWaiting }) => {
      const hasReceived = connection.bytesRead > bytesRead
      const isUnanswered = wasWaiting && connection.isWaiting && connection.isSilent && !hasReceived
      return { connection, backend: connection.backend, use: connection.use, hasReceived, isUnanswered }
    })
  for (const { connection } of selectDeadConnections(probed, answer))
    connection.discard('Connection terminated, because the database no longer answers on it')
}

async function askServer(connectionString: string, open: OpenProbe): Promise<ProbeAnswer> {
  let client: Client | undefined
  let isLoggedIn = false
  const startMs = performance.now()
  try {
    client = open({ connectionString, connectionTimeoutMillis: PROBE_LOGIN_TIMEOUT_MS, timeoutMs: PROBE_AFTER_MS })
    await client.connect()
    isLoggedIn = true
    return (await client.query(LIST_BACKENDS_SQL)).rows
  } catch (error) {
    const isErrorOfServer = error instanceof Error && 'severity' in error
    const isUnrelated = error instanceof Error && 'code' in error && UNRELATED_CODES.test(String(error.code))
    const wasSuspended = performance.now() - startMs > PROBE_LOGIN_TIMEOUT_MS + MAX_TIMER_DELAY_MS
    return isLoggedIn || isErrorOfServer || isUnrelated || wasSuspended ? 'inconclusive' : 'unreachable'
  } finally {
    void client?.end()
  }
}
