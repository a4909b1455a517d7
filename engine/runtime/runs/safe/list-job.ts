import type { AccountList, SettleAccount } from '../../../../bricks/kit/definition/account'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { RUN_KINDS } from '../../../protocol/record/run-status'
import type { PreparedRun } from '../load'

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

/** Names a Safe’s job in the record of a run’s deployment. */
export const paymentJobOf = (
  { deploymentId }: Pick<PreparedRun['run'], 'deploymentId'>,
  { chain, safe, job }: Omit<PaymentJob, 'deployment'>,
): PaymentJob => ({ deployment: deploymentId, chain, safe, job })
