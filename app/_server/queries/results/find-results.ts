import * as z from 'zod'
import type { RunSummary } from '@/app/_schemas'
import { parseRunEvent, withBrickNames } from '@/engine/core'
import { createLruCache, type StepAccount } from '@/engine/server'
import { bundleFacts } from '../../bundles/bundles'
import type { Database } from '../../database'
import { findBrickNames } from '../brick-names'
import { type RunFacts, resultOfRun } from './run-result'
import { findTokenSymbols } from './token-symbols'

const rowsSchema = z.array(
  z.object({
    id: z.string(),
    status: z.string(),
    reason: z.string(),
    isEnded: z.boolean(),
    bundleId: z.string(),
    heldRows: z.int(),
    deploymentId: z.string(),
    version: z.int(),
  }),
)

const EVENT_TYPES = ['signed', 'included', 'failed', 'skipped', 'reviewed', 'reorged'].map((name) => `settlement.${name}`)

/** Returns what each run did, by its id, from rows that outlive its details. */
async function findResults(db: Database, ids: readonly string[], signed?: RunFacts['signed']) {
  const where = { runId: { in: [...ids] } }
  const [found, settlements, effects, events] = await Promise.all([
    db.$queryRaw`select r.id, r.status, r.reason, r.ended_ms is not null as "isEnded", v.bundle_cid as "bundleId",
        r.deployment_id as "deploymentId", r.version,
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
  const results = runs.map(async ({ id, bundleId, reason, deploymentId, version, ...run }) => {
    const own = <Row extends { runId: string }>(rows: readonly Row[]) => rows.filter(({ runId }) => runId === id)
    const { outputSteps: steps = [], settlements: points = [], accounts = [], brickNames } = bundles.get(bundleId) ?? {}
    const parsed = own(events).flatMap(({ seq, type, data, atMs }) => parseRunEvent({ seq, runId: id, at: Number(atMs), type, data }) ?? [])
    const rows = { settlements: own(settlements), effects: own(effects), events: parsed }
    // A token may not exist before its first payment, so a run without a call does not ask for it.
    const paying = rows.settlements.length > 0 || signed ? accounts : []
    const { symbolOf, missing } = await findTokenSymbols(paying)
    const result = resultOfRun({ ...run, ...rows, steps, points, signed, symbolOf })
    const hasReason = run.isEnded && reason !== ''
    const titled = hasReason && brickNames ? withBrickNames(reason, brickNames, await findBrickNames(db, deploymentId, version)) : reason
    return [id, { found: { ...result, titledReason: titled === reason ? undefined : titled }, unnamed: { paying, missing } }] as const
  })
  return new Map(await Promise.all(results))
}

/** Returns what one run did, with its payments. */
export const findResult = async (db: Database, id: string, signed: RunFacts['signed']) =>
  (await findResults(db, [id], signed)).get(id)?.found

interface ListedRun {
  id: string
  lastSeq: number
  endedMs: bigint | null
}

type ResultLine = Pick<RunSummary, 'result' | 'titledReason' | 'allowances'>

const cachedLines = createLruCache<{ line: ResultLine; paying: readonly StepAccount[]; missing: number }>(5_000)

/**
 * Returns each run’s result in words, by its id. Pages poll their lists, and a long pay list is costly to decode, so an ended run’s result is
 * cached until its next event, or until a missing symbol is found.
 */
export async function findResultLines(db: Database, runs: readonly ListedRun[]): Promise<Map<string, ResultLine>> {
  const keyOf = ({ id, lastSeq, endedMs }: ListedRun) => `${id} ${lastSeq} ${endedMs}`
  const lines = new Map<string, ResultLine>()
  await Promise.all(
    runs.map(async (run) => {
      const cached = cachedLines.get(keyOf(run))
      if (cached && (cached.missing === 0 || (await findTokenSymbols(cached.paying)).missing === cached.missing))
        lines.set(run.id, cached.line)
    }),
  )
  const missing = runs.filter(({ id }) => !lines.has(id))
  if (missing.length === 0) return lines
  const results = await findResults(
    db,
    missing.map(({ id }) => id),
  )
  for (const run of missing) {
    const { found, unnamed } = results.get(run.id) ?? {}
    const line = { result: found?.result, titledReason: found?.titledReason, ...(found?.allowances && { allowances: found.allowances }) }
    lines.set(run.id, line)
    if (run.endedMs !== null && unnamed) cachedLines.set(keyOf(run), { line, ...unnamed })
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
