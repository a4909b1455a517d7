import type { AccountList, SettleAccount } from '../../../../bricks/kit/definition/account'
import type { PreparedRun } from '../load'

/** One pay list of a run that is choosing its due rows. */
export interface ListJob {
  run: PreparedRun['run']
  bundle: PreparedRun['bundle']
  node: string
  list: AccountList
  account: SettleAccount
  /** The keys of the job’s open items. */
  openKeys: readonly string[]
  /** When the choice must be made, in Unix ms. */
  deadlineMs: number
  /** Whether the list came with the run’s trigger, so that no later run reads it again. */
  isUnique: boolean
}
