// The promotion of an asynchronous standby loses the last commits, as a small restore would. Every promotion starts a new Postgres timeline.

import * as z from 'zod'
import { type Failover, failoverSchema } from '../../../protocol/health/failover'
import type { Database } from '../client'
import { type Query, queryOf } from './query'
import { skipLostNonces } from './skip-nonces'

/** A result of the SQL function `current_timeline`. */
const timelineSchema = z.object({ system: z.string().nullable(), id: z.string() })
const changesSchema = z.array(failoverSchema.extend({ stored: timelineSchema.nullable(), current: timelineSchema }))
const listsSchema = z.array(z.object({ failovers: z.array(failoverSchema) }))

// It returns no row if the timeline is unchanged, or if the server refuses to name it.
const CHANGE_SQL = `select timeline as stored, current,
    coalesce((select seen_ms from engine_heartbeat), created_ms)::float8 as "intactUntilMs",
    floor(extract(epoch from clock_timestamp()) * 1000)::float8 as "noticedMs"
  from instance, current_timeline() as current where current is not null and timeline is distinct from current`

/**
 * Stores the server’s timeline. If the server was promoted since the last call, it also skips the nonces that may be lost, and records and
 * returns a failover. It must run before a heartbeat is stored, because the previous one shows how far the standby had come.
 */
export async function compareTimeline(db: Database): Promise<Failover | null> {
  if ((await queryOf(db)(CHANGE_SQL)).length === 0) return null
  return db.$transaction(async (tx) => {
    const query = queryOf(tx)
    // Of several engines, only the first to get the lock finds the change.
    const [change] = changesSchema.parse(await query(`${CHANGE_SQL} for update of instance`))
    if (!change) return null
    const { stored, current, ...failover } = change
    await query('update instance set timeline = $1::jsonb', [JSON.stringify(current)])
    // Another system identifier means that the data was copied to an unrelated server, whose timeline says nothing about it.
    const isPromoted = stored !== null && stored.system === current.system
    if (!isPromoted) return null
    const firstNonce = await skipLostNonces(query, { backupMs: failover.intactUntilMs, restoredMs: failover.noticedMs })
    await query('update instance set failovers = failovers || $1::jsonb, failover_nonce = $2::int', [
      JSON.stringify([failover]),
      firstNonce,
    ])
    return failover
  })
}

/** Makes the next comparison start afresh. A restore calls it before any migration, so it works on the schema of every release. */
export async function forgetTimeline(query: Query): Promise<void> {
  const hasColumn = (await query(`select 1 as found from instance i where to_jsonb(i) ? 'timeline'`)).length > 0
  if (hasColumn) await query('update instance set timeline = null')
}

/** Lists the failovers that no admin has dismissed, oldest first. */
export const listFailovers = async (query: Query): Promise<Failover[]> =>
  listsSchema.parse(await query('select failovers from instance'))[0]?.failovers ?? []

/** Dismisses the failovers that were noticed until a time, so that one which the admin has not seen yet stays. */
export async function dismissFailovers(query: Query, noticedUntilMs: number): Promise<void> {
  await query(`update instance set failovers = jsonb_path_query_array(failovers, '$[*] ? (@.noticedMs > $noticedUntilMs)', $1::jsonb)`, [
    JSON.stringify({ noticedUntilMs }),
  ])
}
