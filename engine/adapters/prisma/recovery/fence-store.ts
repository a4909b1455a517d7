import { randomUUID } from 'node:crypto'
import type { Hex } from 'viem'
import * as z from 'zod'
import { describeFence, MAX_LISTED_CALLS, type UnknownCall, unknownCallSchema } from '../../../protocol/health/fence'
import { FENCE_KEY } from '../../../protocol/health/open-items'
import { lostWorkRun, triggerItem } from '../../../protocol/record/lost-work'
import type { Database, Transaction } from '../client'
import { hex } from '../column-schemas'
import { createRunIn } from '../stores/run-store'

const callsSchema = z.array(unknownCallSchema)
const unrepeatedSchema = z.object({ queuedMs: z.number(), missingMs: z.number(), hasCancelledRun: z.boolean() })
const summarySchema = z.object({
  hasUnknownCalls: z.boolean(),
  newestOpenMs: z.number().nullable(),
  hasUnreadable: z.boolean(),
  hasOtherIds: z.boolean(),
})
/** Whether a deployment has ever had unknown calls, and what is known of those that hold its calls. */
export type FenceSummary = z.output<typeof summarySchema>

/** Stores unknown calls. Each change also updates the fence’s open item, so calls are held exactly while that item is open. */
export interface FenceStore {
  fenceSummary(deployment: Hex): Promise<FenceSummary>
  /** Returns the time of the newest open call whose run is queued, and of the newest without a run, or 0, and whether the fence has cancelled a run. */
  unrepeatedCalls(deployment: Hex): Promise<z.output<typeof unrepeatedSchema>>
  /** Returns the unknown calls that have one of these run ids or do this work, oldest first. */
  findUnknownCalls(deployment: Hex, runs: readonly Hex[], work: string): Promise<UnknownCall[]>
  addUnknownCalls(deployment: Hex, calls: readonly UnknownCall[], atMs: number): Promise<void>
  /** Records that `run` accounts for these calls. */
  matchUnknownCalls(deployment: Hex, calls: readonly UnknownCall[], run: Hex, atMs: number): Promise<void>
  /** Records whether a chain’s history could be searched up to a restore. */
  endRestoreSearch(deployment: Hex, search: { chain: string; restoredMs: number; isComplete: boolean }, atMs: number): Promise<void>
  /** Lifts the fence if the item of `run` is its current one, and returns whether it did. */
  resumeCalls(deployment: Hex, run: string, atMs: number): Promise<boolean>
  /** Returns the open calls on a chain that their owner may have signed again. */
  retryableCalls(deployment: Hex, chain: string): Promise<{ run: Hex; slot: number }[]>
}

/** Implements `FenceStore` in Postgres. */
export function createFenceStore(db: Database): FenceStore {
  /** `create_run` takes the same lock. */
  const withLock = <Result>(id: Hex, work: (tx: Transaction) => Promise<Result>) =>
    db.$transaction(async (tx) => {
      await tx.$queryRaw`select id from deployment where id = ${id} for no key update`
      return work(tx)
    })
  const keysOf = (calls: readonly UnknownCall[]) => calls.map(({ chain, runId, slot }) => ({ chain, runId, slot }))

  return {
    async fenceSummary(id) {
      const rows = await db.$queryRaw`select count(*) > 0 as "hasUnknownCalls",
          (max(time_ms) filter (where status = 'open'))::float8 as "newestOpenMs",
          count(*) filter (where status = 'open' and work is null) > 0 as "hasUnreadable",
          count(*) filter (where status = 'open' and not has_known_ids) > 0 as "hasOtherIds"
        from unknown_call where deployment_id = ${id}`
      return z.tuple([summarySchema]).parse(rows)[0]
    },
    async unrepeatedCalls(id) {
      const rows = await db.$queryRaw`select c.*,
          exists (select from run where deployment_id = ${id} and status = 'cancelled' and ended_ms >= c.since) as "hasCancelledRun"
        from (select coalesce(max(u.time_ms) filter (where r.status = 'due'), 0)::float8 as "queuedMs",
            coalesce(max(u.time_ms) filter (where r.id is null), 0)::float8 as "missingMs", min(u.updated_ms) as since
          from unknown_call u left join run r on r.id = u.run_id where u.deployment_id = ${id} and u.status = 'open') c`
      return z.tuple([unrepeatedSchema]).parse(rows)[0]
    },
    async findUnknownCalls(deploymentId, runs, work) {
      const where = { deploymentId, OR: [{ runId: { in: [...runs] } }, { work }] }
      return callsSchema.parse(await db.unknownCall.findMany({ where, orderBy: { timeMs: 'asc' } }))
    },
    addUnknownCalls: (deploymentId, calls, atMs) =>
      withLock(deploymentId, async (tx) => {
        // A call that had reverted is news again once it has been redelivered.
        await tx.unknownCall.deleteMany({
          where: { deploymentId, delivered: false, OR: keysOf(calls.filter(({ delivered }) => delivered)) },
        })
        const data = calls.map((call) => ({ ...call, deploymentId }))
        const added = await tx.unknownCall.createManyAndReturn({ data, skipDuplicates: true, select: { status: true } })
        await updateItem(
          tx,
          deploymentId,
          atMs,
          added.some(({ status }) => status === 'open'),
        )
      }),
    matchUnknownCalls: (deploymentId, calls, matchedBy, atMs) =>
      withLock(deploymentId, async (tx) => {
        await tx.unknownCall.updateMany({
          where: { deploymentId, OR: keysOf(calls) },
          data: { status: 'matched', matchedBy, updatedMs: atMs },
        })
        await updateItem(tx, deploymentId, atMs, false)
      }),
    endRestoreSearch: (deploymentId, { chain, restoredMs, isComplete }, atMs) =>
      withLock(deploymentId, async (tx) => {
        const where = { deploymentId, chain, searchedMs: { lt: restoredMs } }
        const isNews = !isComplete && (await tx.callScan.count({ where: { ...where, unsearchableMs: null } })) > 0
        const data = isComplete ? { searchedMs: restoredMs, unsearchableMs: null } : { unsearchableMs: restoredMs }
        await tx.callScan.updateMany({ where, data })
        await updateItem(tx, deploymentId, atMs, isNews)
      }),
    resumeCalls: (deploymentId, runId, atMs) =>
      withLock(deploymentId, async (tx) => {
        const where = { deploymentId, runId, key: FENCE_KEY, closedMs: null }
        const { count } = await tx.openItem.updateMany({ where, data: { closedMs: atMs, closedAs: 'dismissed' } })
        if (count === 0) return false
        await tx.unknownCall.updateMany({ where: { deploymentId, status: 'open' }, data: { status: 'seen', updatedMs: atMs } })
        await tx.$executeRaw`update call_scan set searched_ms = unsearchable_ms, unsearchable_ms = null
          where deployment_id = ${deploymentId} and unsearchable_ms is not null`
        return true
      }),
    async retryableCalls(deploymentId, chain) {
      const rows = await db.openItem.findMany({
        where: { deploymentId, chain, canRetry: true, closedMs: null },
        select: { runId: true, slot: true },
      })
      return rows.map(({ runId, slot }) => ({ run: hex.parse(runId), slot }))
    },
  }
}

/** With `isNews`, a new item replaces the open one, so that an owner cannot resume past something that the item did not show. */
async function updateItem(tx: Transaction, deploymentId: Hex, atMs: number, isNews: boolean): Promise<void> {
  const open = { deploymentId, status: 'open' }
  const count = await tx.unknownCall.count({ where: open })
  const newest = await tx.unknownCall.findMany({ where: open, orderBy: { timeMs: 'desc' }, take: MAX_LISTED_CALLS })
  const unsearchable = await tx.callScan.findMany({ where: { deploymentId, unsearchableMs: { not: null } } })
  const why = describeFence(
    callsSchema.parse(newest),
    count,
    unsearchable.map(({ chain }) => chain),
  )
  const isClosed = isNews || count + unsearchable.length === 0
  await tx.openItem.updateMany({
    where: { deploymentId, key: FENCE_KEY, closedMs: null },
    data: isClosed ? { closedMs: atMs, closedAs: 'superseded' } : { reason: why.reason, remedy: why.remedy },
  })
  if (!isNews) return
  const { version } = await tx.deployment.findUniqueOrThrow({ where: { id: deploymentId }, select: { version: true } })
  const run = lostWorkRun({ deployment: deploymentId, version, name: `recovered/calls/${randomUUID()}`, atMs }, why)
  await createRunIn(tx, { ...run, openItems: [{ ...triggerItem(why), key: FENCE_KEY }] })
}
