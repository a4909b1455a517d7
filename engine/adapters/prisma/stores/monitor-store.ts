import type { Hex } from 'viem'
import { THROTTLED_FOR_MS, THROTTLING_CODES } from '../../../protocol/health/throttling'
import type { RunEventType } from '../../../protocol/record/events'
import { type Pool, queryWithin, sharedOrOwnPool } from '../pool'

/** The installation’s metrics, as read from the database. Times are Unix ms. */
export interface MetricsSnapshot {
  /** The number of ended runs by status and error code. `code` is empty for runs without one. */
  ends: { status: string; code: string; count: number }[]
  /** The number of runs that have not ended, by status. */
  underWay: { status: string; count: number }[]
  /** The time at which the longest-waiting run became ready to start. */
  oldestWaitMs: number | null
  /** Schedules that are due but have no run yet. */
  overdue: { count: number; oldestMs: number | null }
  deployments: { status: string; count: number }[]
  /** The number of running deployments whose latest runs all failed. */
  failing: number
  /** The number of open items of deployments that are not closed. */
  openItems: number
  /** The number of running deployments whose committee of operators has no member to spare. */
  degraded: number
  /** The operators that an admin added or that a running deployment names, with the counts of the last alert scan. */
  operators: { address: Hex; name: string; seenMs: number | null; deployments: number; missedDeployments: number }[]
  /** The number of deployments that recently rejected a webhook message for a rate limit, a full backlog or a full queue, by error code. */
  throttled: { code: string; count: number }[]
  /** Cumulative spending by chain. These counters never decrease. */
  spent: { chain: string; settlements: number; gas: number; wei: number }[]
  unfinished: { chain: string; status: string; count: number; oldestMs: number }[]
}

/** The type and time of a run’s event, for tracing. It contains no data from sources or owners. */
export interface RunEventTiming {
  run: Hex
  type: RunEventType
  atMs: number
  worker: string | null
  slot: number | null
  chain: string | null
  hash: string | null
}

/** Read-only queries for monitoring. Each one returns or throws within seconds, and never queues behind the queries of runs. */
export interface MonitorStore {
  /** Whether the database responds and has its tables. */
  answers(): Promise<boolean>
  /** Reads the metrics without scanning ended runs. A deployment counts as failing after `minFailingRuns` consecutive failed runs. */
  tallies(nowMs: number, minFailingRuns: number): Promise<MetricsSnapshot>
  /** Returns the type and time of each event of the given runs, in event order within each run. */
  marks(runs: readonly Hex[]): Promise<RunEventTiming[]>
}

const TIMEOUT_MS = 3_000
/** Anybody can join an open pool, so the number of label values needs a limit. The operators with the most deployments are kept. */
export const MAX_OPERATORS = 200

const jsonArray = (rows: string) => `(select coalesce(json_agg(found), '[]') from (${rows}) found)`

/** All metrics are read in one statement, so that they come from one consistent snapshot. */
const METRICS_SQL = `select
  ${jsonArray('select status, code, sum(runs) as count from end_count group by 1, 2 order by 1, 2')} as ends,
  ${jsonArray('select status, count(*) from run where ended_ms is null group by 1')} as "underWay",
  (select min(wake_ms)::float8 from run where status = 'due' and wake_ms <= $1) as "oldestWaitMs",
  (select json_build_object('count', count(*), 'oldestMs', min(least(c.next_ms, c.waits_ms)))
    from trigger_cursor c join deployment d on d.id = c.deployment_id where d.status = 'running' and c.next_ms <= $1) as overdue,
  ${jsonArray('select status, count(*) from deployment group by 1')} as deployments,
  (select count(*)::int from deployment where status = 'running' and id in (select deployment_id from failing where runs >= $2
    union all select deployment_id from failing_feeds, jsonb_each(streaks) feed where (feed.value->>'runs')::int >= $2)) as failing,
  (select count(*)::int from current_open_item i join deployment d on d.id = i.deployment_id
    where d.status <> 'closed') as "openItems",
  (select count(*)::int from incident i join deployment d on d.id = i.deployment_id
    where i.ended_ms is null and i.kind = 'committee_degraded' and d.status = 'running') as degraded,
  ${jsonArray(`select address, name, seen_ms as "seenMs", deployments, missed_deployments as "missedDeployments" from operator
    where source = 'added' or deployments > 0 order by deployments desc, address limit ${MAX_OPERATORS}`)} as operators,
  ${jsonArray(`select code, (select count(distinct deployment_id) from received_message m where m.code = wanted.code and at_ms > $3) as count
    from unnest($4::text[]) as wanted(code)`)} as throttled,
  ${jsonArray('select chain, settlements_ever as settlements, gas_ever as gas, wei_ever as wei from spending')} as spent,
  ${jsonArray(`select chain, status, count(*), min(created_ms) as "oldestMs" from settlement
    where status in ('signed', 'broadcast', 'included') group by 1, 2`)} as unfinished`

const EVENT_TIMINGS_SQL = `select run_id as run, type, at_ms::float8 as "atMs", data->>'worker' as worker, (data->>'slot')::int as slot,
  data->>'chain' as chain, data->>'hash' as hash from event where run_id = any($1) order by run_id, seq`

/**
 * Implements `MonitorStore`. Unless it gets a `shared` pool, it has its own lazily opened connections, so that monitoring still works when
 * the other pools are exhausted.
 */
export function openMonitorStore(databaseUrl: string, shared?: Pool): MonitorStore & { close(): Promise<void> } {
  const { pool, close } = sharedOrOwnPool(shared, databaseUrl, { max: 2, waitMs: TIMEOUT_MS, idleMs: 90_000 })
  const query = <Row extends object>(text: string, ...values: unknown[]) => queryWithin<Row>(pool, TIMEOUT_MS, { text, values })
  return {
    answers: () =>
      query('select from instance').then(
        () => true,
        () => false,
      ),
    async tallies(nowMs, minFailingRuns) {
      const [row] = await query<MetricsSnapshot>(METRICS_SQL, nowMs, minFailingRuns, nowMs - THROTTLED_FOR_MS, THROTTLING_CODES)
      if (!row) throw new Error('The database gave no tallies.')
      return row
    },
    marks: (runs) => query<RunEventTiming>(EVENT_TIMINGS_SQL, runs),
    close,
  }
}
