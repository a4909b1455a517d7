import type { SafePayload } from '../../../../bricks/kit/safe/payload'
import type { NewOpenItem, NewRun, RunRecord } from '../../../interfaces'
import type { KeptCall } from '../../../protocol/attest/kept-call'
import { hasPayments } from '../../../protocol/payments/apply-failure'
import { requestOf } from '../../../protocol/payments/requests'
import { triggerOf } from '../../../protocol/schedule/due'
import { isQueuedTrigger } from '../../../protocol/schedule/queue'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { accountOf } from '../../../workflow/compile/accounts'
import { isListOfEveryRun } from '../../../workflow/compile/polled-payment'
import type { RuntimeDeps } from '../../deps'
import { loadVersion } from '../../runs/load'
import { paymentJobOf, stepOfJob } from '../../runs/safe/list-job'
import { recordFailure } from '../../runs/safe/record-failure'

/**
 * Records the payments of a recovered call before its item is first opened, and returns whether to store the item. It needs none if they are
 * all settled. An open item without payments stays as it is, because its new key would close it.
 */
export async function recordRecoveredPayments(deps: RuntimeDeps, call: KeptCall, holder: NewRun, item: NewOpenItem): Promise<boolean> {
  const { store } = deps
  const batch = batchOf({ receiver: call.report.receiver, payload: call.payload })
  if (!batch) return true
  const known = await store.itemState(holder.run, item.slot)
  if (known) {
    if (known.closedAs !== null || !isKeyed(batch)) return true
    const job = paymentJobOf({ deploymentId: call.report.deployment }, { ...batch, chain: call.chain })
    return hasPayments(await store.unpaidPayments(job), holder.run, item.slot)
  }
  await store.recordRun(holder)
  const run = await store.run(holder.run)
  if (!run) return true
  const { job, ...payments } = await loadRecoveredPayments(deps, { ...run, version: holder.version }, call.chain, batch)
  return (await recordFailure(deps, job, { run, item, ...payments })) || !isKeyed(batch)
}

/** Returns what the batch of a recovered call asks for. Its ids are unknown, because a payload has only their hashes. */
export async function loadRecoveredPayments(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  run: Pick<RunRecord, 'deploymentId' | 'version'>,
  chain: string,
  batch: SafePayload,
) {
  const { catalogue } = deps
  const { content } = (await loadVersion(deps, run.deploymentId, run.version)).bundle
  const allowances = content.settlements.flatMap(({ node, account }) =>
    account?.chain === chain ? (accountOf(content, catalogue, node)?.allowances ?? []) : [],
  )
  const trigger = triggerOf(content, catalogue)
  const job = paymentJobOf(run, { ...batch, chain })
  const node = stepOfJob(content, job)
  // A recovered run has no kind that says what started it, but its version’s trigger does.
  const readsAfterTrigger = node !== undefined && isListOfEveryRun(content, catalogue, node)
  return {
    job,
    isPolled: trigger !== null && (!isQueuedTrigger(trigger) || readsAfterTrigger),
    requests: batch.items.map((one) => requestOf(one, allowances)),
  }
}
