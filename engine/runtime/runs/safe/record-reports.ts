import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { SafePayload } from '../../../../bricks/kit/safe/payload'
import type { NewOpenItem } from '../../../interfaces'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import type { DoneId } from '../../../protocol/payments/apply-done'
import type { PaymentRequest } from '../../../protocol/payments/payment'
import { requestOf } from '../../../protocol/payments/requests'
import { type BatchNames, batchOf, isKeyed, isMarkedDone } from '../../../protocol/settle/safe-batch/batch'
import { paymentIdOf } from '../../../workflow/compile/payment-id'
import { mapConcurrent } from '../../async/map-concurrent'
import { chainOf, type RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import type { SlotResult } from '../results/slot-results'
import { loadBatchNames } from './batch-names'
import { isStepPolled, paymentJobOf } from './list-job'
import { type FinalRecord, readKeys, readKeysPaidIn } from './read-module'
import { recordDone } from './record-done'
import { recordFailure } from './record-failure'

/** A report to the Safe module at the end of its run. */
interface EndedReport {
  slot: SlotResult
  batch: SafePayload
}

/**
 * Records what has become of the payments in a run’s reports, before the run’s end is stored. Returns `openItems` without the items of the
 * reports whose payments are all paid, or taken over by a later run.
 */
export async function recordReports(
  deps: RuntimeDeps,
  { loaded, outcome, slots }: { loaded: PreparedRun; outcome: TailResult; slots: readonly SlotResult[] },
  openItems: readonly NewOpenItem[],
): Promise<NewOpenItem[]> {
  const { run, bundle } = loaded
  const ended = slots.flatMap((slot) => {
    const batch = batchOf(slot.report)
    return batch ? [{ slot, batch }] : []
  })
  const needless = new Set<number>()
  for (const node of new Set(ended.map(({ slot }) => slot.report.node))) {
    const reports = ended.filter(({ slot }) => slot.report.node === node)
    const [first] = reports
    if (!first) continue
    const job = paymentJobOf(run, { ...first.batch, chain: first.slot.report.chain })
    const names = await loadBatchNames(deps, loaded, first.slot.report.slot)
    const records = await readRecords(deps, first, reports)
    const transactions = await findPayingTransactions(deps, reports)
    const done = reports.flatMap((report) => doneIdsOf(loaded, requestsOf(report, names), records, transactions))
    if (done.length > 0) await recordDone(deps, job, done)
    const list = outcome.lists?.get(node)

    const isPolled = isStepPolled(deps, loaded, node, list)
    const hasStateIds = paymentIdOf(bundle.content, deps.catalogue, node)?.main?.origin === 'state'
    for (const report of reports) {
      const item = openItems.find(({ slot }) => slot === report.slot.report.slot)
      if (!item) continue
      const { review } = report.slot
      const hasReusedIds = hasStateIds && review?.mismatch !== undefined
      const requests = requestsOf(report, names).filter(({ key }, index) => {
        const record = records.get(key)
        const isWaived = record?.isFinal && isMarkedDone(record) && !hasReusedIds
        return (review?.open.includes(index) ?? true) && !isWaived
      })
      const hasPayments = await recordFailure(deps, job, { run, item, isPolled, requests, hasReusedIds })
      if (!hasPayments && isKeyed(report.batch)) needless.add(item.slot)
    }
  }
  return openItems.filter(({ slot }) => !needless.has(slot))
}

const requestsOf = ({ batch }: EndedReport, { ids, account }: BatchNames): PaymentRequest[] =>
  batch.items.map((item) => requestOf({ ...item, id: ids.get(item.key) }, account?.allowances ?? []))

/** A chain that cannot be read must not keep a run from ending. The sync records those payments later. */
async function readRecords(deps: RuntimeDeps, first: EndedReport, reports: readonly EndedReport[]): Promise<Map<string, FinalRecord>> {
  const keys = reports.flatMap(({ batch }) => (isKeyed(batch) ? batch.items.map(({ key }) => key) : []))
  if (keys.length === 0) return new Map()
  try {
    const chain = chainOf(deps, first.slot.report.chain)
    return await readKeys(chain, first.batch, keys, await chain.head())
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    return new Map()
  }
}

/**
 * Returns the final transaction of each key that the relayer has paid. Only a receipt shows that, because a transaction also counts as
 * delivered if somebody else has delivered its report first. The sync finds the transactions that are missing here.
 */
async function findPayingTransactions(deps: RuntimeDeps, reports: readonly EndedReport[]): Promise<Map<Hex, Hex>> {
  const transactions = new Map<Hex, Hex>()
  await mapConcurrent(reports, async ({ slot: { report, settlement }, batch }) => {
    if (!isKeyed(batch) || settlement?.status !== 'final' || !settlement.txHash) return
    try {
      for (const key of await readKeysPaidIn(chainOf(deps, report.chain), batch, settlement.txHash))
        transactions.set(key, settlement.txHash)
    } catch (error) {
      if (!(error instanceof Fault)) throw error
    }
  })
  return transactions
}

function doneIdsOf(
  { run }: PreparedRun,
  requests: readonly PaymentRequest[],
  records: ReadonlyMap<string, FinalRecord>,
  transactions: ReadonlyMap<Hex, Hex>,
): DoneId[] {
  return requests.flatMap(({ key, id, transfers, callsHash }): DoneId[] => {
    const record = records.get(key)
    if (!record) return []
    const isAsListed = record.callsHash === callsHash
    const txHash = isAsListed ? transactions.get(key) : undefined
    if (!record.isFinal && !txHash) return []
    return [{ key, record, id: id ?? undefined, ...(isAsListed && transfers && { transfers }), ...(txHash && { txHash, run }) }]
  })
}
