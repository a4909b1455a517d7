import { truncate } from '@/bricks/kit'
import { outsideSharedTransaction } from '@/engine/adapters/prisma/shared-transaction'
import { toStorableJson, UNVERIFIED_KEY_SUFFIX } from '@/engine/server'
import { type Database, database } from '../database'

/**
 * The outcome of a webhook message, for the owner of its deployment. It never includes the message’s content. `greeted` means a sender’s
 * handshake, and `repeated` a duplicate.
 */
export interface Arrival {
  deployment: string
  outcome: 'started' | 'repeated' | 'skipped' | 'greeted' | 'refused'
  code?: string
  reason?: string
  remedy?: string
  run?: string
  /** Whether it was refused without being known to come from the real sender. */
  isUnverified?: boolean
  isTest: boolean
  atMs: number
}

type Row = Required<Omit<Arrival, 'run' | 'isUnverified'>> & { run: string | null; key: string; times: number }

/** A deployment keeps this many refusals and as many other entries, so that invalid requests do not evict the real sender’s messages. */
const MAX_KEPT = 20
const MINUTE_MS = 60_000
/** The log is written at most once in this time, however many messages arrive. */
const FLUSH_MS = 1_000
/** A write on a dead connection may never end, so the next one waits for it this long at most. */
const MAX_WAIT_MS = 10_000

interface Log {
  waiting: Map<string, Map<string, Row>>
  timer: NodeJS.Timeout | undefined
  /** Resolves when the next write may start. */
  lastWrite: Promise<void>
}
// In development, Next.js loads this module more than once, so it is kept on the global object.
const globalState = globalThis as { phatArrivals?: Log }
const log = (): Log => {
  globalState.phatArrivals ??= { waiting: new Map(), timer: undefined, lastWrite: Promise.resolve() }
  return globalState.phatArrivals
}

/** Buffers a message’s outcome for the next write. Refusals with the same code within a minute share one entry, and unverified ones another. */
export function recordArrival({ deployment, outcome, code = '', reason = '', remedy = '', run, isUnverified, isTest, atMs }: Arrival): void {
  const state = log()
  const rows = state.waiting.get(deployment) ?? new Map<string, Row>()
  state.waiting.set(deployment, rows)
  const key = `${outcome}/${code || run || ''}/${run ? '' : Math.floor(atMs / MINUTE_MS)}${isUnverified ? UNVERIFIED_KEY_SUFFIX : ''}`
  const outcomeFields = { outcome, code, reason: truncate(reason, 300), remedy: truncate(remedy, 300), run: run ?? null }
  addRow(rows, { deployment, key, ...outcomeFields, isTest, atMs, times: (rows.get(key)?.times ?? 0) + 1 })
  if (state.timer) return
  const db = database()
  // A failure is not reported here, because the next reader repeats the write and gets its error.
  state.timer = setTimeout(() => void flushArrivals(db).catch(() => {}), FLUSH_MS)
  state.timer.unref()
}

/**
 * Writes the buffered entries. It first waits up to `MAX_WAIT_MS` for a write in progress, whose entries are no longer in the buffer and
 * not yet in the database. The entries belong to many requests, so the write never joins the caller’s transaction.
 * @throws the database’s error. The entries are then retried after the next message, or when the log is read.
 */
export function flushArrivals(db: Database): Promise<void> {
  const state = log()
  const write = state.lastWrite.then(() => outsideSharedTransaction(() => writeBuffer(state, db)))
  state.lastWrite = new Promise((resolve) => {
    setTimeout(resolve, MAX_WAIT_MS).unref()
    write.then(resolve, () => resolve())
  })
  return write
}

async function writeBuffer(state: Log, db: Database): Promise<void> {
  clearTimeout(state.timer)
  state.timer = undefined
  const taken = state.waiting
  state.waiting = new Map()
  const rows = [...taken.values()].flatMap((waiting) => [...waiting.values()])
  if (rows.length === 0) return
  try {
    await db.$executeRaw`select log_messages(${toStorableJson(rows)}::jsonb, ${MAX_KEPT}::int)`
  } catch (error) {
    for (const [deployment, waiting] of taken) state.waiting.set(deployment, mergeRows(waiting, state.waiting.get(deployment)))
    throw error
  }
}

/** Merges the entries of a failed write with those that arrived in the meantime. */
function mergeRows(older: Map<string, Row>, newer: ReadonlyMap<string, Row> = new Map()): Map<string, Row> {
  for (const [key, row] of newer) addRow(older, { ...row, times: row.times + (older.get(key)?.times ?? 0) })
  return older
}

/** Adds a row as the newest. If the buffer is full, the oldest row of the kind that exceeds `MAX_KEPT` is dropped. */
function addRow(rows: Map<string, Row>, row: Row): void {
  rows.delete(row.key)
  rows.set(row.key, row)
  if (rows.size <= 2 * MAX_KEPT) return
  const all = [...rows.values()]
  const taken = all.filter(({ outcome }) => outcome !== 'refused')
  const [oldest] = taken.length > MAX_KEPT ? taken : all.filter(({ outcome }) => outcome === 'refused')
  if (oldest) rows.delete(oldest.key)
}
