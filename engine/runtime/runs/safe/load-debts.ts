import { type Hex, zeroHash } from 'viem'
import type { SettleAccount } from '../../../../bricks/kit'
import type { UnpaidOfSafe } from '../../../adapters/prisma/store'
import { type Debt, isPayableReport, needsFunds } from '../../../protocol/payments/funding'
import { FIRST_OWN_SLOT } from '../../../protocol/payments/payment'
import { transfersOf } from '../../../protocol/payments/transfers'
import { batchOf } from '../../../protocol/settle/safe-batch/batch'
import { jobKeyOf, repeatedKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { SHORT_OF_FUNDS } from '../../../protocol/settle/safe-batch/short-of-funds'
import type { RuntimeDeps } from '../../deps'
import { isPrepared, loadRun, loadVersion } from '../load'
import { outcomeOf } from '../outcome'
import { failureOf, loadSlotResults } from '../results/slot-results'
import { accountsOn } from './review-running'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'clock'>
type Row = UnpaidOfSafe['rows'][number]
type AccountsOf = (of: Pick<Row, 'deployment' | 'version'>) => Promise<SettleAccount[]>

/** One Safe on one chain. */
export interface SafeRef {
  chain: string
  safe: Hex
}

/** A debt, with what shows whether it has been paid. */
export interface TrackedDebt extends Debt {
  deployment?: Hex
  /** The job and the key under which the module records it, if it has an id. */
  recordedAs?: { job: Hex; key: Hex }
  /** The block of its delivery, if it has no id and has been delivered. */
  deliveredIn?: bigint | undefined
  /** Whether an unfinished run is paying it. */
  isPaying: boolean
  /** Its open item, if that waits for funds. `isPolled` means that the next run reads its list again. */
  item?: { runId: Hex; slot: number; isPolled: boolean }
}

/** The reports of more unfinished runs are not read, and count as an unknown amount. */
const MAX_RUNS = 100
const UNKNOWN_DEBT: TrackedDebt = { id: 'unknown', transfers: null, account: undefined, isPaying: false }

/** Loads the payments that a deployment and its owner’s others will make from a Safe once it holds enough. */
export async function loadDebts(deps: Deps, deployment: Hex, at: SafeRef): Promise<{ debts: TrackedDebt[]; lastDoneMs: number | null }> {
  const { rows, runs, bareReports, lastDoneMs } = await deps.store.unpaidOfSafe(deployment, at)
  const accountsOf: AccountsOf = async (of) => {
    const { bundle } = await loadVersion(deps, of.deployment, of.version)
    return (await accountsOn(deps, at.chain, bundle.id)).filter(({ safe }) => safe === at.safe)
  }
  const debts: TrackedDebt[] = []
  for (const row of rows.filter(needsFunds)) debts.push(debtOfRow(at, row, await accountsOf(row)))

  // A payment without an id has no row until its report has failed.
  const runsWithoutIds: UnpaidOfSafe['runs'] = []
  for (const run of runs) if ((await accountsOf(run)).some(({ ids }) => !ids)) runsWithoutIds.push(run)
  for (const run of runsWithoutIds.slice(0, MAX_RUNS))
    debts.push(...(await loadCallsWithoutIds(deps, at, run, await accountsOf(run), rows)))

  const hasUnknownDebt = runsWithoutIds.length > MAX_RUNS || bareReports.some((item) => mayNeedFunds(at, item))
  return { debts: hasUnknownDebt ? [...debts, UNKNOWN_DEBT] : debts, lastDoneMs }
}

/** A call that the workflow makes again while it is due is one debt, however many runs have tried it. */
const isRepeatedCall = (at: SafeRef, { job, itemKey }: Row): boolean => itemKey === repeatedKeyOf(jobKeyOf({ ...at, job }))
const repeatedIdOf = ({ deployment, job }: Pick<Row, 'deployment' | 'job'>): string => `${deployment}/${job}`

function idOfRow(at: SafeRef, row: Row): string {
  if (row.key !== zeroHash) return `${row.job}/${row.key}`
  return isRepeatedCall(at, row) ? repeatedIdOf(row) : `${row.itemRunId}/${row.itemSlot}`
}

function debtOfRow(at: SafeRef, row: Row, accounts: readonly SettleAccount[]): TrackedDebt {
  const { deployment, job, key, transfers, itemRunId: runId, itemSlot: slot } = row
  const waitsForFunds = row.cause === SHORT_OF_FUNDS && runId !== null && slot !== null
  return {
    id: idOfRow(at, row),
    deployment,
    transfers,
    account: accounts.find((account) => account.job === job),
    isPaying: row.isRunPaying,
    ...(key !== zeroHash && { recordedAs: { job, key } }),
    ...(waitsForFunds && { item: { runId, slot, isPolled: row.isPolled && slot >= FIRST_OWN_SLOT } }),
  }
}

async function loadCallsWithoutIds(
  deps: Deps,
  at: SafeRef,
  { id: run, deployment }: UnpaidOfSafe['runs'][number],
  accounts: readonly SettleAccount[],
  rows: readonly Row[],
): Promise<TrackedDebt[]> {
  const loaded = await loadRun(deps, run, ['settling'])
  // The run has ended in the meantime, so the rows that were read may be outdated.
  if (!loaded || !isPrepared(loaded)) return [UNKNOWN_DEBT]
  const slots = await loadSlotResults(deps, run, (await outcomeOf(deps, loaded)).reports)
  return slots.flatMap((slot): TrackedDebt[] => {
    const { report, settlement, state } = slot
    const batch = report.chain === at.chain ? batchOf(report) : undefined
    const failure = failureOf(slot)
    if (!batch || batch.safe !== at.safe || !isPayableReport(failure?.code ?? null)) return []
    const { job, items } = batch
    if (items.some(({ key }) => key !== zeroHash)) return []
    const account = accounts.find((one) => one.job === job)
    const repeatsItem = rows.some((row) => row.deployment === deployment && row.job === job && isRepeatedCall(at, row))
    const ownBlock = settlement?.delivered ? (settlement.blockNumber ?? undefined) : undefined
    const isPaying = !failure && state !== 'expired'
    return [
      {
        id: repeatsItem ? repeatedIdOf({ deployment, job }) : `${run}/${report.slot}`,
        deployment,
        account,
        transfers: items.flatMap(({ calls }) => transfersOf(calls, account?.allowances ?? [])),
        isPaying,
        // The module keeps no record of such a call, and its transaction is mined before the engine learns of that.
        mayBePaid: isPaying && ownBlock === undefined,
        // A report that somebody else has delivered has no block here.
        deliveredIn: ownBlock ?? (state === 'delivered' ? 0n : undefined),
      },
    ]
  })
}

/** Whether the item of a report that has no rows may stand for a payment from this Safe. Its amount is then unknown. */
function mayNeedFunds({ chain, safe }: SafeRef, { key, cause }: UnpaidOfSafe['bareReports'][number]): boolean {
  return isPayableReport(cause) && (key === null || key.includes(`/${chain}/${safe}/`))
}
