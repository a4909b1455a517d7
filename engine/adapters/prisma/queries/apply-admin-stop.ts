import * as z from 'zod'
import type { RunChange, StopChange } from '../../../interfaces'
import { toStorableJson } from '../../../protocol/observe/storable'
import { CANCELLABLE } from '../../../protocol/record/cancellable'
import { triggerItem } from '../../../protocol/record/lost-work'
import { isEventRun, RUN_KINDS, runKindSchema } from '../../../protocol/record/run-status'
import type { Database, Transaction } from '../client'
import { deploymentUnchanged } from '../optimistic-check'
import { recordSkippedTimes } from '../recovery/payday-store'
import { updateChainCursorForStatus } from './update-chain-cursor'

const KINDS_WITH_OWN_INPUT = runKindSchema.options.filter((kind) => RUN_KINDS[kind].hasOwnInput)
const EVENT_KINDS = runKindSchema.options.filter((kind) => isEventRun({ kind }))
const countSchema = z.tuple([z.object({ runs: z.int() })])

/** Implements `DeploymentStore.applyStop`: updates the status, stake, schedule and cancellable runs in one transaction. */
export const applyStop = (
  db: Database,
  { seen, status, operatorStop, nextMs, cancel, atMs, ...resume }: StopChange,
): Promise<number | 'stale'> =>
  db.$transaction(async (tx) => {
    const { id, owner, stakePha } = seen
    // Lock the owner and then the deployment, in the same order as `applyAct`, to avoid deadlocks. Creating a run also locks the
    // deployment, so no run can be created concurrently.
    await tx.$queryRaw`select 1 from owner where key = ${owner} for update`
    const unchanged = await tx.$executeRaw`select from deployment where id = ${id} and ${deploymentUnchanged(seen)} for update`
    if (unchanged === 0) return 'stale'
    await recordSkippedTimes(tx, id, atMs)
    await tx.$executeRaw`update deployment
      set status = ${status}, operator_stop = nullif(${toStorableJson(operatorStop)}::jsonb, 'null'), updated_ms = ${atMs}
      where id = ${id}`
    if (status === 'closed') await tx.owner.update({ where: { key: owner }, data: { balancePha: { increment: stakePha } } })
    await tx.triggerCursor.updateMany({ where: { deploymentId: id }, data: { lastMs: atMs, nextMs, waitsMs: null } })
    await updateChainCursorForStatus(tx, { ...resume, id, status, atMs })
    await tx.$queryRaw`select pg_notify('phat_deployments', ${id})::text`
    return cancel ? cancelRuns(tx, id, cancel, atMs) : 0
  })

async function cancelRuns(tx: Transaction, deployment: string, why: NonNullable<StopChange['cancel']>, atMs: number): Promise<number> {
  const change: Omit<RunChange, 'run'> = {
    from: CANCELLABLE,
    to: 'cancelled',
    reason: why.reason,
    endedMs: atMs,
    atMs,
    events: [{ type: 'run.ended', data: { end: 'cancelled', ...why } }],
  }
  // Runs are locked in id order, as in every change to several runs, to avoid deadlocks.
  const [{ runs }] = countSchema.parse(
    await tx.$queryRaw`select count(*) filter (where advance_run(${toStorableJson(change)}::jsonb || jsonb_build_object('run', id,
        'openItems', case when kind = any(${EVENT_KINDS}) then ${toStorableJson([{ ...triggerItem(why), canRetry: true }])}::jsonb
          when kind = any(${KINDS_WITH_OWN_INPUT}) then ${toStorableJson([triggerItem(why)])}::jsonb else '[]' end)))::int as runs
      from (select id, kind from run where deployment_id = ${deployment} and ended_ms is null and status = any(${[...CANCELLABLE]})
        and waits_for is distinct from 'owner' order by id collate "C") as waiting`,
  )
  return runs
}
