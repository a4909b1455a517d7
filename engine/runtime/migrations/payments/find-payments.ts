import type { UnmigratedItem } from '../../../adapters/prisma/store'
import type { RunRecord } from '../../../interfaces'
import type { PaymentJob, PaymentRequest } from '../../../protocol/payments/payment'
import { requestOf } from '../../../protocol/payments/requests'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { faultKeyOf, jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { listedKeysOf } from '../../../workflow/compile/pay-list/account-items'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import type { RuntimeDeps } from '../../deps'
import { loadRecoveredPayments } from '../../recovery/calls/record-payments'
import { isPrepared, type PreparedRun, withVersion } from '../../runs/load'
import { outcomeOf } from '../../runs/outcome'
import { loadSlotResults } from '../../runs/results/slot-results'
import { loadBatchNames } from '../../runs/safe/batch-names'
import { isStepPolled, paymentJobOf } from '../../runs/safe/list-job'

export type MigrationDeps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'chains' | 'clock' | 'log'>

/** The payments that an open item stands for. */
export interface ItemPayments {
  job: PaymentJob
  isPolled: boolean
  requests: PaymentRequest[]
  hasIds: boolean
}

/** Finds an item’s payments in its recovered call or its run. Returns undefined if there is no such call, and the run was pruned. */
export async function findPayments(deps: MigrationDeps, run: RunRecord, { slot, key }: UnmigratedItem): Promise<ItemPayments | undefined> {
  const call = (await deps.store.recoveredCall({ run: run.id, slot }))?.call
  const batch = call && batchOf({ receiver: call.report.receiver, payload: call.payload })
  if (batch) return { ...(await loadRecoveredPayments(deps, run, call.chain, batch)), hasIds: isKeyed(batch) }
  const loaded = await withVersion(deps, run)
  if (run.clearedMs || !isPrepared(loaded) || !(await deps.store.agreement(run.id))) return undefined
  return slot < 0 ? replayFault(deps, loaded, key) : replayReport(deps, loaded, slot)
}

async function replayReport(deps: MigrationDeps, loaded: PreparedRun, slot: number): Promise<ItemPayments | undefined> {
  const { run } = loaded
  const { reports, lists } = await outcomeOf(deps, loaded)
  const result = (await loadSlotResults(deps, run.id, reports)).find(({ report }) => report.slot === slot)
  const batch = result && batchOf(result.report)
  if (!batch) return undefined
  const { report, review } = result
  const { ids, account } = await loadBatchNames(deps, loaded, slot)
  const unpaid = batch.items.filter((_, index) => review?.open.includes(index) ?? true)
  return {
    job: paymentJobOf(run, { ...batch, chain: report.chain }),
    isPolled: isStepPolled(deps, loaded, report.node, lists?.get(report.node)),
    requests: unpaid.map((one) => requestOf({ ...one, id: ids.get(one.key) }, account?.allowances ?? [])),
    hasIds: isKeyed(batch),
  }
}

/** The key of a run that could not encode its payments lists the first ten bytes of each id’s hash. The replay must give all of them. */
async function replayFault(deps: MigrationDeps, loaded: PreparedRun, itemKey: string | null): Promise<ItemPayments | undefined> {
  const { content } = loaded.bundle
  const { traces } = await outcomeOf(deps, loaded)
  for (const { node, account } of content.settlements) {
    const trace = ownEntryOf(traces, node)
    if (!account || !trace) continue
    const prefix = faultKeyOf(jobKeyOf(account))
    if (!itemKey?.startsWith(prefix)) continue
    const listed = listedKeysOf(content, deps.catalogue, node, trace.inputs)
    const tokens = itemKey.slice(prefix.length).split(',')
    const keys = tokens.flatMap((token) => listed.find((key) => key?.startsWith(`0x${token}`)) ?? [])
    if (keys.length < tokens.length) continue
    const requests = keys.map((key) => requestOf({ key, calls: [] }, []))
    return { job: paymentJobOf(loaded.run, account), isPolled: true, requests, hasIds: true }
  }
  return undefined
}
