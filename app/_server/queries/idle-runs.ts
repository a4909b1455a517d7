import * as z from 'zod'
import type { Database } from '../database'

const idsSchema = z.array(z.object({ id: z.string() }))

/**
 * Returns the ids of the runs whose committee agreed that there was nothing to write or send. Runs are also skipped for other reasons, such
 * as a spent gas budget or a missed event. Those end with a code or an open item. Packing and pruning keep every row that is read here.
 */
export async function findIdleRuns(db: Database, runs: readonly { id: string; status: string }[]): Promise<Set<string>> {
  const skipped = runs.filter(({ status }) => status === 'skipped').map(({ id }) => id)
  if (skipped.length === 0) return new Set()
  const rows = await db.$queryRaw`select run_id as id from agreement a where run_id = any(${skipped})
    and not exists (select from event where run_id = a.run_id and type = 'run.ended' and data->>'code' is not null)
    and not exists (select from effect where run_id = a.run_id)
    and not exists (select from open_item where run_id = a.run_id)
    and not exists (select from current_open_item where run_id = a.run_id)`
  return new Set(idsSchema.parse(rows).map(({ id }) => id))
}
