// Compares a Safe’s balance with its unpaid payments. A cost that is not known exactly has bounds, so that no result claims too much.

import { type Hex, zeroAddress } from 'viem'
import type { SettleAccount } from '../../../bricks/kit'
import type { PermittedCall } from '../../../bricks/kit/definition/account'
import { groupBy } from '../agree/group-by'
import { SHORT_OF_FUNDS } from '../settle/safe-batch/short-of-funds'
import { UNREAD } from './claim-reports'
import { FIRST_OWN_SLOT, type Payment, type Transfer } from './payment'
import { RUN_ENDED } from './texts'

/** A payment that will take funds from a Safe. */
export interface Debt {
  /** Only one of the debts with an id can be paid. */
  id: string
  transfers: readonly Transfer[] | null
  /** The job’s settings, if the deployment still has it. */
  account: Pick<SettleAccount, 'calls' | 'allowances'> | undefined
  /** True if the balance may reflect it already. */
  mayBePaid?: boolean
}

/** An amount in base units. `most` is undefined if it has no known limit. */
export interface Bounds {
  least: bigint
  most: bigint | undefined
}

/** The causes of a list’s row that say nothing against the row: the Safe was short, the run was full, the chain was not read, or nobody signed. */
const PAYABLE_ROW_CAUSES = [SHORT_OF_FUNDS, 'too_many_calls', UNREAD, RUN_ENDED]
/** The causes of a failed report that another attempt would meet again, whatever the Safe holds. */
const REFUSED_REPORT_CAUSES = ['safe_over_allowance', 'safe_call_failed', 'safe_items_differ']

/** Whether a failed report or run would pay if it were tried again with enough funds. */
export const isPayableReport = (cause: string | null): boolean => !REFUSED_REPORT_CAUSES.includes(cause ?? '')

/** Whether a row counts towards what a Safe must hold. A row that is held for a fault of its own does not, and nor does a dismissed one. */
export function needsFunds({ state, cause, itemSlot, dismissedMs }: Pick<Payment, 'state' | 'cause' | 'itemSlot' | 'dismissedMs'>) {
  if (state === 'due') return dismissedMs === null
  if (state !== 'held' || itemSlot === null) return false
  return itemSlot >= FIRST_OWN_SLOT ? PAYABLE_ROW_CAUSES.includes(cause ?? '') : isPayableReport(cause)
}

/** Whether a call runs a function other than a token’s `transfer` or `approve`, so that its effect on the Safe is unknown. */
function isOtherFunction({ signature, asset }: PermittedCall): boolean {
  const isTokenCall = asset !== undefined && BigInt(asset) !== 0n
  return signature !== undefined && !isTokenCall
}

function boundsOf({ transfers, account, mayBePaid }: Debt, asset: Hex): Bounds {
  if (transfers === null) {
    const maySpendAsset = account?.allowances.some((allowance) => allowance.asset === asset) ?? true
    return { least: 0n, most: maySpendAsset ? undefined : 0n }
  }
  const sent = transfers.reduce((sum, transfer) => (transfer.asset === asset ? sum + BigInt(transfer.amount) : sum), 0n)
  const calls = account?.calls ?? []
  const lastSpending = calls.findLastIndex((call) => call.asset === asset)
  const mayBringFunds = calls.slice(0, Math.max(lastSpending, 0)).some(isOtherFunction)
  // The Safe may have approved the function’s contract outside the job. Coins have no approvals.
  const mayUseApproval = asset !== zeroAddress && calls.some(isOtherFunction)
  return { least: mayBringFunds || mayBePaid ? 0n : sent, most: mayUseApproval ? undefined : sent }
}

const smaller = (a: bigint, b: bigint): bigint => (a < b ? a : b)
const larger = (a: bigint, b: bigint): bigint => (a > b ? a : b)

/** Returns what a Safe lacks of an asset to pay each id once. `balance` is undefined if it could not be read. */
export function missingOf(debts: readonly Debt[], asset: Hex, balance: bigint | undefined): Bounds {
  let least = 0n
  let most = 0n
  let isUnlimited = false
  for (const requests of groupBy(debts, ({ id }) => id).values()) {
    const costs = requests.map((debt) => boundsOf(debt, asset))
    least += costs.map((cost) => cost.least).reduce(smaller)
    most += costs.map((cost) => cost.most ?? 0n).reduce(larger)
    isUnlimited ||= costs.some((cost) => cost.most === undefined)
  }
  return {
    least: balance === undefined ? 0n : larger(least - balance, 0n),
    most: isUnlimited ? undefined : larger(most - (balance ?? 0n), 0n),
  }
}

/** Returns what is missing for `all` debts without revealing the amounts of other deployments. Those only make the `own` amount inexact. */
export const ownPartOf = (own: Bounds, all: Bounds): Bounds => ({ least: own.least, most: all.most === own.most ? own.most : undefined })
