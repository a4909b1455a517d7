import { ENGINE_OUTAGE, MIN_ENGINE_OUTAGE_MS } from '@/engine/protocol/health/engine-outage'
import type { Database } from '../database'

/** Returns the engine outage that affects a deployment now, if any, like a row of `incident`. An engine stores that row when it is back. */
export async function findOngoingOutage(db: Database, { status, updatedMs }: { status: string; updatedMs: bigint }) {
  const heartbeat = status === 'running' ? await db.engineHeartbeat.findFirst() : null
  if (!heartbeat) return []
  const startedMs = heartbeat.seenMs > updatedMs ? heartbeat.seenMs : updatedMs
  if (Date.now() - Number(startedMs) <= MIN_ENGINE_OUTAGE_MS) return []
  return [{ kind: ENGINE_OUTAGE.code, cause: ENGINE_OUTAGE.cause, startedMs, endedMs: null, runs: null, lastRunId: null }]
}
