import { type Pool, queryWithin, sharedOrOwnPool } from './pool'

/** A failed database health check. `answers` is true if the database responds but rejects writes. */
export interface DatabaseProblem {
  answers: boolean
  problem: string
  remedy: string
}

/** A reusable database health check. Results are cached for one second. */
export interface HealthCheck {
  /** Returns the database’s problem, within seconds even if the database hangs. Returns undefined if it accepts writes. */
  find(): Promise<DatabaseProblem | undefined>
  close(): Promise<void>
}

const TIMEOUT_MS = 3_000
const CACHE_TTL_MS = 1_000

// A full disk only shows when a file has to grow, so the probe creates a temporary table. The transaction is rolled back.
const WRITE_PROBE_SQL = 'begin; create temp table phat_room (n int) on commit drop; insert into phat_room values (1); rollback'

const DISK_FULL_REMEDY = 'Free some space on its disk. Runs in progress then resume automatically.'
const CHECK_LOG_REMEDY = 'Check the log of phat start, or the server that DATABASE_URL names.'
const CAPPED_REMEDY = 'If the server is up, it may have no free connection, or PHAT_DB_CONNECTIONS is too low for this load.'

/**
 * Opens a health check. Unless it gets a `shared` pool, it has its own connection, so that it does not mistake a busy main pool for a dead
 * database.
 */
export function openHealthCheck(databaseUrl: string, shared?: Pool): HealthCheck {
  const { pool, close } = sharedOrOwnPool(shared, databaseUrl, { max: 1, waitMs: TIMEOUT_MS })
  let cached: { untilMs: number; answer: Promise<DatabaseProblem | undefined> } | undefined

  async function probe(): Promise<DatabaseProblem | undefined> {
    try {
      await queryWithin(pool, TIMEOUT_MS, { text: WRITE_PROBE_SQL })
      return undefined
    } catch (error) {
      const problem = describe(error)
      return problem && shared && !problem.answers ? { ...problem, remedy: `${problem.remedy} ${CAPPED_REMEDY}` } : problem
    }
  }

  return {
    find() {
      // A probe that is in progress does not expire, so concurrent callers share it even while it hangs.
      if (cached === undefined || Date.now() > cached.untilMs) {
        const entry = { untilMs: Number.POSITIVE_INFINITY, answer: probe() }
        cached = entry
        void entry.answer.finally(() => {
          entry.untilMs = Date.now() + CACHE_TTL_MS
        })
      }
      return cached.answer
    },
    close,
  }
}

/** Runs a single health check. */
export async function checkDatabaseHealth(databaseUrl: string): Promise<DatabaseProblem | undefined> {
  const healthCheck = openHealthCheck(databaseUrl)
  try {
    return await healthCheck.find()
  } finally {
    void healthCheck.close()
  }
}

function describe(error: unknown): DatabaseProblem | undefined {
  const { code = '', routine = '', message = '' } = error as { code?: string; routine?: string; message?: string }
  if (code === '53100') return { answers: true, problem: 'The database refuses writes: its disk is full.', remedy: DISK_FULL_REMEDY }
  if (code === '25006')
    return {
      answers: true,
      problem: 'The database refuses writes: it is read-only.',
      remedy: 'Allow writes, or point DATABASE_URL at the primary server.',
    }
  // The role may not create temporary tables. That is not a problem, because it can still write to the existing tables.
  if (routine === 'InitTempTableNamespace') return undefined
  if (code === '57P03')
    return { answers: false, problem: 'The database is not responding yet: it is starting or recovering.', remedy: CHECK_LOG_REMEDY }
  if (/^(08|57P|E[A-Z])/.test(code) || code === '')
    return { answers: false, problem: 'The database is not responding.', remedy: CHECK_LOG_REMEDY }
  if (/^(28|3D|53)/.test(code))
    return { answers: false, problem: `The database rejects connections: ${message}.`, remedy: CHECK_LOG_REMEDY }
  return { answers: true, problem: `The database refuses writes: ${message}.`, remedy: CHECK_LOG_REMEDY }
}
