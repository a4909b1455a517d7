import * as z from 'zod'
import type { IdleRun } from '../../../protocol/health/idle-writes'
import type { Database } from '../client'

/** How many runs are searched, and how many agreements among them. After that many with a value, an idle run excuses nothing any more. */
const MAX_RUNS = 300
const MAX_AGREEMENTS = 30

const rowsSchema = z.array(z.object({ id: z.string(), node: z.string(), atMs: z.coerce.number(), isNewest: z.boolean() }))

/** Implements `HealthStore.idleRuns`. */
export async function findIdleRuns(db: Database, ids: readonly string[]): Promise<Map<string, Map<string, IdleRun>>> {
  const found = new Map<string, Map<string, IdleRun>>()
  if (ids.length === 0) return found
  const rows =
    await db.$queryRaw`select d.id, node #>> '{}' as node, max(recent.created_ms) as "atMs", bool_or(recent.place = 1) as "isNewest"
    from deployment d cross join lateral (
      select a.created_ms, a.agreement, row_number() over (order by r.number desc) as place
      from (select id, number, version, status from run where deployment_id = d.id order by number desc limit ${MAX_RUNS}) r
      left join lateral (select created_ms, agreement from agreement where run_id = r.id limit 1) a on true
      where r.version = d.version and (a.created_ms is not null or r.status = 'refused')
      order by r.number desc limit ${MAX_AGREEMENTS}) recent
    cross join lateral jsonb_array_elements(jsonb_path_query_array(recent.agreement, '$.idle[*].blocks[*]')) as node
    where d.id = any(${ids}) group by 1, 2`
  for (const { id, node, ...run } of rowsSchema.parse(rows)) found.set(id, (found.get(id) ?? new Map<string, IdleRun>()).set(node, run))
  return found
}
