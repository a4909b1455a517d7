import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import type { RecoveredCall } from '../../../adapters/prisma/store'
import type { NewOpenItem, NewRun } from '../../../interfaces'
import { isRetry } from '../../../protocol/attest/retry'
import { formatTime } from '../../../protocol/deploy/format-time'
import type { FailedDelivery } from '../../../protocol/record/failed-deliveries'
import { RETRY_REMEDY, UNPAID_REMEDY } from '../../../protocol/record/retry-advice'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import type { RuntimeDeps } from '../../deps'
import { describeCall, formatCalldata } from '../../fence/describe-call'
import { loadVersion } from '../../runs/load'
import { skippedRun } from '../../runs/new-run'

const RUN_END = {
  code: 'call_recovered',
  reason: 'The nodes signed this run before a recovery or a restore.',
  remedy: 'Each of its calls is an open item, unless the chain shows that it was delivered.',
}
const DISMISS_REMEDY = 'If you have already had its work done another way, dismiss the item.'
const STATELESS_WARNING = 'This workflow keeps no state, so a later run or a repeated message may have done it.'

/** Builds the open item of a recovered call, and the run that holds it. The run keeps its id, so a copy of its message starts no other. */
export async function describeRecoveredCall(
  deps: RuntimeDeps,
  recovered: RecoveredCall,
  { version, atMs, problem, failure }: { version: number; atMs: number; problem: string | undefined; failure?: FailedDelivery | undefined },
): Promise<{ run: NewRun; item: NewOpenItem }> {
  const { chain, payload, report, run, kind } = recovered.call
  const { deployment, slot, receiver, validUntil } = report
  const obstacle = explainNoRetry(recovered)
  const retry = failure ? `${failure.remedy} ${UNPAID_REMEDY}` : `${RETRY_REMEDY} ${DISMISS_REMEDY}`
  const remedy = kind === 'stateless' && !isRetry(run) ? `${retry} ${STATELESS_WARNING}` : retry
  const result = problem ? `Its delivery cannot be checked: ${problem}` : (failure?.message ?? 'It has not been delivered.')
  const batch = batchOf({ receiver, payload })
  // The call is no longer checked once it has expired, so the run that later pays its ids must close the item.
  const key = isKeyed(batch) ? PAYMENTS_ITEM_KEY : undefined
  const summary = batch
    ? `“${describeCall((await loadVersion(deps, deployment, version)).bundle.content, deps.catalogue, { receiver, payload })}”`
    : formatCalldata(payload)
  return {
    run: skippedRun({ ...run, deployment, version, atMs }, RUN_END),
    item: {
      kind: 'call',
      slot,
      chain,
      receiver,
      validUntilMs: Number(validUntil),
      canRetry: !obstacle,
      cause: RUN_END.code,
      ...(key && { key }),
      reason: `The call ${summary}, due at ${formatTime(run.dueMs)}, was recovered from the nodes. ${result}`,
      remedy: obstacle ? `${obstacle} If its work is still missing after the report has expired, have it done another way.` : remedy,
    },
  }
}

function explainNoRetry({ call: { kind, chain }, isCounted }: RecoveredCall): string | undefined {
  if (kind === 'repeated') return 'A later run makes this call again if it is due, or replaces its value.'
  if (kind === 'after_upload') return 'The call depends on an upload that may have been lost.'
  if (kind === 'stateful' && !isCounted) return 'The workflow may not count this call as made, so another run may do the same work.'
  return familyOf(chain) === 'evm' ? undefined : 'A recovered call to a Substrate chain cannot be signed again.'
}
