import type { PublicIncident } from '@/app/_schemas'
import type { Database } from '../database'
import { findOngoingOutage } from '../deployments/engine-outage'

export const MAX_PUBLIC_INCIDENTS = 20

const KINDS = new Map<string, PublicIncident['kind']>([
  ['feed_stopped', 'feed_stale'],
  ['write_late', 'feed_stale'],
  ['value_held', 'feed_stale'],
  ['feeds_failing', 'feed_stale'],
  ['chain_stalled', 'chain'],
  ['node_behind', 'chain'],
  ['transaction_refused', 'chain'],
  ['not_mined_yet', 'chain'],
  ['budget_spent', 'gas_budget'],
  ['trigger_behind', 'trigger'],
  ['chain_not_followed', 'trigger'],
  ['source_gone', 'source'],
  ['sources_apart', 'source'],
  ['effect_retrying', 'message'],
  ['operator_stopped', 'stopped'],
])

const COMPONENTS = new Map<string, PublicIncident['component']>([
  ['engine_outage', 'engine'],
  ['committee_degraded', 'committee'],
])

/**
 * Lists the ongoing incidents, then those that ended last. An incident’s cause and subject are never read, because they can quote responses,
 * URLs, secret names and node hosts. Its error code is reduced to a fixed kind, because it can reveal how a private source failed.
 */
export async function findPublicIncidents(
  db: Database,
  deployment: { id: string; status: string; updatedMs: bigint },
): Promise<PublicIncident[]> {
  const outage = await findOngoingOutage(db, deployment)
  const rows = await db.incident.findMany({
    where: { deploymentId: deployment.id },
    select: { kind: true, startedMs: true, endedMs: true, runs: true },
    orderBy: [{ endedMs: { sort: 'desc', nulls: 'first' } }, { startedMs: 'desc' }],
    take: MAX_PUBLIC_INCIDENTS - outage.length,
  })
  return [...outage, ...rows].map(({ kind, startedMs, endedMs, runs }) => ({
    kind: runs === null ? (KINDS.get(kind) ?? 'other') : 'runs_failed',
    component: runs === null ? COMPONENTS.get(kind) : undefined,
    startedMs: Number(startedMs),
    endedMs: endedMs === null ? null : Number(endedMs),
    failedRuns: runs,
  }))
}

/** Finds an ongoing incident that is not about a failing feed. The public list may lack it, because each failing feed has an incident. */
export async function findOtherIncidents(db: Database, deploymentId: string): Promise<Pick<PublicIncident, 'endedMs'>[]> {
  const found = await db.incident.findFirst({
    where: { deploymentId, endedMs: null, kind: { not: 'feeds_failing' } },
    select: { kind: true },
  })
  return found ? [{ endedMs: null }] : []
}
