import type { Hex } from 'viem'
import * as z from 'zod'
import type { RecipientProgress } from '../../../../bricks/kit'
import type { Notice } from '../../../../prisma/client/client'
import type { Incident, OpenIncident } from '../../../interfaces'
import type { HealthDetails } from '../../../protocol/health/facts'
import { SECOND_SUBJECT } from '../../../protocol/health/findings/separate-faults'
import type { SourceStep } from '../../../protocol/health/sources/source-plan'
import type { RunDigest } from '../../../protocol/health/sources/source-results'
import { type AdminStop, operatorStopSchema } from '../../../protocol/record/statuses'
import { type Database, Prisma } from '../client'
import { hex, recipientProgressSchema } from '../column-schemas'
import { type CommitteeMember, readCommitteeMembers } from '../queries/committee-members'
import { createForkGasStore, type ForkGasStore } from '../queries/fork-gas'
import { loadRunDigest } from '../queries/observation-digests'
import { FIRST_OPEN_ITEMS } from '../queries/open-item-causes'
import { recordIncidents } from '../queries/record-incidents'
import { createSafeWatchStore, type SafeWatchStore } from '../queries/safe-watches'
import { createSourceCheckStore, type SourceCheckStore } from '../queries/source-checks'
import { toHex } from '../rows'

/** The settings of an alert channel that are not secret. `channel` is the name of the secret that holds its credentials. */
export interface AlertSetting {
  channel: string
  /** How many consecutive failed runs raise an alert, or null if the owner has not chosen a number. */
  failures: number | null
  /** The URL at which the owner reached the app when they saved the channel. */
  appUrl: string | null
}

/**
 * An incident and the state of its notifications.
 * - `new`: the owner has not been notified yet.
 * - `told`: the owner was notified that it began.
 * - `over`: it is resolved, and the owner has not been notified of that yet.
 * - `rest`: nothing is left to send. The record is kept for a while, so that a flapping incident does not notify every time.
 */
export interface AlertRecord extends Incident {
  state: 'new' | 'told' | 'over' | 'rest'
  /** The card of the cause that began its outage. An event, or an alert that 0.4.0 stored, has none. */
  outage?: string | null | undefined
  /** When a notification about the incident was last delivered. */
  toldMs: number | null
  /** The number of consecutive failed delivery attempts. */
  tries: number
  /** The earliest time for the next notification or retry. */
  nextMs: number
  /** The error of the last failed delivery attempt. */
  problem: string | null
  /** The progress of an e-mail that some recipients have accepted. `key` is the idempotency key of that message. */
  recipients?: (RecipientProgress & { key: string }) | undefined
}

/** A deployment, with the details of its findings. */
export interface WatchedDeployment extends HealthDetails {
  owner: Hex
  name: string
  bundleId: string
}

/** A deployment that an admin paused or closed, and whose owner may need to be notified of that. */
export interface StoppedDeployment extends Pick<WatchedDeployment, 'id' | 'owner' | 'name'> {
  /** The admin’s pause or closure. Null if an admin has lifted the pause but the owner still has the deployment paused. */
  stop: AdminStop | null
}

/** A skipped run which shows that a chain trigger missed an on-chain occurrence. Only the newest such run per error code is reported. */
export interface SkippedTrigger {
  deployment: Hex
  code: string
  reason: string
  remedy: string
  atMs: number
}

/** Stores alerts to owners, and reads the facts from which incidents are detected. */
export interface AlertStore extends SourceCheckStore, ForkGasStore, SafeWatchStore {
  watched(ids: readonly string[]): Promise<WatchedDeployment[]>
  /** Returns the running deployments whose failure streak has reached its alert threshold, or has ended, since their incident was recorded. */
  changedStreaks(defaultThreshold: number): Promise<Hex[]>
  /** Adds `open` to the history of incidents, and ends all others. With `ids`, it only ends those of these deployments. */
  recordIncidents(open: readonly OpenIncident[], nowMs: number, ids?: readonly Hex[]): Promise<void>
  /** Returns the operators of every running deployment, with how many of its newest `runs` runs each has missed. */
  committeeMembers(runs: number): Promise<CommitteeMember[]>
  /** Stores the figures that metrics report about operators. Operators that are not listed get 0. */
  saveOperatorCounts(counts: readonly { address: Hex; deployments: number; missedDeployments: number }[]): Promise<void>
  alertSettings(owner: Hex): Promise<AlertSetting[]>
  /** Changes the given fields of a channel’s settings. */
  saveAlertSetting(owner: Hex, setting: Pick<AlertSetting, 'channel'> & Partial<AlertSetting>): Promise<void>
  deleteAlertSetting(owner: Hex, channel: string): Promise<void>
  /** Finds skipped runs that record missed on-chain occurrences, among the runs since `sinceMs` and each deployment’s last run. */
  passedOver(sinceMs: number): Promise<SkippedTrigger[]>
  /** Returns the deployments that an admin has paused, or has closed since `closedSinceMs`. */
  stopped(closedSinceMs: number): Promise<StoppedDeployment[]>
  /** Returns what a run’s observations say about the sources of `steps`. */
  runDigest(run: string, steps: readonly SourceStep[]): Promise<RunDigest>
  alerts(deployment?: Hex): Promise<AlertRecord[]>
  saveAlert(alert: AlertRecord): Promise<void>
  deleteAlert(alert: Pick<AlertRecord, 'deploymentId' | 'subject'>): Promise<void>
}

const stateSchema = z.enum(['new', 'told', 'over', 'rest'])
const fixSchema = z.object({ title: z.string(), node: z.string(), settings: z.record(z.string(), z.json()) }).nullable()
const recipientsSchema = recipientProgressSchema.extend({ key: z.string() })
const time = z.bigint().transform(Number)

const watchedSchema = z.array(
  z.object({
    id: hex,
    owner: hex,
    name: z.string(),
    bundleId: z.string(),
    triggerError: z.object({ message: z.string(), remedy: z.string() }).nullable(),
    retrying: z.object({ detail: z.string(), remedy: z.string() }).nullable(),
    queueReason: z.string(),
    firstOpenItems: z.array(z.object({ cause: z.string(), runNumber: z.int(), reason: z.string() })),
    lastRun: z.object({ id: hex, reason: z.string() }).nullable(),
    failing: z
      .object({ runs: z.int(), code: z.string(), reason: z.string(), remedy: z.string(), failedMs: z.int().nullable(), lastRunId: hex })
      .nullable(),
    failingFeeds: z.object({ nodes: z.array(z.string()), reason: z.string(), remedy: z.string() }).nullable(),
    alertAfter: z.int().nullable(),
    firstFaultSinceMs: time.nullable(),
    secondFaultSinceMs: time.nullable(),
  }),
)

const idsSchema = z.array(z.object({ id: hex }))

const stoppedSchema = z.array(z.object({ id: hex, owner: hex, name: z.string(), stop: operatorStopSchema.nullable() }))

const skippedTriggersSchema = z.array(z.object({ deployment: hex, code: z.string(), reason: z.string(), remedy: z.string(), atMs: time }))

const toAlert = ({ deploymentId, state, mend, sinceMs, toldMs, nextMs, recipients, ...row }: Notice): AlertRecord => ({
  ...row,
  ...(recipients === null ? {} : { recipients: recipientsSchema.parse(recipients) }),
  deploymentId: toHex(deploymentId),
  state: stateSchema.parse(state),
  mend: fixSchema.parse(mend),
  sinceMs: Number(sinceMs),
  toldMs: toldMs === null ? null : Number(toldMs),
  nextMs: Number(nextMs),
})

/** The alert threshold of the deployment `d`: that of its own channel, or else that of its owner’s default channel. */
const alertAfter = Prisma.sql`(select s.failures from alert_setting s where s.owner = d.owner_key and s.failures is not null
  and s.channel in ('@notices', '@notices:' || d.id) order by length(s.channel) desc limit 1)`

/** Implements `AlertStore` in Postgres. */
export function createAlertStore(db: Database): AlertStore {
  return {
    async watched(ids) {
      return watchedSchema.parse(
        await db.$queryRaw`select d.id, d.owner_key as owner, d.name, v.bundle_cid as "bundleId", ${alertAfter} as "alertAfter", retried.retrying,
            (select problem from chain_cursor where deployment_id = d.id and problem->>'code' is not null) as "triggerError",
            (select to_jsonb(f) from (select runs, code, reason, remedy, last_run_id as "lastRunId",
                (select coalesce(ended_ms, created_ms) from run where id = last_run_id) as "failedMs"
              from failing where deployment_id = d.id) f) as failing,
            (select to_jsonb(f) from (select array(select jsonb_object_keys(streaks)) as nodes, reason, remedy
              from failing_feeds where deployment_id = d.id) f) as "failingFeeds",
            coalesce((select reason from run where deployment_id = d.id and status = 'due' and turn is not null
              order by created_ms, number limit 1), '') as "queueReason",
            (select since_ms from notice where deployment_id = d.id and subject = '' and state in ('new', 'told')) as "firstFaultSinceMs",
            (select since_ms from notice where deployment_id = d.id and subject = ${SECOND_SUBJECT} and state in ('new', 'told'))
              as "secondFaultSinceMs",
            ${FIRST_OPEN_ITEMS} as "firstOpenItems",
            (select jsonb_build_object('id', id, 'reason', reason) from run where deployment_id = d.id and ended_ms is not null
              order by created_ms desc limit 1) as "lastRun"
          from deployment d
          join deployment_version v on v.deployment_id = d.id and v.n = d.version
          left join (select distinct on (r.deployment_id) r.deployment_id,
              jsonb_build_object('detail', e.detail, 'remedy', e.remedy) as retrying
            from effect e join run r on r.id = e.run_id where e.failing_since_ms is not null
            order by r.deployment_id, e.failing_since_ms) retried on retried.deployment_id = d.id
          where d.id = any(${ids})`,
      )
    },
    async changedStreaks(defaultThreshold) {
      const rows = await db.$queryRaw`select d.id from failing f full join (
            select deployment_id from incident where ended_ms is null and runs is not null) open using (deployment_id)
          join deployment d on d.id = deployment_id and d.status = 'running'
          where f.runs is null or open.deployment_id is null and f.runs >= coalesce(${alertAfter}, ${defaultThreshold})`
      return idsSchema.parse(rows).map(({ id }) => id)
    },
    recordIncidents: (open, nowMs, ids) => recordIncidents(db, open, nowMs, ids),
    committeeMembers: (runs) => readCommitteeMembers(db, runs),
    async saveOperatorCounts(counts) {
      await db.$executeRaw`update operator o set deployments = n.deployments, missed_deployments = n.missed from (
          select address, coalesce(c.deployments, 0) as deployments, coalesce(c."missedDeployments", 0) as missed from operator
          left join jsonb_to_recordset(${JSON.stringify(counts)}::jsonb) as c(address text, deployments int, "missedDeployments" int)
            using (address)) n
        where o.address = n.address and (o.deployments, o.missed_deployments) <> (n.deployments, n.missed)`
    },
    alertSettings: (owner) => db.alertSetting.findMany({ where: { owner }, omit: { owner: true } }),
    async saveAlertSetting(owner, setting) {
      const where = { owner_channel: { owner, channel: setting.channel } }
      await db.alertSetting.upsert({ where, create: { owner, ...setting }, update: setting })
    },
    async deleteAlertSetting(owner, channel) {
      await db.alertSetting.deleteMany({ where: { owner, channel } })
    },
    async passedOver(sinceMs) {
      // A skipped run with only two events (`last_seq = 2`) was skipped when it was created, not by a brick of the workflow.
      return skippedTriggersSchema.parse(
        await db.$queryRaw`select d.id as deployment, passed.* from chain_cursor c join deployment d on d.id = c.deployment_id
          cross join lateral (
            select distinct on (code) e.data->>'code' as code, r.reason, coalesce(e.data->>'remedy', '') as remedy, r.created_ms as "atMs"
            from run r join event e on e.run_id = r.id and e.seq = r.last_seq
            where r.deployment_id = d.id and r.status = 'skipped' and r.version = d.version and r.last_seq = 2
              and r.created_ms >= least(${sinceMs}, (select max(created_ms) from run where deployment_id = d.id))
              and e.data->>'code' not in ('own_write', 'run_overtaken', 'block_replaced')
            order by code, r.created_ms desc) passed
          where d.status = 'running' order by "atMs"`,
      )
    },
    async stopped(closedSinceMs) {
      return stoppedSchema.parse(
        await db.$queryRaw`select id, owner_key as owner, name, operator_stop as stop from deployment
          where operator_stop is not null and (status = 'paused' or updated_ms >= ${closedSinceMs})
            or status = 'paused' and id in (select deployment_id from notice where code = 'operator_stopped')`,
      )
    },
    ...createSourceCheckStore(db),
    ...createForkGasStore(db),
    ...createSafeWatchStore(db),
    runDigest: (run, steps) => loadRunDigest(db, run, steps),
    async alerts(deployment) {
      const rows = await db.notice.findMany({
        where: deployment === undefined ? {} : { deploymentId: deployment },
        orderBy: { sinceMs: 'asc' },
      })
      return rows.map(toAlert)
    },
    async saveAlert({ mend, recipients, outage = null, ...alert }) {
      const { deploymentId, subject } = alert
      const data = {
        ...alert,
        outage,
        mend: mend === null ? Prisma.DbNull : fixSchema.unwrap().parse(mend),
        recipients: recipients ? recipientsSchema.parse(recipients) : Prisma.DbNull,
      }
      await db.notice.upsert({ where: { deploymentId_subject: { deploymentId, subject } }, create: data, update: data })
    },
    async deleteAlert({ deploymentId, subject }) {
      await db.notice.deleteMany({ where: { deploymentId, subject } })
    },
  }
}
