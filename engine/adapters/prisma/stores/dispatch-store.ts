import type { Client } from 'pg'
import type { Hex } from 'viem'
import * as z from 'zod'
import type { Run } from '../../../../prisma/client/client'
import type { Dispatchers } from '../../../interfaces'
import type { DispatchSession, FinishedRun, TaskQueueStatus } from '../../../interfaces/dispatch'
import { hex } from '../column-schemas'
import { connectLockSession } from '../connect'
import { ENGINE_LOCK } from '../queries/claim-runs'
import { RUN_COLUMNS, toRun } from '../rows'
import { bigints, type Sql } from '../sql'

/** The part of the store that engines on Temporal coordinate through. */
export interface DispatchStore {
  /**
   * Creates a session, which connects on first use. Once the session has been the leader, `onFinished` is called for each run that any
   * engine unlocks.
   */
  openDispatchSession(onFinished: (run: FinishedRun) => void): DispatchSession
  dispatchers(): Promise<Dispatchers>
}

const FINISHED_CHANNEL = 'phat_finished_runs'
/** An engine’s status is stored in its session’s `application_name`, so it needs no table write and cannot outlive the engine. */
const NAME_PREFIX = 'phat-temporal'
const KEEP_ALIVE_MS = 2_000

const problemSchema = z.enum(['temporal_unreachable', 'temporal_denied', 'temporal_no_namespace', 'temporal_unsupported'])
const finishedSchema = z.object({ run: hex, workerMs: z.coerce.number().positive().optional().catch(undefined) })

// Postgres truncates the name to 63 bytes.
const nameOf = ({ id, problem }: TaskQueueStatus) => `${NAME_PREFIX} ${id?.slice(-18) ?? '-'} ${problem ?? '-'}`

function statusOf(name: string): TaskQueueStatus {
  const [, id = '-', problem] = name.split(' ')
  return { id: id === '-' ? null : id, problem: problemSchema.safeParse(problem).data ?? null }
}

const ADVISORY_LOCKS = `select (classid::bigint << 32) | objid::bigint as key, pid from pg_locks where locktype = 'advisory'
  and granted and objsubid = 1 and database = (select oid from pg_database where datname = current_database())`

/** The advisory lock key with which `take_runs` claims a run. Sharing it keeps Temporal and built-in dispatchers off the same run. */
const RUN_LOCK = 'hashtextextended(id, 1)'

/** Implements `DispatchStore` in Postgres. */
export function createDispatchStore(databaseUrl: string, sql: Sql): DispatchStore {
  return {
    openDispatchSession: (onFinished) => openDispatchSession(databaseUrl, onFinished),
    async dispatchers() {
      const engines = await sql.ask<{ name: string | null }>(
        'dispatchers',
        `select application_name as name from (${ADVISORY_LOCKS}) as locks left join pg_stat_activity using (pid)
          where key = ${ENGINE_LOCK}`,
        [],
      )
      const temporal = engines.flatMap(({ name }) => (name?.startsWith(`${NAME_PREFIX} `) ? statusOf(name) : []))
      return { builtIn: engines.length - temporal.length, temporal }
    },
  }
}

/** A connection, and the state that ends with it. */
interface Connection {
  client: Client
  name: string
  leads?: string | undefined
  lockedRuns: Set<Hex>
  queriedMs: number
}

function openDispatchSession(databaseUrl: string, onFinished: (run: FinishedRun) => void): DispatchSession {
  let current: Connection | undefined
  let previous: Promise<unknown> = Promise.resolve()
  let isClosed = false
  let name = nameOf({ id: null, problem: null })

  async function open(): Promise<Connection> {
    if (isClosed) throw new Error('The dispatcher’s database session is closed.')
    const client = await connectLockSession(databaseUrl)
    client.on('notification', ({ payload = '' }) => {
      const [run, workerMs] = payload.split(' ')
      const finished = finishedSchema.safeParse({ run, workerMs })
      if (finished.success) onFinished(finished.data)
    })
    client.once('end', () => {
      if (current?.client === client) current = undefined
    })
    try {
      await client.query(`select set_config('application_name', $1, false), pg_advisory_lock_shared(${ENGINE_LOCK})`, [name])
    } catch (error) {
      await client.end().catch(() => {})
      throw error
    }
    return { client, name, lockedRuns: new Set(), queriedMs: performance.now() }
  }

  /** Serializes the work on the connection. After an error it is unknown which locks are held, so the connection is replaced. */
  function serialize<Result>(work: (connection: Connection) => Promise<Result>): Promise<Result> {
    const result = previous.then(async () => {
      const connection = current ?? (await open())
      current = connection
      try {
        return await work(connection)
      } catch (error) {
        current = undefined
        await connection.client.end().catch(() => {})
        throw error
      }
    })
    previous = result.catch(() => {})
    return result
  }

  async function query<Row extends object>(connection: Connection, key: string, text: string, ...values: unknown[]): Promise<Row[]> {
    connection.queriedMs = performance.now()
    return (await connection.client.query<Row>({ name: key, text, values, types: bigints })).rows
  }

  return {
    announce(status) {
      name = nameOf(status)
      return serialize(async (connection) => {
        if (name === connection.name && performance.now() - connection.queriedMs < KEEP_ALIVE_MS) return
        connection.name = name
        await query(connection, 'announce', `select set_config('application_name', $1, false)`, name)
      })
    },
    lead: (queue) =>
      serialize(async (connection) => {
        const lock = queue === null ? undefined : `dispatch ${queue}`
        if (connection.leads !== undefined && connection.leads !== lock) {
          await query(connection, 'resign', 'select pg_advisory_unlock(hashtextextended($1, 0))', connection.leads)
          connection.leads = undefined
        }
        if (lock === undefined || connection.leads === lock) return lock !== undefined
        const text = 'select pg_try_advisory_lock(hashtextextended($1, 0)) as held'
        const [row] = await query<{ held: boolean }>(connection, 'lead', text, lock)
        if (!row?.held) return false
        await connection.client.query(`listen ${FINISHED_CHANNEL}`)
        connection.leads = lock
        return true
      }),
    pick: (limit, nowMs, skip, charges) =>
      serialize(async (connection) => {
        const text = `select ${RUN_COLUMNS} from take_runs($1, $2, $3, $4::jsonb) run where pg_advisory_unlock(${RUN_LOCK})`
        // A session can take its own lock again, so `take_runs` would not notice the runs that this engine is working on.
        const held = [...new Set([...skip, ...connection.lockedRuns])]
        // Without the run’s id, `take_runs` only records the time and unlocks nothing.
        const done = JSON.stringify(charges.map(({ deployment, workerMs }) => ({ deployment, workerMs })))
        return (await query<Run>(connection, 'pick_runs', text, limit, nowMs, held, done)).map(toRun)
      }),
    lock: (runs, nowMs) =>
      serialize(async (connection) => {
        const lock = `select id from unnest($1::text[]) as id where pg_try_advisory_lock(${RUN_LOCK})`
        const locked = (await query<{ id: Hex }>(connection, 'lock_runs', lock, runs)).map(({ id }) => id)
        for (const run of locked) connection.lockedRuns.add(run)
        // The runs are read in a second statement, so that it sees the last write of the lock’s previous holder. As in `take_runs`, a wake
        // time more than ten minutes ahead was written by a wrong clock, and counts as due.
        const read = `select ${RUN_COLUMNS} from run where id = any($1::text[])
          and wake_ms - greatest($2::bigint, clock_ms()) not between 1 and 600000`
        const due = (await query<Run>(connection, 'read_runs', read, locked, nowMs)).map(toRun)
        return { due, idle: locked.filter((id) => !due.some((run) => run.id === id)) }
      }),
    unlock: (runs) =>
      serialize(async (connection) => {
        const text = `select pg_advisory_unlock(${RUN_LOCK}), pg_notify('${FINISHED_CHANNEL}', concat_ws(' ', id, worker_ms))
          from unnest($1::text[], $2::float8[]) as finished(id, worker_ms)`
        const [ids, times] = [runs.map(({ run }) => run), runs.map(({ workerMs }) => workerMs ?? null)]
        await query(connection, 'unlock_runs', text, ids, times)
        for (const run of ids) connection.lockedRuns.delete(run)
      }),
    locked: (runs) =>
      serialize(async (connection) => {
        const text = `select id from unnest($1::text[]) as id where ${RUN_LOCK} in (select key from (${ADVISORY_LOCKS}) as locks)`
        return new Set((await query<{ id: Hex }>(connection, 'locked_runs', text, runs)).map(({ id }) => id))
      }),
    async close() {
      isClosed = true
      await previous
      await current?.client.end()
    },
  }
}
