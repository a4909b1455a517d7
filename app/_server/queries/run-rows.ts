import * as z from 'zod'
import { type RunStatus, runStatusSchema } from '@/app/_schemas'
import { Prisma } from '@/prisma/client/client'
import type { Database } from '../database'
import { findDemoRuns } from './demo-runs'
import { findIdleRuns } from './idle-runs'
import { findMessageOnly } from './message-only'
import { findResultLines } from './results/find-results'
import { findRetriedCalls } from './retried-calls'
import { type RunSummaryRow, withAmounts } from './run-amounts'
import { withSightings } from './run-sightings'

/** The columns that lists read of a run. Its prepared data and its input are left out because they are large. */
export const summaryColumns = {
  id: true,
  number: true,
  deploymentId: true,
  version: true,
  status: true,
  reason: true,
  dueMs: true,
  createdMs: true,
  endedMs: true,
  retryingSinceMs: true,
  turn: true,
  waitsFor: true,
  triggerKey: true,
  lastSeq: true,
  deployment: { select: { name: true } },
  settlements: { select: { slot: true, chain: true } },
} as const satisfies Prisma.RunSelect

type RunRow = Prisma.RunGetPayload<{ select: typeof summaryColumns }>

/** A run as lists show it. */
export function toRunSummary(row: RunRow): RunSummaryRow {
  return {
    id: row.id,
    number: row.number,
    deploymentId: row.deploymentId,
    deploymentName: row.deployment.name,
    version: row.version,
    status: runStatusSchema.parse(row.status),
    reason: row.reason,
    dueMs: Number(row.dueMs),
    createdMs: Number(row.createdMs),
    endedMs: row.endedMs === null ? null : Number(row.endedMs),
    ...(row.waitsFor === 'effect_retry' ? { retryingSinceMs: Number(row.retryingSinceMs) } : {}),
    ...((row.turn === 'waiting' && row.status === 'due') || row.waitsFor === 'owner' ? { queued: true } : {}),
    ...(row.status === 'settled' && row.settlements.length === 0 ? { offChain: true } : {}),
    lastSeq: row.lastSeq,
  }
}

/** Builds the summaries of several runs, with each one’s agreed number and the chain activity that triggered it. */
export async function toRunSummaries(db: Database, rows: readonly RunRow[]): Promise<RunSummaryRow[]> {
  const [messageOnly, retried, demo, idle, results] = await Promise.all([
    findMessageOnly(db, rows),
    findRetriedCalls(db, rows),
    findDemoRuns(db, rows),
    findIdleRuns(db, rows),
    findResultLines(db, rows),
  ])
  const summaries = rows.map(
    (row): RunSummaryRow => ({
      ...toRunSummary(row),
      ...results.get(row.id),
      retryOf: retried.get(row.id),
      ...(messageOnly.has(row.id) && { messageOnly: true }),
      ...(demo.has(row.id) && { usesDemoData: true }),
      ...(idle.has(row.id) && { nothingToWrite: true }),
    }),
  )
  return withSightings(db, await withAmounts(db, summaries))
}

/** The largest Postgres bigint, which is later than any timestamp. */
const NEVER = 2n ** 63n - 1n

/**
 * Returns run ids, newest first. The filters are part of one row comparison, which matches the order of an index. With separate conditions,
 * Postgres may scan all newer runs of other deployments or statuses first. Sorting is disabled too: the planner cannot estimate the rows of
 * such a comparison, and if it expects few it reads all of a deployment’s runs.
 */
export async function findRuns(
  db: Database,
  { deployment, hidden = [], status, after = { atMs: NEVER, id: '' }, limit }: RunSearch,
): Promise<string[]> {
  const filters = [
    ...(deployment === undefined ? [] : [{ column: Prisma.sql`deployment_id`, value: deployment }]),
    ...(status === undefined ? [] : [{ column: Prisma.sql`status`, value: status }]),
  ]
  const columns = filters.map(({ column }) => column)
  const values = filters.map(({ value }) => value)
  const order = [...columns, Prisma.sql`created_ms`]
  const from = filters.length === 0 ? Prisma.empty : Prisma.sql`and (${Prisma.join(columns)}) >= (${Prisma.join(values)})`
  const visibleFilter = hidden.length === 0 ? Prisma.empty : Prisma.sql`and deployment_id <> all(${hidden}::text[])`
  const [, rows] = await db.$transaction([
    db.$queryRaw`select set_config('enable_sort', 'off', true), set_config('enable_incremental_sort', 'off', true)`,
    // The indexes do not include the id, so the outer query breaks ties between runs with the same time.
    db.$queryRaw`select id from (
        select id, created_ms from run where (${Prisma.join(order)}, id) < (${Prisma.join([...values, after.atMs, after.id])}) ${from} ${visibleFilter}
        order by ${Prisma.join(order.map((column) => Prisma.sql`${column} desc`))} fetch first ${limit} rows with ties
      ) as newest order by created_ms desc, id desc limit ${limit}`,
  ])
  return idsSchema.parse(rows).map(({ id }) => id)
}

interface RunSearch {
  deployment?: string | undefined
  /** Deployments whose runs are left out. */
  hidden?: readonly string[]
  status?: RunStatus | undefined
  /** The last run of the previous page. */
  after?: { atMs: bigint; id: string } | undefined
  limit: number
}

const idsSchema = z.array(z.object({ id: z.string() }))

/** Returns the run of a deployment’s queue that starts next. */
export async function findFirstQueuedRun(db: Database, deploymentId: string) {
  const first = await db.run.findFirst({
    where: { deploymentId, status: 'due', turn: { not: null } },
    select: { id: true, number: true, reason: true },
    orderBy: [{ createdMs: 'asc' }, { number: 'asc' }],
  })
  return first ?? undefined
}

/** Returns the newest run of each deployment that has one, with one index lookup each. Prisma would load every run to keep one. */
export async function newestRuns(db: Database, deployments: readonly string[]): Promise<Map<string, RunSummaryRow>> {
  const found = idsSchema.parse(
    await db.$queryRaw`select newest.id from unnest(${deployments}::text[]) as wanted(id)
      cross join lateral (select id from run where deployment_id = wanted.id order by number desc limit 1) as newest`,
  )
  const rows = await db.run.findMany({ where: { id: { in: found.map(({ id }) => id) } }, select: summaryColumns })
  return new Map((await toRunSummaries(db, rows)).map((run) => [run.deploymentId, run]))
}
