import type { AccountList, SettleAccount } from '../../../../bricks/kit/definition/account'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { RUN_KINDS } from '../../../protocol/record/run-status'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { isListOfEveryRun } from '../../../workflow/compile/polled-payment'
import type { RuntimeDeps } from '../../deps'
import type { LoadedRun, PreparedRun } from '../load'

/** One pay list of a run that is choosing its due rows. */
export interface ListJob {
  run: PreparedRun['run']
  bundle: PreparedRun['bundle']
  node: string
  list: AccountList
  account: SettleAccount
  /** When the choice must be made, in Unix ms. */
  deadlineMs: number
  /** Whether later runs read the list again. Otherwise it came with the run’s trigger. */
  isPolled: boolean
}

/** Whether later runs read a run’s payments from their source again. A Form that names a round reads that round’s list each time. */
export const isPolledBy = ({ kind }: Pick<PreparedRun['run'], 'kind'>, list: Pick<AccountList, 'round'> | undefined): boolean =>
  !RUN_KINDS[kind].hasOwnInput || (kind === 'form' && list?.round !== undefined)

/** Like {@link isPolledBy}, for one step. Its list is polled too if the run’s message or event has only started the reading. */
export function isStepPolled(
  { catalogue }: Pick<RuntimeDeps, 'catalogue'>,
  { run, bundle }: Pick<LoadedRun, 'run' | 'bundle'>,
  node: string,
  list?: Pick<AccountList, 'round'>,
): boolean {
  const readsAfterTrigger = RUN_KINDS[run.kind].isQueued && run.kind !== 'call_retry'
  return isPolledBy(run, list) || (readsAfterTrigger && isListOfEveryRun(bundle.content, catalogue, node))
}

/** Names a Safe’s job in the record of a run’s deployment. */
export const paymentJobOf = (
  { deploymentId }: Pick<PreparedRun['run'], 'deploymentId'>,
  { chain, safe, job }: Omit<PaymentJob, 'deployment'>,
): PaymentJob => ({ deployment: deploymentId, chain, safe, job })

/** Returns the step that pays a job, if a version has one. */
export const stepOfJob = ({ settlements }: LoadedRun['bundle']['content'], job: PaymentJob): string | undefined =>
  settlements.find(({ account }) => account && jobKeyOf(account) === jobKeyOf(job))?.node
