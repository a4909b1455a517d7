import * as z from 'zod'
import type { Database } from '../database'
import { DELIVERED_WRITES } from './delivered-writes'

/** The number of runs of each status that are searched around the time of a feed’s value. */
const MAX_RUNS_PER_FEED = 50
/** How long after a value’s time its run may have been created, because the clocks of chains and workers can lag. */
const MAX_CLOCK_LAG_MS = 30_000

/** A feed with the time of its current value. `address` is what reports call the feed. */
export interface WrittenFeed {
  chain: string
  address: string
  group?: string | undefined
  updatedAtMs: number
}

/**
 * Finds the runs that last wrote these feeds, however many runs have written other feeds since. Each search starts at the time of the
 * feed’s value, in the index of runs by deployment, status and time.
 */
export async function findLastWriteRuns(db: Database, deployment: string, feeds: readonly WrittenFeed[]): Promise<string[]> {
  if (feeds.length === 0) return []
  const receivers = feeds.map(({ group, address }) => (group ?? address).toLowerCase())
  const entries = feeds.map(({ group, address }) => (group ? address.slice(2).toLowerCase() : null))
  const rows = await db.$queryRaw`select distinct found.id
    from unnest(${feeds.map(({ chain }) => chain)}::text[], ${receivers}::text[], ${entries}::text[],
      ${feeds.map(({ updatedAtMs }) => BigInt(updatedAtMs + MAX_CLOCK_LAG_MS))}::bigint[]) as wanted(chain, receiver, entry, until_ms)
    cross join unnest(array['settled', 'partly_settled', 'settling']) as ended(status)
    cross join lateral (
      select r.id from (
        select id, created_ms from run
        where deployment_id = ${deployment} and status = ended.status and created_ms <= wanted.until_ms
        order by created_ms desc limit ${MAX_RUNS_PER_FEED}
      ) as r
      cross join lateral (
        select from ${DELIVERED_WRITES} as s
        where chain = wanted.chain and lower(receiver) = wanted.receiver
          and (wanted.entry is null and unwritten is null or (strpos(payload, wanted.entry) > 0
            and strpos(coalesce(jsonb_path_query_array(unwritten, '$[*].feed')::text, ''), wanted.entry) = 0))
        limit 1
      ) as written
      order by r.created_ms desc limit 1
    ) as found`
  return z
    .array(z.object({ id: z.string() }))
    .parse(rows)
    .map(({ id }) => id)
}
