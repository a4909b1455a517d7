import * as z from 'zod'
import { formatMinute } from '../deploy/format-time'

const MINUTE_MS = 60_000

/** A promotion of the database’s standby that no admin has dismissed. Times are Unix ms on the database’s clock. */
export const failoverSchema = z.object({
  intactUntilMs: z.int().meta({ description: 'The last engine heartbeat that the standby had received. Only later changes can be lost.' }),
  noticedMs: z.int().meta({ description: 'When an engine noticed the promotion.' }),
})
export type Failover = z.output<typeof failoverSchema>

/** Says when the database failed over. Postgres does not tell the time of a promotion, so the sentence gives its bounds. */
export function describeFailover({ intactUntilMs, noticedMs }: Failover): string {
  const nextMinuteMs = (Math.floor(noticedMs / MINUTE_MS) + 1) * MINUTE_MS
  return `The database failed over between ${formatMinute(intactUntilMs)} and ${formatMinute(nextMinuteMs)}.`
}

/** Describes the failovers that wait for an admin, which are listed oldest first. Returns null if none does. */
export function describePendingFailovers(failovers: readonly Failover[]): { problem: string; remedy: string } | null {
  const last = failovers.at(-1)
  if (!last) return null
  const others = failovers.length > 1 ? ` That is the last of ${failovers.length} failovers.` : ''
  return {
    problem: `${describeFailover(last)}${others} Unless its replication is synchronous, check pauses, revocations and work from that time.`,
    remedy: 'An admin can then dismiss this on the Admin page.',
  }
}
