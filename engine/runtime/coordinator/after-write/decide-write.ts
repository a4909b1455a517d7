import { isHash } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { WriteResult } from '../../../protocol/attest/write-result'
import { readDeliveryEvent } from '../../../protocol/settle/delivery-event'
import { chainOf, type RuntimeDeps } from '../../deps'
import { destinationOf } from '../../destinations'
import { findFirstDelivery } from '../../relayer/lost-deliveries'
import { lostRetryExpiryMs, unrecordedSinceMs } from '../../relayer/written-before-restore'
import { deliveryOf } from '../../runs/delivered'
import type { PreparedRun } from '../../runs/load'
import { outcomeOf } from '../../runs/outcome'
import { failureOf, loadSlotResults, type SlotResult } from '../../runs/results/slot-results'
import { decideBatch } from '../../runs/safe/batch-result'
import { targetReaderOf } from '../../runs/target-reader'

type TargetResult = { transaction: string } | { reason: string }

/**
 * Decides the result of a run’s write from final blocks, or returns undefined while it can still change. The engine’s own records only say
 * when it is worth asking the chain: they may rest on chosen confirmations or on the local clock, and anyone can deliver a report.
 * @throws {Fault} `write_result_unknown`, or the error of a chain that cannot be read.
 */
export async function decideWrite(deps: RuntimeDeps, loaded: PreparedRun, node: string): Promise<WriteResult | undefined> {
  const reports = (await outcomeOf(deps, loaded)).reports.filter((report) => report.node === node)
  const slots = await loadSlotResults(deps, loaded.run.id, reports)
  if (slots.some(({ state }) => state === 'unsent' || state === 'pending')) return undefined
  return decideBatch(deps, slots, async () => combine(await Promise.all(slots.map((slot) => decideTarget(deps, loaded, slot)))))
}

function combine(targets: readonly (TargetResult | undefined)[]): WriteResult | undefined {
  const decided = targets.flatMap((target) => target ?? [])
  const [first] = decided
  if (!first || decided.length < targets.length) return undefined
  const reasons = decided.flatMap((target) => ('reason' in target ? target.reason : []))
  if ('transaction' in first && reasons.length === 0) return { kind: 'delivered', transaction: first.transaction, outputs: {} }
  const count = targets.length > 1 ? [`${targets.length - reasons.length} of ${targets.length} targets received the call.`] : []
  return { kind: 'failed', reason: [...new Set(reasons), ...count].join(' ') }
}

async function decideTarget(deps: RuntimeDeps, loaded: PreparedRun, slot: SlotResult): Promise<TargetResult | undefined> {
  const { run } = loaded
  const { report } = slot
  const reader = targetReaderOf(deps, report.chain)
  if (!reader) return undefined
  const signed = deliveryOf(report, run.prepared)
  const validUntilMs = Math.max(signed.validUntilMs, (await lostRetryExpiryMs(deps, loaded, report)) ?? 0)
  // This reads the expiry and the status from one final block, so a lagging RPC node cannot hide a delivery.
  const wasDelivered = await reader.wasDelivered({ deployment: run.deploymentId, run: run.id }, { ...signed, validUntilMs })
  const found = await destinationOf(report.chain).findDelivery(deps, loaded, slot)
  if (found !== null || wasDelivered) {
    const transaction = found || (await findOwnTransaction(deps, slot))
    if (!(await isDeliveryOfThisRun(deps, loaded, slot, transaction))) throw deliveredBeforeRestore(slot)
    return { transaction }
  }
  if (wasDelivered === undefined) return undefined
  // Another attempt at the run’s event has made the call, under its own id.
  if (slot.state === 'delivered' && slot.note !== undefined && deps.gaps?.length) throw deliveredBeforeRestore(slot)
  return { reason: failureOf(slot)?.message ?? `The call to ${report.receiver} did not reach its chain before it expired.` }
}

/** Returns the relayer’s transaction if it made the call, or else an empty text. It may only have confirmed someone else’s delivery. */
async function findOwnTransaction(deps: RuntimeDeps, { report, settlement }: SlotResult): Promise<string> {
  if (!settlement?.delivered || !settlement.txHash) return ''
  const receipt = await chainOf(deps, report.chain).receipt(settlement.txHash)
  const events = (receipt?.logs ?? []).flatMap((log) => (log.address.toLowerCase() === report.anchor ? (readDeliveryEvent(log) ?? []) : []))
  return events.some(({ run, slot, delivered }) => delivered && run === report.report.run && slot === report.slot) ? settlement.txHash : ''
}

/** The anchor’s status ignores the payload, and a run that is repeated after a restore may have other values than the one that was delivered. */
async function isDeliveryOfThisRun(deps: RuntimeDeps, loaded: PreparedRun, { report }: SlotResult, hash: string): Promise<boolean> {
  if (unrecordedSinceMs(loaded.run, deps.gaps) === null && (await findFirstDelivery(deps, loaded, report)) === null) return true
  const transaction = isHash(hash) ? await chainOf(deps, report.chain).transaction(hash) : null
  return transaction?.data.toLowerCase().includes(report.payload.slice(2).toLowerCase()) ?? false
}

const deliveredBeforeRestore = ({ report }: SlotResult): Fault =>
  new Fault(
    'write_result_unknown',
    `The call to ${report.receiver} was made before the restore, possibly with other values, so the steps after it did not run.`,
    { remedy: 'The original installation may have run them. Check the call in a block explorer, and ask the receivers of the messages.' },
  )
