import * as z from 'zod'
import type { DeploymentStatistics, RouteCall, RouteResult, routes } from '@/app/_schemas'
import { splitByFamily } from '@/bricks/kit/chains/chain-id'
import { DAY_MS } from '@/bricks/kit/time/day'
import { loadBundle } from '@/engine/core'
import { MAX_SAMPLE_GAP_MS } from '@/engine/server'
import { catalogue } from '../catalogue'
import { type Database, database } from '../database'
import { findDeployment } from './deployments'
import { findOngoingOutage } from './engine-outage'
import { currentDay, isSpentInWindow, WINDOW_DAYS } from './gas-spent'
import { findSourceStatistics } from './source-statistics'

type Statistics = RouteResult<typeof routes.getDeploymentStatistics>

export const MAX_INCIDENTS = 50

const spentSchema = z.array(z.object({ day: z.int(), chain: z.string(), wei: z.string() }))

/** Returns a deployment’s uptime, gas per day, source statistics and incidents. @throws {Fault} `deployment_unknown`. */
export async function getDeploymentStatistics({ params: { id } }: RouteCall<typeof routes.getDeploymentStatistics>): Promise<Statistics> {
  const db = database()
  const deployment = await findDeployment(db, id)
  const { content } = loadBundle(deployment.bundle.text, catalogue, deployment.bundle.cid)
  const [days, sources, outage, stored] = await Promise.all([
    findDays(db, deployment),
    findSourceStatistics(db, deployment, content),
    findOngoingOutage(db, deployment),
    db.incident.findMany({ where: { deploymentId: id }, orderBy: { startedMs: 'desc' }, take: MAX_INCIDENTS }),
  ])
  const incidents = [...outage, ...stored].slice(0, MAX_INCIDENTS)
  return {
    days,
    sources,
    incidents: incidents.map(({ kind, cause, startedMs, endedMs, runs, lastRunId }) => ({
      kind,
      cause,
      runs,
      lastRunId,
      startedMs: Number(startedMs),
      endedMs: endedMs === null ? null : Number(endedMs),
    })),
  }
}

/** Reads the daily totals, which retention does not touch. */
export async function findDays(
  db: Database,
  { id, status, updatedMs }: { id: string; status: string; updatedMs: bigint },
): Promise<DeploymentStatistics['days']> {
  const nowMs = Date.now()
  const today = currentDay()
  const [[outage], uptime, spent] = await Promise.all([
    findOngoingOutage(db, { status, updatedMs }),
    db.uptimeDay.findMany({ where: { deploymentId: id, day: { lte: today } }, orderBy: { day: 'desc' }, take: WINDOW_DAYS }),
    db.$queryRaw`select day, chain, wei::text from spent_day where ${isSpentInWindow(today)} and deployment_id = ${id}`.then(
      spentSchema.parse,
    ),
  ])
  // While no engine runs, nothing records the outage. It is added here until an engine is back to record it.
  const sampledMs = uptime[0] && status === 'running' ? Math.max(Number(uptime[0].sampledMs), Number(updatedMs)) : nowMs
  const outageFromMs = nowMs - sampledMs > MAX_SAMPLE_GAP_MS ? sampledMs : Number(outage?.startedMs ?? nowMs)
  const byChain = (rows: typeof spent) => Object.fromEntries(rows.map(({ chain, wei }) => [chain, wei]))
  return Array.from({ length: WINDOW_DAYS }, (_, index) => {
    const day = today - WINDOW_DAYS + 1 + index
    const startMs = day * DAY_MS
    const row = uptime.find((one) => one.day === day)
    const outageMs = Math.max(0, Math.min(nowMs, startMs + DAY_MS) - Math.max(outageFromMs, startMs))
    const { evm, substrate } = splitByFamily(spent.filter((one) => one.day === day))
    return {
      startMs,
      upMs: Number(row?.upMs ?? 0),
      downMs: Number(row?.downMs ?? 0) + outageMs,
      degradedMs: Number(row?.degradedMs ?? 0),
      gasWei: byChain(evm),
      ...(substrate.length > 0 && { feesPlanck: byChain(substrate) }),
    }
  })
}
