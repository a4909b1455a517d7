import { type Hex, zeroAddress } from 'viem'
import * as z from 'zod'
import { type DeploymentTerms, deploymentTermsSchema } from '../../../protocol/deploy/act'
import type { ActivityFacts, Outstanding } from '../../../protocol/health/facts'
import type { Streak } from '../../../protocol/health/failing-feeds'
import type { Failover } from '../../../protocol/health/failover'
import { type Problem, problemSchema } from '../../../protocol/health/findings/finding'
import type { IdleRun } from '../../../protocol/health/idle-writes'
import { MAX_COUNTED, MESSAGES_LOST } from '../../../protocol/health/open-items'
import { lostSourceSchema } from '../../../protocol/health/sources/lost-sources'
import { THROTTLING_CODES, UNVERIFIED_KEY_SUFFIX } from '../../../protocol/health/throttling'
import type { RunEventData } from '../../../protocol/record/events'
import { deploymentStatusSchema } from '../../../protocol/record/statuses'
import { type Database, Prisma } from '../client'
import { feedStreaksSchema, hex } from '../column-schemas'
import { findIdleRuns } from '../queries/idle-runs'
import { OPEN_ITEM_COUNTS } from '../queries/open-item-causes'
import { recordHeartbeat, uptimeStatements } from '../queries/record-uptime'
import { LAST_READ, MISSING_WRITES } from '../queries/run-outcomes'

/** A deployment with its recorded activity. */
export interface DeploymentActivity extends ActivityFacts {
  id: Hex
  owner: Hex
  version: number
  bundleId: string
  createdMs: number
  /** The newest version’s targets, and the chains on which a group writes its feeds. */
  terms: Pick<DeploymentTerms, 'targets'> & { groupChains: string[] }
  /** The chains on which its newest version names a controller. */
  controlledChains: string[]
  needsEnclaves: boolean
  /** The chains that its newest version writes to. */
  targetChains: string[]
  /** The gas that its last delivered write used on each chain, if known. */
  lastGas: Record<string, number>
  /** The feeds that its last run left out while others went on, by the step that writes them. An upgrade may have removed some. */
  blockedFeeds: Record<string, Streak> | null
  /** The runs of messages and chain events that have not started. */
  queuedRuns: Outstanding | null
  /** The chain events that have no run yet, and the earliest time at which one of them becomes too old. */
  queuedSightings: { count: number; untilMs: number; queuedMs: number | null } | null
}

/** What a deployment has spent on a chain on one day. */
export interface DaySpending {
  chain: string
  /** Null for the installation’s own transactions. */
  deployment: Hex | null
  owner: Hex | null
  wei: bigint
  /** The part that an upgrade attributed afterwards, which only counts against the chain’s total. */
  backfilledWei: bigint
}

/** Stores deployments’ uptime, and reads the data from which their health is assessed. */
export interface HealthStore {
  /** Returns the activity of the given deployments, or of all running ones and `otherIds`. The cost does not grow with the number of runs. */
  deploymentActivity(ids?: readonly string[], otherIds?: readonly string[]): Promise<DeploymentActivity[]>
  saveCheckedProblems(problems: readonly (readonly [deployment: Hex, readonly Problem[]])[]): Promise<void>
  /** Stores when the first alert scan is due, and returns that time. An earlier one stays, unless it is before `oldestMs`. */
  scheduleFirstScan(dueMs: number, oldestMs: number): Promise<number>
  clearFirstScan(): Promise<void>
  /** Returns the writes that recent runs have skipped because their sources were closed or waiting, by deployment and step. */
  idleRuns(ids: readonly string[]): Promise<Map<string, Map<string, IdleRun>>>
  /** Whether one of a run’s transactions is waiting for a block. */
  hasUnminedReport(run: Hex): Promise<boolean>
  /** Counts a run whose reports are mined but not final in the failure streaks, by the end that it will have. */
  countMinedRun(run: Hex, end: RunEventData<'run.ended'>, atMs: number): Promise<void>
  /** Returns what the given steps have stored in their deployment’s newest state, by deployment and step. */
  newestStates(steps: readonly (readonly [deployment: Hex, step: string])[]): Promise<Map<Hex, Record<string, unknown>>>
  /** Returns every deployment’s spending on a day (UTC, days since 1970). */
  spendingOn(day: number): Promise<DaySpending[]>
  /**
   * Adds the time since each deployment’s previous sample, or since it was resumed, to its uptime or downtime. A span longer than
   * `maxGapMs` is downtime.
   */
  recordUptime(samples: readonly { id: string; isUp: boolean; isDegraded?: boolean }[], nowMs: number, maxGapMs: number): Promise<void>
  /**
   * Records that an engine runs. After an outage, it gives every running deployment an incident and the downtime. If `wasRunning` says that
   * the caller has just stored a heartbeat, a long gap means that the clock was set forward, and is no outage. It also records a failover
   * if the database was promoted since the last heartbeat. Of several engines, only the one that records it calls `onFailover`.
   */
  recordHeartbeat(wasRunning: () => boolean, onFailover?: (failover: Failover) => void): Promise<void>
}

const time = z.coerce.number()

const outstandingSchema = z.object({ count: z.int(), oldestMs: time }).nullable()

const missingWriteSchema = z.object({
  runId: hex,
  slot: z.int(),
  dueMs: time,
  startedMs: time,
  lostMs: time.nullable(),
  idleMs: time.nullable(),
  previousRunMs: time.nullable(),
  isOvertaken: z.boolean(),
  deliveredSlots: z.array(z.int()),
  hasEnded: z.boolean(),
  hasReason: z.boolean(),
})

const activitySchema = z.array(
  z.object({
    id: hex,
    owner: hex,
    version: z.int(),
    bundleId: z.string(),
    terms: z.object({ targets: deploymentTermsSchema.shape.targets, groupChains: z.array(z.string()) }),
    controlledChains: z.array(z.string()),
    needsEnclaves: z.boolean(),
    status: deploymentStatusSchema,
    createdMs: time,
    changedMs: time,
    targetChains: z.array(z.string()).transform((chains) => [...new Set(chains)]),
    lastWrite: z.object({ atMs: time, runEndedMs: time.nullable() }).nullable(),
    lastRead: z.object({ atMs: time, endedMs: time.nullable(), hasTurn: z.boolean(), startDelayMs: time }).nullable(),
    missingWrites: z.array(missingWriteSchema),
    handoverMs: time.nullable(),
    lastGas: z.record(z.string(), z.number()),
    hasSucceeded: z.boolean(),
    isUpgradeUntested: z.boolean(),
    failures: z.object({ runs: z.int(), sinceMs: time }).nullable(),
    blockedFeeds: feedStreaksSchema.nullable(),
    openRuns: z.array(
      z.object({ runId: hex, createdMs: time, phase: z.enum(['agreeing', 'settling', 'finality', 'retrying']), sinceMs: time }),
    ),
    openItems: z.array(z.object({ cause: z.string(), count: z.int(), oldestMs: time })),
    repeatFromMs: time.nullable(),
    // An older release ignores the problems of a newer one during a rolling upgrade.
    checked: z.array(z.unknown()).transform((all) => all.flatMap((one) => problemSchema.safeParse(one).data ?? [])),
    retryingSinceMs: time.nullable(),
    lostSources: z.array(lostSourceSchema),
    queuedRuns: outstandingSchema,
    queuedSightings: z.object({ count: z.int(), untilMs: time, queuedMs: time.nullable() }).nullable(),
    nextDueMs: time.nullable(),
    checkedMs: time.nullable(),
    triggerErrorSinceMs: time.nullable(),
    triggerErrorCode: z.string().nullable(),
    lastThrottled: z.object({ code: z.string(), atMs: time }).nullable(),
  }),
)

const statesSchema = z.array(z.object({ id: hex, values: z.record(z.string(), z.unknown()) }))

const spendingSchema = z.array(
  z.object({
    chain: z.string(),
    deployment: hex.nullable(),
    owner: hex.nullable(),
    wei: z.coerce.bigint(),
    backfilledWei: z.coerce.bigint(),
  }),
)

/**
 * The newest run of deployment `d` with a delivered write. Retention keeps settlements and their events. An engine that was down records a
 * receipt late, so the report’s expiry bounds the time of the write.
 */
const LAST_WRITE = Prisma.sql`select r.version, r.ended_ms, r.gas, least(r.expiry_ms, coalesce(
    (select max(at_ms) from event where run_id = r.id and type = 'settlement.included'), r.signed_ms)) as at_ms
  from unnest(array['settled', 'partly_settled', 'settling']) as wanted(status) cross join lateral (
    select run.id, run.version, run.created_ms, coalesce(run.retrying_since_ms, run.ended_ms) as ended_ms, s.* from run cross join lateral (
      select max(created_ms) as signed_ms, max(valid_until_ms) as expiry_ms, jsonb_object_agg(chain, coalesce(gas_used, 0)) as gas
      from settlement where run_id = run.id and delivered and not superseded) s
    where run.deployment_id = d.id and run.status = wanted.status and s.signed_ms is not null order by run.created_ms desc limit 1) r
  where v.signed_act #> '{act,terms,targets}' <> '{}' order by r.created_ms desc limit 1`

/**
 * Whether a run of deployment `d`, from `version` on, has delivered the write `w`, has settled, or was skipped after its workers agreed.
 * Runs that were skipped earlier, for example by a gas budget, prove nothing and can be many, so only the newest skipped runs are searched.
 */
const hasSucceededSince = (version: Prisma.Sql) => Prisma.sql`(coalesce(w.version, 0) >= ${version}
  or coalesce((select version from run where deployment_id = d.id and status = 'settled' order by created_ms desc limit 1), 0) >= ${version}
  or exists (
    select from (select id, version from run where deployment_id = d.id and status = 'skipped' order by created_ms desc limit 100) skipped
    cross join lateral (select from agreement where run_id = skipped.id limit 1) agreed where skipped.version >= ${version}))`

/** The oldest active run of deployment `d` in each phase. A queued run’s time in the queue does not count. */
const OPEN_RUNS = Prisma.sql`select phase, id as "runId", created_ms as "createdMs",
    coalesce((select created_ms from agreement where run_id = r.id and phase <> 'agreeing'),
      (select max(at_ms) from event where run_id = r.id and type = 'committee.ready' and r.turn is not null), r.created_ms) as "sinceMs"
  from (select distinct on (phase) id, created_ms, turn,
      case when status <> 'settling' then 'agreeing' when has_only_effects_left(run) then 'retrying'
        when mined_seq = last_seq then 'finality'
        when (select bool_or(status = 'included') and bool_and(status in ('included', 'final')) from settlement where run_id = run.id)
        then 'finality' else 'settling' end as phase
    from run where deployment_id = d.id and ended_ms is null and (turn is null or status <> 'due')
      and waits_for is distinct from 'owner' order by phase, number) r`

/** The first entries of deployment `d`’s queue, and its first open items. Each follows an index, and stops at `MAX_COUNTED` rows. */
const OUTSTANDING = Prisma.sql`(select jsonb_build_object('count', count(*), 'oldestMs', min(created_ms)) from (
    select created_ms from run where deployment_id = d.id and status = 'due' and turn is not null
    order by created_ms limit ${MAX_COUNTED}) counted having count(*) > 0) as "queuedRuns",
  (select jsonb_build_object('count', count(*), 'untilMs', min(until_ms), 'queuedMs', min(queued_ms)) from (
    select until_ms, queued_ms from sighting where deployment_id = d.id and input is not null
    order by position, key limit ${MAX_COUNTED}) counted having count(*) > 0) as "queuedSightings",
  ${OPEN_ITEM_COUNTS} as "openItems",
  (select min(r.due_ms)::float8 from open_item o join run r on r.id = o.run_id
    where o.deployment_id = d.id and o.closed_ms is null and o.key = ${MESSAGES_LOST}) as "repeatFromMs"`

/** Implements `HealthStore` in Postgres. */
export function createHealthStore(db: Database): HealthStore {
  return {
    async saveCheckedProblems(problems) {
      if (problems.length > 0)
        await db.$executeRaw`insert into health_check as kept select * from jsonb_each(${JSON.stringify(Object.fromEntries(problems))}::jsonb)
          on conflict (deployment_id) do update set problems = excluded.problems where kept.problems <> excluded.problems`
    },
    async scheduleFirstScan(dueMs, oldestMs) {
      const [row] = await db.$queryRaw<{ dueMs: bigint }[]>`update instance set first_scan_ms =
        case when first_scan_ms between ${oldestMs}::bigint and ${dueMs}::bigint then first_scan_ms else ${dueMs}::bigint end
        returning first_scan_ms as "dueMs"`
      return Number(row?.dueMs ?? dueMs)
    },
    async clearFirstScan() {
      await db.$executeRaw`update instance set first_scan_ms = null where first_scan_ms is not null`
    },
    async deploymentActivity(ids, otherIds = []) {
      // Postgres overestimates the lateral joins, and would spend longer compiling the query than running it.
      const [, rows] = await db.$transaction([
        db.$queryRaw`select set_config('jit', 'off', true)`,
        db.$queryRaw`select d.id, d.owner_key as owner, v.bundle_cid as "bundleId", d.status, d.updated_ms as "changedMs",
            d.created_ms as "createdMs",
            jsonb_path_query_array(v.signed_act, '$.act.terms.targets.*[*].chain') as "targetChains",
            case when w.at_ms is not null then jsonb_build_object('atMs', w.at_ms, 'runEndedMs', w.ended_ms) end as "lastWrite",
            d.version, jsonb_build_object('targets', coalesce(v.signed_act #> '{act,terms,targets}', '{}'), 'groupChains',
              jsonb_path_query_array(v.signed_act, '$.act.terms.chains.keyvalue() ? (exists(@.value.group)).key')) as terms,
            jsonb_path_query_array(v.signed_act, '$.act.terms.chains.keyvalue() ? (@.value.controller != $nobody).key',
              jsonb_build_object('nobody', ${zeroAddress}::text)) as "controlledChains",
            v.signed_act #> '{act,terms,enclave}' is not null as "needsEnclaves",
            ${LAST_READ} as "lastRead", ${MISSING_WRITES} as "missingWrites",
            (select created_ms from signer_set where deployment_id = d.id order by epoch desc, created_ms desc limit 1) as "handoverMs",
            coalesce(w.gas, '{}') as "lastGas",
            ${hasSucceededSince(Prisma.sql`1`)} as "hasSucceeded",
            d.version > 1 and not ${hasSucceededSince(Prisma.sql`d.version`)} as "isUpgradeUntested",
            (select jsonb_build_object('runs', runs, 'sinceMs', since_ms) from failing where deployment_id = d.id) as failures,
            (select streaks from failing_feeds where deployment_id = d.id) as "blockedFeeds",
            (select coalesce(jsonb_agg(oldest), '[]') from (${OPEN_RUNS}) oldest) as "openRuns",
            ${OUTSTANDING},
            coalesce((select problems from health_check where deployment_id = d.id), '[]') as checked,
            (select jsonb_object_agg(deployment_id, since_ms) from (select r.deployment_id, min(e.failing_since_ms) as since_ms
              from effect e join run r on r.id = e.run_id where e.failing_since_ms is not null group by 1) retried) -> d.id as "retryingSinceMs",
            coalesce((select lost from source_check where deployment_id = d.id), '[]') as "lostSources",
            (select jsonb_build_object('code', code, 'atMs', at_ms) from received_message
              where deployment_id = d.id and code = any(${THROTTLING_CODES}) and key not like ${`%${UNVERIFIED_KEY_SUFFIX}`}
              order by at_ms desc limit 1) as "lastThrottled",
            least(t.next_ms, t.waits_ms) as "nextDueMs",
            greatest(t.wake_ms, (c.place->>'lookedMs')::bigint) as "checkedMs",
            (c.problem->>'sinceMs')::bigint as "triggerErrorSinceMs", c.problem->>'code' as "triggerErrorCode"
          from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
          left join trigger_cursor t on t.deployment_id = d.id
          left join chain_cursor c on c.deployment_id = d.id
          left join lateral (${LAST_WRITE}) w on true
          where ${ids ? Prisma.sql`d.id = any(${ids})` : Prisma.sql`d.status = 'running' or d.id = any(${otherIds}::text[])`}`,
      ])
      return activitySchema.parse(rows)
    },
    idleRuns: (ids) => findIdleRuns(db, ids),
    hasUnminedReport: async (runId) => (await db.settlement.count({ where: { runId, status: { in: ['signed', 'broadcast'] } } })) > 0,
    async countMinedRun(run, end, atMs) {
      await db.$executeRaw`select count_mined_run(${run}, ${JSON.stringify(end)}::jsonb, ${atMs}::bigint)`
    },
    async newestStates(steps) {
      if (steps.length === 0) return new Map()
      const rows = await db.$queryRaw`select wanted.id, jsonb_object_agg(s.step, s.value) as values
        from unnest(${steps.map(([id]) => id)}::text[], ${steps.map(([, step]) => step)}::text[]) as wanted(id, step)
        join state s on s.deployment_id = wanted.id and s.step = wanted.step
          and s.version = (select max(version) from state where deployment_id = wanted.id)
        group by wanted.id`
      return new Map(statesSchema.parse(rows).map(({ id, values }) => [id, values]))
    },
    async spendingOn(day) {
      return spendingSchema.parse(
        await db.$queryRaw`select s.chain, d.id as deployment, d.owner_key as owner, s.wei::text, s.backfilled_wei::text as "backfilledWei"
          from spent_day s left join deployment d on d.id = s.deployment_id
          where s.chain = any(array(select chain from spending)) and s.day = ${day}`,
      )
    },
    async recordUptime(samples, nowMs, maxGapMs) {
      await db.$transaction(uptimeStatements(db, samples, nowMs, maxGapMs))
    },
    recordHeartbeat: (wasRunning, onFailover) => recordHeartbeat(db, wasRunning, onFailover),
  }
}
