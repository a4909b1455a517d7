import { Pool } from 'pg'
import type { DatabaseProblem } from '../../world/store'

/** Asks a database again and again whether it works. */
export interface HealthCheck {
  /** What is wrong with it, within seconds also when it hangs; undefined when it takes writes. */
  find(): Promise<DatabaseProblem | undefined>
  close(): Promise<void>
}

const withinMs = 3_000
const rememberMs = 1_000

// A full disk is met by what makes a file grow, so a table is begun. Nothing of it stays.
const TRY = 'begin; create temp table phat_room (n int) on commit drop; insert into phat_room values (1); rollback'

const MAKE_ROOM = 'Make room on the disk that holds it. What is under way goes on by itself then.'
const LOOK = 'Look at the log of phat start, or at the server that DATABASE_URL names.'

/** A connection of its own, so that a pool that waits for a dead database keeps nobody from hearing so. */
export function openHealthCheck(databaseUrl: string): HealthCheck {
  const pool = new Pool({ connectionString: databaseUrl, max: 1, connectionTimeoutMillis: withinMs, query_timeout: withinMs })
  pool.on('error', () => {})
  pool.on('connect', (client) => client.on('error', () => {}))
  let asked: { untilMs: number; answer: Promise<DatabaseProblem | undefined> } | undefined

  async function look(): Promise<DatabaseProblem | undefined> {
    try {
      const client = await pool.connect()
      try {
        await client.query(TRY)
        client.release()
      } catch (error) {
        client.release(true)
        throw error
      }
      return undefined
    } catch (error) {
      return describe(error)
    }
  }

  return {
    find() {
      // Also for those who ask while it hangs.
      if (asked === undefined || Date.now() > asked.untilMs) {
        const mine = { untilMs: Number.POSITIVE_INFINITY, answer: look() }
        asked = mine
        void mine.answer.finally(() => {
          mine.untilMs = Date.now() + rememberMs
        })
      }
      return asked.answer
    },
    close: () => pool.end(),
  }
}

/** Asks a database once. */
export async function checkDatabaseHealth(databaseUrl: string): Promise<DatabaseProblem | undefined> {
  const finder = openHealthCheck(databaseUrl)
  try {
    return await finder.find()
  } finally {
    void finder.close()
  }
}

function describe(error: unknown): DatabaseProblem | undefined {
  const { code = '', routine = '', message = '' } = error as { code?: string; routine?: string; message?: string }
  if (code === '53100') return { answers: true, problem: 'The database refuses writes: its disk is full.', remedy: MAKE_ROOM }
  if (code === '25006')
    return {
      answers: true,
      problem: 'The database refuses writes: it is read-only.',
      remedy: 'Let it be written, or let DATABASE_URL name the server that can be.',
    }
  // Whoever may make no temporary table may still write all that there is.
  if (routine === 'InitTempTableNamespace') return undefined
  if (code === '57P03') return { answers: false, problem: 'The database does not answer yet: it is starting or recovering.', remedy: LOOK }
  if (/^(08|57P|E[A-Z])/.test(code) || code === '') return { answers: false, problem: 'The database does not answer.', remedy: LOOK }
  if (/^(28|3D|53)/.test(code)) return { answers: false, problem: `The database lets nobody in: ${message}.`, remedy: LOOK }
  return { answers: true, problem: `The database refuses writes: ${message}.`, remedy: LOOK }
}
