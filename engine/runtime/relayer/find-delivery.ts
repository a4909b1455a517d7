import { readDeliveryEvent } from '../../protocol/settle/delivery-event'
import { chainOf, type RuntimeDeps } from '../deps'
import { deliveryOf } from '../runs/delivered'
import { findDeliveryHash, isDeliveredBy } from '../runs/evm-delivery'
import type { PreparedRun } from '../runs/load'
import { confirmDelivery, type FoundDelivery, needsComparison } from '../runs/results/confirm-delivery'
import type { SlotResult } from '../runs/results/slot-results'

/** Implements `Destination.findDelivery` for EVM chains. */
export async function findDelivery(deps: RuntimeDeps, loaded: PreparedRun, result: SlotResult): Promise<FoundDelivery | null> {
  const { report } = result
  const { run } = loaded
  const chain = chainOf(deps, report.chain)
  const delivery = deliveryOf(report, run.prepared)
  const final = await chain.final()
  const runRef = { deployment: run.deploymentId, run: run.id }
  const isDelivered = await isDeliveredBy(chain, runRef, delivery, final)
  if (!isDelivered && !delivery.isFeed) return null
  const own = isDelivered && (await findOwnTransaction(deps, result))
  if (own) return { hash: own }
  if (needsComparison(loaded, report)) return confirmDelivery(deps, loaded, report)
  // A feed’s state shows only its latest write, so an earlier write can only be found by its event.
  const hash = await findDeliveryHash(chain, runRef, delivery, final)
  return hash || isDelivered ? { hash: hash ?? '' } : null
}

/** Returns the relayer’s transaction if it made the call, or else an empty text. It may only have confirmed someone else’s delivery. */
async function findOwnTransaction(deps: RuntimeDeps, { report, settlement }: SlotResult): Promise<string> {
  if (!settlement?.delivered || !settlement.txHash) return ''
  const receipt = await chainOf(deps, report.chain).receipt(settlement.txHash)
  const events = (receipt?.logs ?? []).flatMap((log) => (log.address.toLowerCase() === report.anchor ? (readDeliveryEvent(log) ?? []) : []))
  return events.some(({ run, slot, delivered }) => delivered && run === report.report.run && slot === report.slot) ? settlement.txHash : ''
}
