import { type RouteCall, type RouteReply, reasonListSchema, type routes } from '@/app/_schemas'
import { database } from '../database'
import { matchesSearch } from '../queries/deployment-search'
import { tryFlushArrivals } from '../webhooks/message-log'
import { inDays, updateUsageTotals } from './scope'

const MAX_REASONS = 200

/** Counts the reasons why runs did not settle and messages were refused. It reads daily totals, and loads only the example runs. */
export async function listReasons({ query }: RouteCall<typeof routes.listReasons>): Promise<RouteReply<typeof routes.listReasons>> {
  const db = database()
  // The reasons stay readable while nothing can be written, such as on a full disk.
  const [areRunsCounted, unwritten] = await Promise.all([updateUsageTotals(), tryFlushArrivals(db)])
  const isCounted = areRunsCounted && unwritten.size === 0
  const reasons = await db.$queryRaw`with ranked as (
      select own.*, d.name, sum(times) over reason as all_times, count(*) over reason as deployments, max(last_ms) over reason as all_last_ms,
        row_number() over (reason order by times desc, last_ms desc, d.id) as place
      from (select kind, code, deployment_id, sum(times) as times, max(day) as day, max(last_ms) as last_ms
        from reason_day where ${inDays(query)} group by 1, 2, 3) as own
      join deployment d on d.id = own.deployment_id where ${matchesSearch(query)} window reason as (partition by kind, code)
    )
    select kind, code, all_times::float8 as times, deployments::int, all_last_ms::float8 as "lastMs",
      (select jsonb_build_object('deployment', most.deployment_id, 'name', most.name, 'times', most.times, 'runId', r.id,
          'reason', coalesce(last.words->>'reason', ended.data->>'reason', r.reason, ''),
          'remedy', coalesce(last.words->>'remedy', ended.data->>'remedy', ''))
        from reason_day last
        left join lateral (select id, reason from run where deployment_id = last.deployment_id and number = last.run_number limit 1) as r on true
        left join lateral (select data from event where run_id = r.id and type = 'run.ended' and data->>'end' = last.kind
          order by seq desc limit 1) as ended on true
        where (last.day, last.deployment_id, last.kind, last.code) = (most.day, most.deployment_id, most.kind, most.code)) as example
    from ranked most where place = 1 order by all_times desc, kind, code limit ${MAX_REASONS}`
  return reasonListSchema.parse({ reasons, isCounted })
}
