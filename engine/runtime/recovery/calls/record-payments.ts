import type { NewOpenItem, NewRun } from '../../../interfaces'
import type { KeptCall } from '../../../protocol/attest/kept-call'
import { requestOf } from '../../../protocol/payments/requests'
import { triggerOf } from '../../../protocol/schedule/due'
import { isQueuedTrigger } from '../../../protocol/schedule/queue'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { accountOf } from '../../../workflow/compile/accounts'
import type { RuntimeDeps } from '../../deps'
import { loadVersion } from '../../runs/load'
import { paymentJobOf } from '../../runs/safe/list-job'
import { recordFailure } from '../../runs/safe/record-failure'

/** Records the payments of a recovered call before its item is first opened. Returns false if they are all settled, so that it needs none. */
export async function recordRecoveredPayments(deps: RuntimeDeps, call: KeptCall, holder: NewRun, item: NewOpenItem): Promise<boolean> {
  const { store, catalogue } = deps
  const batch = batchOf({ receiver: call.report.receiver, payload: call.payload })
  if (!batch || (await store.itemState(holder.run, item.slot))) return true
  await store.recordRun(holder)
  const run = await store.run(holder.run)
  if (!run) return true
  const { content } = (await loadVersion(deps, run.deploymentId, holder.version)).bundle
  const allowances = content.settlements.flatMap(({ node, account }) =>
    account?.chain === call.chain ? (accountOf(content, catalogue, node)?.allowances ?? []) : [],
  )
  const trigger = triggerOf(content, catalogue)
  const failure = {
    run,
    item,
    isPolled: trigger !== null && !isQueuedTrigger(trigger),
    requests: batch.items.map((one) => requestOf(one, allowances)),
  }
  const job = paymentJobOf(run, { ...batch, chain: call.chain })
  return (await recordFailure(deps, job, failure)) || !isKeyed(batch)
}
