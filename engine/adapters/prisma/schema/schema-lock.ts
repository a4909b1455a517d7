// The schema lock keeps processes of one version away from the tables of another. Engines and web processes hold it in shared mode, and
// `phat migrate` takes it exclusively after asking them to stop.

import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from 'pg'
import { connect } from '../connect'
import { connectOrExplain } from '../open-connection'
import { ENGINE_LOCK } from '../queries/claim-runs'
import { UnusableDatabaseError } from './check-database'
import { findPendingMigrations, type Migration } from './migrate'

const SCHEMA_LOCK = 5_108_130
const STOP_CHANNEL = 'phat_migration'
const RETRY_MS = 1_000
const LOCK_NOT_AVAILABLE = '55P03'
const HEARTBEAT_MS = 15_000

/** Why the lock cannot be held now: a migration is running or about to run, or the database lacks migrations of this version. */
export type SchemaWait = 'migrating' | 'outdated'

interface SchemaLockOptions {
  /** The migrations of this version. */
  migrations: readonly Migration[]
  /** Called before each retry, until the lock is first held. */
  onWait(reason: SchemaWait): void
  /** Called once, when the process must stop: a migration waits for it, or one began while its session was lost. */
  onStop(): void
}

/**
 * Waits until the database has exactly the given migrations, then holds the schema lock until `release` is called or the process exits.
 * @throws {UnusableDatabaseError} if the database is unreachable, or was migrated by a newer version.
 */
export async function holdSchemaLock(
  databaseUrl: string,
  { migrations, onWait, onStop }: SchemaLockOptions,
): Promise<{ release(): Promise<void> }> {
  let session: Client | undefined
  let isWatching = true

  function stop() {
    if (isWatching) onStop()
    isWatching = false
  }

  async function tryLock(client: Client): Promise<SchemaWait | undefined> {
    // A process that hangs must keep the lock. If its machine disappears, TCP keepalives make Postgres release it within a minute.
    await client.query('set idle_session_timeout = 0')
    // Postgres also refuses a shared lock while an exclusive request is queued, so a restarted process cannot delay a migration.
    const { rows } = await client.query<{ held: boolean }>('select pg_try_advisory_lock_shared($1::bigint) as held', [SCHEMA_LOCK])
    if (!rows[0]?.held) return 'migrating'
    if ((await findPendingMigrations(client, migrations)).length > 0) return 'outdated'
    client.on('notification', stop)
    await client.query(`listen ${STOP_CHANNEL}`)
    // The heartbeat finds a dead connection, whose lock a promoted standby does not have.
    const heartbeat = setInterval(() => client.query('select').catch(() => client.end()), HEARTBEAT_MS).unref()
    client.once('end', () => {
      clearInterval(heartbeat)
      void reacquire()
    })
    session = client
    return undefined
  }

  async function acquire(client: Client): Promise<SchemaWait | undefined> {
    try {
      return await tryLock(client)
    } finally {
      if (session !== client || !isWatching) await client.end()
    }
  }

  async function reacquire() {
    while (isWatching) {
      try {
        if (await acquire(await connect(databaseUrl))) stop()
        return
      } catch (error) {
        // Any other error is a database outage, and the process keeps running through it.
        if (error instanceof UnusableDatabaseError) return stop()
      }
      await sleep(RETRY_MS)
    }
  }

  for (;;) {
    const reason = await acquire(await connectOrExplain(databaseUrl))
    if (reason === undefined) break
    onWait(reason)
    await sleep(RETRY_MS)
  }
  return {
    async release() {
      isWatching = false
      await session?.end()
    },
  }
}

async function lockWithin(session: Client, key: number, timeoutMs: number): Promise<boolean> {
  // The lock belongs to the session, so it outlives the transaction that limits the wait.
  await session.query(`begin; set local statement_timeout = 0; set local lock_timeout = ${timeoutMs}`)
  try {
    await session.query('select pg_advisory_lock($1::bigint)', [key])
    return true
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === LOCK_NOT_AVAILABLE) return false
    throw error
  } finally {
    await session.query('rollback')
  }
}

/**
 * Asks every holder of the schema lock to stop, and waits until they and all other engines have disconnected. None can start again before
 * `session` ends.
 * @throws {UnusableDatabaseError} if a process is still connected after its timeout.
 */
export async function stopProcesses(
  session: Client,
  databaseUrl: string,
  { drainTimeoutMs = 300_000, disconnectTimeoutMs = 15_000 } = {},
): Promise<void> {
  // The request is repeated from a second connection, because a process may take the lock just before `session` queues for it.
  const notifier = await connectOrExplain(databaseUrl)
  const notify = () => void notifier.query(`notify ${STOP_CHANNEL}`).catch(() => {})
  const timer = setInterval(notify, RETRY_MS)
  try {
    notify()
    if (!(await lockWithin(session, SCHEMA_LOCK, drainTimeoutMs)))
      throw new UnusableDatabaseError(
        `An engine or web process did not stop within ${drainTimeoutMs / 1_000} seconds, so nothing was migrated.`,
        'Stop it, then migrate again.',
      )
  } finally {
    clearInterval(timer)
    await notifier.end()
  }
  if (!(await lockWithin(session, ENGINE_LOCK, disconnectTimeoutMs)))
    throw new UnusableDatabaseError(
      'An engine that was started without --follow-migrations is running on this database, so nothing was migrated.',
      'Stop it, then migrate again.',
    )
}
