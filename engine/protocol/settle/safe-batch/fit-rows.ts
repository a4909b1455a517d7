import { formatUnits, type Hex, hexToBigInt, slice, zeroAddress } from 'viem'
import { truncate } from '../../../../bricks/kit'
import type { AccountRow, RowRefusal, SafeCall } from '../../../../bricks/kit/definition/account'
import { MAX_LIST_REPORTS } from '../../agree/due-rows'
import { formatPeriod } from '../safe-grant/facts'
import { SHORT_OF_FUNDS } from './short-of-funds'

const TRANSFER = '0xa9059cbb'
const APPROVE = '0x095ea7b3'

/** What a job may still spend of one asset, by its allowance or by the Safe’s balance. */
export type Budget = {
  asset: Hex
  decimals: number
  left: bigint
} /** `refill` has the amount for a whole period, and is absent if the allowance never refills. */ & (
  | { kind: 'allowance'; refill?: { to: bigint; periodS: number } }
  | { kind: 'balance' }
)

/** A row that is not paid, and why. `isUnread` means that the chain could not be read, so nothing new is known of the row. */
export type HeldRow = AccountRow & { refusal: RowRefusal; isUnread?: true }

/** Returns the position in a batch of the row that makes it fail, with the reason. Undefined if no single row does. */
export type Simulate = (batch: readonly AccountRow[]) => Promise<{ at: number; refusal: RowRefusal } | undefined>

/** Counts as the module does: an approval uses the allowance, but not the balance. */
export function costOf({ kind, asset }: Pick<Budget, 'kind' | 'asset'>, calls: readonly SafeCall[]): bigint {
  return calls.reduce((sum, { to, value, data }) => {
    if (asset === zeroAddress) return sum + value
    const isCounted = to === asset && (data.startsWith(TRANSFER) || (kind === 'allowance' && data.startsWith(APPROVE)))
    return isCounted ? sum + hexToBigInt(slice(data, 36, 68)) : sum
  }, 0n)
}

/** Returns the budgets after these calls. */
export const spend = (budgets: readonly Budget[], calls: readonly SafeCall[]): Budget[] =>
  budgets.map((budget) => {
    const left = budget.left - costOf(budget, calls)
    return { ...budget, left: left > 0n ? left : 0n }
  })

/** Holds a row, and names it in the message. */
export const holdRow = (row: AccountRow, { message, ...refusal }: RowRefusal): HeldRow => ({
  ...row,
  refusal: { ...refusal, message: `Item “${truncate(row.id ?? '', 70)}”: ${message}` },
})

const RUN_IS_FULL: RowRefusal = {
  code: 'too_many_calls',
  message: `The run has ${MAX_LIST_REPORTS} transactions, which is the limit.`,
  remedy: 'To pay more in one run, raise “Items per transaction”.',
}

interface Limits {
  rowsPerReport: number
  budgets: readonly Budget[]
  simulate: Simulate
  /** The keys that are used already, and so cost nothing. */
  free: ReadonlySet<Hex>
}

/**
 * Chooses the rows that fit the budgets and would succeed, first fit in the list’s order. Each report is simulated as a whole, because rows
 * that pass alone can fail together. A row that fails leaves its place and its budget to later ones.
 */
export async function fitRows(rows: readonly AccountRow[], limits: Limits): Promise<{ due: AccountRow[]; held: HeldRow[] }> {
  const due: AccountRow[] = []
  const held: HeldRow[] = []
  let { budgets } = limits
  let waiting = rows
  while (waiting.length > 0 && due.length < MAX_LIST_REPORTS * limits.rowsPerReport) {
    const { batch, short, after } = fillReport(waiting, { ...limits, budgets })
    const failure = batch.length > 0 ? await limits.simulate(batch) : undefined
    const failed = failure && batch[failure.at]
    if (failed) {
      held.push(holdRow(failed, failure.refusal))
      waiting = waiting.filter((row) => row !== failed)
      continue
    }
    due.push(...batch)
    held.push(...short)
    budgets = after
    waiting = waiting.slice(batch.length + short.length)
  }
  return { due, held: [...held, ...waiting.map((row) => holdRow(row, RUN_IS_FULL))] }
}

function fillReport(rows: readonly AccountRow[], { rowsPerReport, budgets, free }: Limits) {
  const batch: AccountRow[] = []
  const short: HeldRow[] = []
  let after = budgets
  for (const row of rows) {
    if (batch.length === rowsPerReport) break
    const calls = free.has(row.key) ? [] : row.calls
    const exceeded = after.find((budget) => costOf(budget, calls) > budget.left)
    if (exceeded) short.push(holdRow(row, explainExcess(exceeded, costOf(exceeded, calls))))
    else {
      batch.push(row)
      after = spend(after, calls)
    }
  }
  return { batch, short, after }
}

/** Explains a row that exceeds a budget. What the Safe lacks for all such rows is computed from the record of payments. */
function explainExcess(budget: Budget, cost: bigint): RowRefusal {
  const { kind, decimals, left } = budget
  const message = `It needs ${formatUnits(cost, decimals)}, and the ${kind === 'balance' ? 'Safe' : kind} has ${formatUnits(left, decimals)} left.`
  if (kind === 'balance') return { code: SHORT_OF_FUNDS, message, remedy: 'Fund the Safe.' }
  const { refill } = budget
  const first =
    refill && cost <= refill.to
      ? `Wait until the allowance refills, which it does ${formatPeriod(refill.periodS)}`
      : 'No refill covers it. Check the amount'
  const remedy = `${first}, or raise the allowance in the brick, deploy again and have the Safe grant it. Adding funds to the Safe does not raise the allowance.`
  return { code: 'safe_over_allowance', message, remedy }
}
