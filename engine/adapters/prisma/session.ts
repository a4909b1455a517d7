import type { Client, QueryResult } from 'pg'
import { connect, connectLockSession } from './connect'
import { SESSION_TIMEOUT_MS } from './timeouts'

const HEARTBEAT_MS = 5_000

/** One user’s hold on a session’s connection. */
export interface SessionLease {
  client: Client
  /** Runs a query after those of the other users. An error ends the connection, because it is then unknown which locks are held. */
  query<Row extends object>(text: string, values?: unknown[]): Promise<QueryResult<Row>>
  /** Resolves when the connection has ended, or this user has left. */
  ended: Promise<void>
  /** Runs the statement that undoes this user’s locks or subscriptions, and gives up the lease. Later calls do nothing. */
  leave(undo?: string, values?: unknown[]): Promise<void>
}

/** A connection that several users share for advisory locks or LISTEN. It opens when the first one joins. */
export interface Session {
  join(): Promise<SessionLease>
  /** Closes the connection as soon as it has no user. */
  close(): Promise<void>
}

interface Connection {
  client: Client
  /** The function that resolves `ended`, for each lease. */
  users: Set<() => void>
  leftMs: number
  lastQuery: Promise<unknown>
}

/**
 * Creates a session. It sends a heartbeat, because a connection that only listens would never notice that it is dead. Postgres ends one
 * that `holdsLocks` when the heartbeat stops. That kind also stays open for a few seconds after its last user, because a process that does
 * not get a lock soon tries again.
 */
export function createSession(databaseUrl: string, { holdsLocks }: { holdsLocks: boolean }): Session {
  let current: Connection | undefined
  let opening: Promise<Connection> | undefined
  let staysOpen = holdsLocks

  function end(connection: Connection): Promise<void> {
    if (current === connection) current = undefined
    for (const onEnded of connection.users) onEnded()
    connection.users.clear()
    return connection.client.end().catch(() => {})
  }

  function query<Row extends object>(connection: Connection, text: string, values?: unknown[]) {
    const result = connection.lastQuery.then(() => connection.client.query<Row>(text, values))
    connection.lastQuery = result.catch(() => void end(connection))
    return result
  }

  async function open(): Promise<Connection> {
    const client = await (holdsLocks ? connectLockSession(databaseUrl) : connect(databaseUrl, { timeoutMs: SESSION_TIMEOUT_MS }))
    const connection: Connection = { client, users: new Set(), leftMs: performance.now(), lastQuery: Promise.resolve() }
    const isUnused = () => connection.users.size === 0 && performance.now() - connection.leftMs >= HEARTBEAT_MS
    const beat = () => void (isUnused() ? end(connection) : query(connection, 'select 1').catch(() => {}))
    const heartbeat = setInterval(beat, HEARTBEAT_MS).unref()
    client.once('end', () => {
      clearInterval(heartbeat)
      void end(connection)
    })
    current = connection
    return connection
  }

  function openOnce(): Promise<Connection> {
    opening ??= open().finally(() => {
      opening = undefined
    })
    return opening
  }

  return {
    async join() {
      const connection = current ?? (await openOnce())
      let onEnded = () => {}
      const ended = new Promise<void>((resolve) => {
        onEnded = resolve
      })
      connection.users.add(onEnded)
      return {
        client: connection.client,
        query: (text, values) => query(connection, text, values),
        ended,
        async leave(undo, values) {
          if (!connection.users.delete(onEnded)) return
          connection.leftMs = performance.now()
          if (!staysOpen && connection.users.size === 0) await end(connection)
          // If the statement fails, the end of the connection has the same effect.
          else if (undo) await query(connection, undo, values).catch(() => {})
          onEnded()
        },
      }
    },
    async close() {
      staysOpen = false
      if (current?.users.size === 0) await end(current)
    },
  }
}
