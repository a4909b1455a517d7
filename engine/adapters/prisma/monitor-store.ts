import { Pool } from 'pg'
import type { MonitorStore, RunMark, Tallies } from '../../world/monitor-store'

const withinMs = 3_000

const list = (rows: string) => `(select coalesce(json_agg(found), '[]') from (${rows}) found)`

/** One statement, so that all numbers are of one moment. */
const TALLIES = `select
  ${list('select status, code, sum(runs) as count from end_count group by 1, 2 order by 1, 2')} as ends,
  ${list('select status, count(*) from run where ended_ms is null group by 1')} as "underWay",
  (select min(wake_ms)::float8 from run where status = 'due' and wake_ms <= $1) as "oldestWaitMs",
  (select json_build_object('count', count(*), 'oldestMs', min(least(c.next_ms, c.waits_ms)))
    from trigger_cursor c join deployment d on d.id = c.deployment_id where d.status = 'running' and c.next_ms <= $1) as overdue,
  ${list('select status, count(*) from deployment group by 1')} as deployments,
  (select count(*)::int from failing f join deployment d on d.id = f.deployment_id where d.status = 'running' and f.runs >= $2) as failing,
  ${list('select chain, settlements_ever as settlements, gas_ever as gas, wei_ever as wei from spending')} as spent,
  ${list(`select chain, status, count(*), min(created_ms) as "oldestMs" from settlement
    where status in ('signed', 'broadcast', 'included') group by 1, 2`)} as unfinished`

const MARKS = `select run_id as run, type, at_ms::float8 as "atMs", data->>'worker' as worker, (data->>'slot')::int as slot,
  data->>'chain' as chain, data->>'hash' as hash from event where run_id = any($1) order by run_id, seq`

/** Connections of its own, opened when first asked for: monitoring must answer while all others wait. */
export function openMonitorStore(databaseUrl: string): MonitorStore & { close(): Promise<void> } {
  const pool = new Pool({
    connectionString: databaseUrl,
    max: 2,
    connectionTimeoutMillis: withinMs,
    query_timeout: withinMs,
    idleTimeoutMillis: 90_000,
  })
  pool.on('error', () => {})
  pool.on('connect', (client) => client.on('error', () => {}))
  return {
    answers: () =>
      pool.query('select from instance').then(
        () => true,
        () => false,
      ),
    async tallies(nowMs, leastFailing) {
      const [row] = (await pool.query<Tallies>(TALLIES, [nowMs, leastFailing])).rows
      if (!row) throw new Error('The database gave no tallies.')
      return row
    },
    marks: async (runs) => (await pool.query<RunMark>(MARKS, [runs])).rows,
    close: () => pool.end(),
  }
}
