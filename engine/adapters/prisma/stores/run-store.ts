import type { Hex } from 'viem'
import * as z from 'zod'
import type { RecipientProgress } from '../../../../bricks/kit'
import type { Attestation as AttestationRow, Run } from '../../../../prisma/client/client'
import type { NewRun, ObservationRecord, RunChange, RunRecord, StateSnapshot } from '../../../interfaces'
import type { Agreement } from '../../../protocol/agree/agreement'
import type { Attestation } from '../../../protocol/attest/attestation'
import { type SignedOutcome, storedOutcomeSchema } from '../../../protocol/attest/stored-outcome'
import type { StepTrace } from '../../../protocol/evaluate/evaluate'
import { exchangeSchema, type Observation, observationSchema, settledReadSchema } from '../../../protocol/observe/observation'
import { anyJson, toStorableJson } from '../../../protocol/observe/storable'
import { eventDataSchemas, type RunEvent } from '../../../protocol/record/events'
import { type EffectStatus, effectStatusSchema } from '../../../protocol/record/statuses'
import type { Database, Transaction } from '../client'
import { agreementRest, recipientProgressSchema } from '../column-schemas'
import { groupCommit } from '../group-commit'
import { mergeAttestations, mergeEvents, readPacked } from '../retention/read-packed'
import { RUN_COLUMNS, toHex, toHexOrNull, toRun } from '../rows'
import type { Sql } from '../sql'

/** The database row of an effect: a side effect, such as a webhook call, that one member performs after agreement. */
export interface EffectRecord {
  step: string
  status: EffectStatus
  tries: number
  worker: Hex | null
  detail: string
  /** What the owner can do about the last failed attempt. */
  remedy: string
  /** The time of the next retry. Null before the first attempt, and when the effect is no longer pending. */
  nextMs: number | null
  /** The time of the first failed attempt, while the effect is being retried. */
  failingSinceMs: number | null
  recipients: RecipientProgress | null
  updatedMs: number
}

/** Stores runs and their events, observations, agreements, attestations, effects and state snapshots. */
export interface RunStore {
  /** Applies a change to a run. Returns false, without applying it, if the run’s status is not in `from` or the change was already made. */
  advance(change: RunChange): Promise<boolean>
  run(id: Hex): Promise<RunRecord | null>
  /**
   * Returns the number of a deployment’s run whose id starts with `prefix`, which is all that the Safe module stores of it. Returns null for
   * a run that was recovered from the nodes, because its number only says when it was recovered.
   */
  runNumberByPrefix(deployment: Hex, prefix: Hex): Promise<number | null>
  runs(filter: { deployment?: Hex; before?: number; limit: number }): Promise<RunRecord[]>
  /** Returns a run’s events after `afterSeq` in order, at most `limit` of them. */
  events(run: Hex, afterSeq: number, limit?: number): Promise<RunEvent[]>
  /** Returns a run’s signed observations, without their exchanges and traces. */
  observations(run: Hex): Promise<Observation[]>
  observationRecords(run: Hex): Promise<ObservationRecord[]>
  /** Returns a run’s signed observations with their exchanges, but without their traces, which are several times as large. `workers` limits them. */
  recordings(run: Hex, workers?: readonly Hex[]): Promise<(Observation & Pick<ObservationRecord, 'exchanges'>)[]>
  /** Returns null if the run has no agreement, or has been pruned. */
  agreement(run: Hex): Promise<Agreement | null>
  /** Returns the outcome that a run’s members were asked to sign. Release 0.6.0 and earlier stored none. */
  signedOutcome(run: Hex): Promise<SignedOutcome | undefined>
  attestations(run: Hex): Promise<Attestation[]>
  effects(run: Hex): Promise<EffectRecord[]>
  /**
   * Returns the number of a newer run of the same deployment whose effect at `step` is pending or done, or null. With `isAttempted`, an
   * effect that waits for its first attempt does not count.
   */
  newerRunWithEffect(run: Pick<RunRecord, 'deploymentId' | 'number'>, step: string, isAttempted?: boolean): Promise<number | null>
  /** Among the previous `limit` runs, counts those that have yet to attempt `step`, or are settling and await the result of `write`. */
  countRunsAhead(run: Pick<RunRecord, 'deploymentId' | 'number'>, steps: { step: string; write: string }, limit: number): Promise<number>
  /** Counts a deployment’s effects that are being retried and first failed before `beforeMs`. It stops counting at `limit`. */
  countRetryingEffects(deployment: Hex, beforeMs: number, limit: number): Promise<number>
  /** Returns the snapshot of the given version, or the newest one. */
  state(deployment: Hex, version?: number): Promise<StateSnapshot>
  /**
   * Returns the newest run that may have signed reports which are not delivered: it was agreed, and is settling or has ended without
   * settling. Only a deployment’s last 1,000 prepared runs from run `sinceRun` on are searched. Null if there is none.
   */
  lastUndeliveredRun(deployment: Hex, sinceRun: Hex | null): Promise<Hex | null>
  /** Whether a newer run of the same deployment has signed this slot. A retry does not count, because it repeats an older call. */
  hasNewerAttestation(run: Pick<RunRecord, 'deploymentId' | 'number'>, slot: number, version?: number): Promise<boolean>
  /** Whether retention has deleted a later run of the deployment, which leaves a gap in its run numbers. */
  hasDeletedRunAfter(run: Pick<RunRecord, 'deploymentId' | 'number'>): Promise<boolean>
  /** Whether a newer run of the same deployment blocks later runs, and has not been attested yet. */
  hasNewerRunInProgress(run: Pick<RunRecord, 'deploymentId' | 'number'>): Promise<boolean>
  /** Makes every run with the status `settling` claimable, so that engines check its settlements again. */
  wakeSettling(atMs: number): Promise<void>
}

const createdSchema = z.array(z.object({ outcome: z.enum(['created', 'exists', 'busy']) })).length(1)
/** The schema of the column `agreement.agreement` for a run that has not been pruned. */
export const agreementSchema = agreementRest.extend({
  set: z.array(observationSchema),
  settled: z.record(z.string(), settledReadSchema),
})
const withOutcomeSchema = z.object({ outcome: storedOutcomeSchema.optional() }).nullable()
const RUN_ID_LENGTH = 66
const EVENT_TYPES = Object.keys(eventDataSchemas)
const runEventSchema = z.object({
  seq: z.int(),
  runId: z.string(),
  at: z.int(),
  type: z.enum(EVENT_TYPES),
  // A jsonb column always holds JSON, and walking through every value would block the process for large events.
  data: z.unknown(),
})
const isRunEvent = (event: unknown): event is RunEvent => runEventSchema.safeParse(event).success
const hasSet = (agreement: unknown) => typeof agreement === 'object' && agreement !== null && 'set' in agreement
const isTrace = (value: unknown): value is Record<string, StepTrace> => typeof value === 'object' && value !== null

/**
 * Creates a run within the given transaction. Returns `exists` if its trigger key already has a run, and `busy` if it is exclusive and
 * another run has not ended.
 */
export async function createRunIn(tx: Transaction, run: NewRun): Promise<'created' | 'exists' | 'busy'> {
  const [row] = createdSchema.parse(await tx.$queryRaw`select create_run(${toStorableJson(run)}::jsonb) as outcome`)
  return row?.outcome ?? 'exists'
}

/** Returns a deployment’s newest state version. It reads the first row of an index, because Prisma’s `_max` scans every row. */
async function newestState(db: Database, deploymentId: string): Promise<number> {
  return (await db.state.findFirst({ where: { deploymentId }, select: { version: true }, orderBy: { version: 'desc' } }))?.version ?? 0
}

/** Implements `RunStore` in Postgres. The SQL function `advance_run` applies each change to a run. */
export function createRunStore(db: Database, sql: Sql): RunStore {
  const advance = groupCommit<RunChange, boolean>({
    async write(changes) {
      const [row] = await sql.ask<{ done: boolean[] }>('advance_runs', 'select advance_runs($1::jsonb) as done', [toStorableJson(changes)])
      return row?.done ?? []
    },
    orderOf: ({ run }) => run,
  })
  async function readRuns(ids: readonly Hex[]) {
    const rows = await sql.ask<Run>('runs', `select ${RUN_COLUMNS} from run where id = any($1)`, [ids])
    const found = new Map(rows.map((row) => [row.id, toRun(row)]))
    return ids.map((id) => found.get(id) ?? null)
  }
  // `groupCommit` batches reads here: runs that are requested concurrently are loaded with one query.
  const run = groupCommit<Hex, RunRecord | null>({ write: readRuns, orderOf: (id) => id })
  /** A run’s observations are either all in rows or all packed. */
  const orPacked = async <Row>(run: Hex, rows: Row[]) => (rows.length > 0 ? rows : (await readPacked(db, run)).observations)
  async function readAgreement(run: Hex) {
    const row = await db.agreement.findUnique({ where: { runId: run } })
    return row && (hasSet(row.agreement) ? row.agreement : (await readPacked(db, run)).agreement)
  }
  return {
    advance,
    run,
    async runs({ deployment, before, limit }) {
      const rows = await db.run.findMany({
        where: { ...(deployment ? { deploymentId: deployment } : {}), ...(before === undefined ? {} : { createdMs: { lt: before } }) },
        // Within a deployment, run numbers follow time. Ordering by number uses the per-deployment index, so no other deployment’s runs are
        // scanned.
        orderBy: deployment ? [{ number: 'desc' }] : [{ createdMs: 'desc' }, { number: 'desc' }],
        take: limit,
        select: { id: true },
      })
      return (await readRuns(rows.map(({ id }) => toHex(id)))).filter((found) => found !== null)
    },
    async wakeSettling(atMs) {
      // Runs are locked in id order, as in every change to several runs, to avoid deadlocks.
      await db.$executeRaw`update run set wake_ms = ${atMs} where id = any(array(
        select id from run where status = 'settling' and wake_ms is null order by id collate "C" for update))`
      await db.$queryRaw`select pg_notify('phat_runs', '')::text`
    },
    async events(run, afterSeq, limit) {
      const rows = await db.event.findMany({
        where: { runId: run, seq: { gt: afterSeq }, type: { in: EVENT_TYPES } },
        orderBy: { seq: 'asc' },
        ...(limit === undefined ? {} : { take: limit }),
      })
      // Packing never takes a run’s last event, so packed events show as a gap in the numbers.
      const hasGap = (rows.at(-1)?.seq ?? afterSeq) !== afterSeq + rows.length
      return (hasGap ? mergeEvents(rows, await readPacked(db, run)) : rows)
        .map(({ runId, seq, type, data, atMs }) => ({ seq, runId, at: Number(atMs), type, data }))
        .filter(isRunEvent)
        .filter(({ seq }) => seq > afterSeq)
        .slice(0, limit)
    },
    async observations(run) {
      const rows = await db.observation.findMany({
        where: { runId: run },
        select: { body: true, signature: true },
        orderBy: { worker: 'asc' },
      })
      return (await orPacked(run, rows)).map(({ body, signature }) => observationSchema.parse({ body, signature }))
    },
    async observationRecords(run) {
      const rows = await db.observation.findMany({ where: { runId: run }, orderBy: { worker: 'asc' } })
      return (await orPacked(run, rows)).map(({ body, signature, hash, exchanges, trace }) => ({
        ...observationSchema.parse({ body, signature }),
        hash: toHex(hash),
        exchanges: z.array(exchangeSchema).parse(exchanges),
        trace: isTrace(trace) ? trace : {},
      }))
    },
    async recordings(run, workers) {
      if (workers?.length === 0) return []
      const rows = await db.observation.findMany({
        where: { runId: run, ...(workers && { worker: { in: [...workers] } }) },
        select: { body: true, signature: true, exchanges: true },
        orderBy: { worker: 'asc' },
      })
      const all = (await orPacked(run, rows)).map(({ body, signature, exchanges }) => ({
        ...observationSchema.parse({ body, signature }),
        exchanges: z.array(exchangeSchema).parse(exchanges),
      }))
      return all.filter(({ body }) => workers?.includes(body.worker) ?? true)
    },
    agreement: async (run) => agreementSchema.nullable().parse(await readAgreement(run)),
    signedOutcome: async (run) => withOutcomeSchema.parse(await readAgreement(run))?.outcome,
    async attestations(run) {
      // A null row stands for the run’s pack, so that a run without one costs no second query.
      const found = await sql.ask<Pick<AttestationRow, 'worker' | 'slot' | 'digest' | 'signature'>>(
        'attestations',
        `select worker, slot, digest, signature from attestation where run_id = $1
         union all select null, null, null, null from packed_run where run_id = $1 order by worker, slot`,
        [run],
      )
      const rows = found.filter(({ worker }) => worker !== null)
      return (rows.length < found.length ? mergeAttestations(rows, await readPacked(db, run)) : rows).map(
        ({ worker, slot, digest, signature }) => ({
          run,
          worker: toHex(worker),
          slot,
          digest: toHex(digest),
          signature: toHex(signature),
        }),
      )
    },
    async effects(run) {
      const rows = await db.effect.findMany({ where: { runId: run }, orderBy: { step: 'asc' } })
      return rows.map(({ step, status, tries, worker, detail, remedy, nextMs, failingSinceMs, recipients, updatedMs }) => ({
        step,
        status: effectStatusSchema.parse(status),
        tries,
        worker: toHexOrNull(worker),
        detail,
        remedy,
        nextMs: nextMs === null ? null : Number(nextMs),
        failingSinceMs: failingSinceMs === null ? null : Number(failingSinceMs),
        recipients: recipientProgressSchema.nullable().parse(recipients),
        updatedMs: Number(updatedMs),
      }))
    },
    async newerRunWithEffect({ deploymentId, number }, step, isAttempted = false) {
      const some = { step, status: { not: 'failed' }, ...(isAttempted && { OR: [{ status: 'done' }, { tries: { gt: 0 } }] }) }
      const where = { deploymentId, number: { gt: number }, effects: { some } }
      return (await db.run.findFirst({ where, select: { number: true }, orderBy: { number: 'asc' } }))?.number ?? null
    },
    async countRunsAhead({ deploymentId, number }, { step, write }, limit) {
      const [row] = await sql.ask<{ runs: number }>(
        'count_runs_ahead',
        `select count(*)::int as runs from run r where deployment_id = $1 and number < $2 and number >= $2 - $5::int
           and (select true from effect e where e.run_id = r.id and e.status = 'pending' and e.tries = 0
             and (e.step = $3 or (e.step = $4 and r.status = 'settling')) limit 1)`,
        [deploymentId, number, step, write, limit],
      )
      return row?.runs ?? 0
    },
    countRetryingEffects: (deploymentId, beforeMs, limit) =>
      db.effect.count({ where: { failingSinceMs: { lt: beforeMs }, run: { deploymentId } }, take: limit }),
    async lastUndeliveredRun(deployment, sinceRun) {
      const [row] = await sql.ask<{ id: string }>(
        'last_undelivered_run',
        `select id from (
           select id, number, status from run where deployment_id = $1 and number >= coalesce((select number from run where id = $2), 0)
           and prepared is not null and not starts_with(trigger_key, 'retry/') order by number desc limit 1000
         ) r where status in ('failed', 'cancelled', 'settling', 'partly_settled') and exists (select from agreement a where a.run_id = r.id)
           and (exists (select from attestation a where a.run_id = r.id and a.slot >= 0) or not exists (select from attestation a where a.run_id = r.id))
           and (status <> 'cancelled' or not exists (select from event where run_id = r.id and type = 'run.ended'
             and data->>'code' in ('message_late', 'calls_held', 'call_repeats')))
         order by number desc limit 1`,
        [deployment, sinceRun],
      )
      return row ? toHex(row.id) : null
    },
    async hasNewerAttestation({ deploymentId, number }, slot, version) {
      // Pruning deletes a run’s signatures, and keeps the events of its settlements.
      const rows = await sql.ask(
        'newer_attestation',
        `select 1 from run r cross join lateral (
           select from attestation where run_id = r.id and slot = $3::int
           union all select from packed_run where run_id = r.id and $3 = any(slots)
           union all select from event where r.cleared_ms is not null and run_id = r.id and type like 'settlement.%' and data->'slot' = to_jsonb($3)
           limit 1) signed
         where deployment_id = $1 and number > $2 and version = coalesce($4::int, version) and not starts_with(trigger_key, 'retry/') limit 1`,
        [deploymentId, number, slot, version ?? null],
      )
      return rows.length > 0
    },
    async runNumberByPrefix(deploymentId, prefix) {
      // Unlike a pattern, a range uses the index of the ids.
      const id = { gte: prefix.padEnd(RUN_ID_LENGTH, '0'), lte: prefix.padEnd(RUN_ID_LENGTH, 'f') }
      const run = await db.run.findFirst({ where: { deploymentId, id }, select: { id: true, number: true } })
      if (!run) return null
      const isRecovered = (await db.recoveredCall.count({ where: { runId: run.id } })) > 0
      return isRecovered ? null : run.number
    },
    async hasDeletedRunAfter({ deploymentId, number }) {
      const text = 'select 1 from run where deployment_id = $1 and number > $2 having max(number) - $2 > count(*)'
      return (await sql.ask('deleted_run_after', text, [deploymentId, number])).length > 0
    },
    async hasNewerRunInProgress({ deploymentId, number }) {
      // A settling run has signed, so it is already known which state it started from.
      const text = `select 1 from run where deployment_id = $1 and number + 0 > $2 and blocks_later_runs(run) and status <> 'settling' limit 1`
      return (await sql.ask('newer_run_in_progress', text, [deploymentId, number])).length > 0
    },
    async state(deployment, version) {
      const newest = version ?? (await newestState(db, deployment))
      if (newest === 0) return { version: 0, values: {}, run: null }
      const rows = await db.state.findMany({ where: { deploymentId: deployment, version: newest } })
      const first = rows[0]
      return {
        version: newest,
        values: Object.fromEntries(rows.map(({ step, value }) => [step, anyJson.parse(value)])),
        run: first ? toHex(first.runId) : null,
      }
    },
  }
}
