import * as z from 'zod'
import { parseRunEvent, withBrickNames } from '@/engine/core'
import { createLruCache } from '@/engine/server'
import { bundleFacts } from '../../bundles/bundles'
import type { Database } from '../../database'
import { type RunFacts, resultOfRun } from './run-result'

const rowsSchema = z.array(
  z.object({ id: z.string(), status: z.string(), reason: z.string(), isEnded: z.boolean(), bundleId: z.string(), heldRows: z.int() }),
)

const EVENT_TYPES = ['signed', 'included', 'failed', 'skipped', 'reviewed', 'reorged'].map((name) => `settlement.${name}`)

/** Returns what each run did, by its id, from rows that outlive its details. */
export async function findResults(db: Database, ids: readonly string[], signed?: RunFacts['signed']) {
  const where = { runId: { in: [...ids] } }
  const [found, settlements, effects, events] = await Promise.all([
    db.$queryRaw`select r.id, r.status, r.reason, r.ended_ms is not null as "isEnded", v.bundle_cid as "bundleId",
        coalesce(jsonb_array_length(jsonb_path_query_array(a.agreement, 'lax $.otherRows.*.held[*]')), 0) as "heldRows"
      from run r join deployment_version v on v.deployment_id = r.deployment_id and v.n = r.version
        left join agreement a on a.run_id = r.id
      where r.id = any(${ids}::text[])`,
    db.settlement.findMany({ where, omit: { report: true, data: true } }),
    db.effect.findMany({ where, select: { runId: true, step: true, status: true }, orderBy: { step: 'asc' } }),
    db.event.findMany({ where: { ...where, type: { in: [...EVENT_TYPES, 'run.reopened'] } }, orderBy: { seq: 'asc' } }),
  ])
  const runs = rowsSchema.parse(found)
  const bundles = await bundleFacts(
    db,
    runs.map(({ bundleId }) => bundleId),
  )
  return new Map(
    runs.map(({ id, bundleId, reason, ...run }) => {
      const own = <Row extends { runId: string }>(rows: readonly Row[]) => rows.filter(({ runId }) => runId === id)
      const { outputSteps: steps = [], settlements: points = [], brickNames } = bundles.get(bundleId) ?? {}
      const parsed = own(events).flatMap(
        ({ seq, type, data, atMs }) => parseRunEvent({ seq, runId: id, at: Number(atMs), type, data }) ?? [],
      )
      const result = resultOfRun({ ...run, steps, points, settlements: own(settlements), effects: own(effects), events: parsed, signed })
      const titled = run.isEnded && brickNames ? withBrickNames(reason, brickNames) : reason
      return [id, { ...result, titledReason: titled === reason ? undefined : titled }]
    }),
  )
}

interface ListedRun {
  id: string
  lastSeq: number
  endedMs: bigint | null
}

type Lines = Record<'result' | 'titledReason', string | undefined>

const cachedLines = createLruCache<Lines>(5_000)

/**
 * Returns each run’s result in words, by its id. Pages poll their lists, and a long pay list is costly to decode, so an ended run’s result is
 * cached until its next event.
 */
export async function findResultLines(db: Database, runs: readonly ListedRun[]): Promise<Map<string, Lines>> {
  const keyOf = ({ id, lastSeq, endedMs }: ListedRun) => `${id} ${lastSeq} ${endedMs}`
  const lines = new Map<string, Lines>()
  for (const run of runs) {
    const cached = cachedLines.get(keyOf(run))
    if (cached) lines.set(run.id, cached)
  }
  const missing = runs.filter(({ id }) => !lines.has(id))
  if (missing.length === 0) return lines
  const found = await findResults(
    db,
    missing.map(({ id }) => id),
  )
  for (const run of missing) {
    const { result, titledReason } = found.get(run.id) ?? {}
    lines.set(run.id, { result, titledReason })
    if (run.endedMs !== null) cachedLines.set(keyOf(run), { result, titledReason })
  }
  return lines
}

/** Whether a run may have left payments unmade, and still has the details from which a replay finds their ids and amounts. */
export async function hasUnmadePayments(db: Database, id: string): Promise<boolean> {
  const found = await db.$queryRaw`select v.bundle_cid as "bundleId"
    from run r join deployment_version v on v.deployment_id = r.deployment_id and v.n = r.version join agreement a on a.run_id = r.id
    where r.id = ${id} and r.cleared_ms is null and r.ended_ms is not null
      and (r.status in ('failed', 'partly_settled') or jsonb_path_exists(a.agreement, 'lax $.otherRows.*.held[*]'))`
  const [row] = z.array(z.object({ bundleId: z.string() })).parse(found)
  return row !== undefined && Boolean((await bundleFacts(db, [row.bundleId])).get(row.bundleId)?.accounts.length)
}
