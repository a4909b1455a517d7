import { chainOf, type RuntimeDeps } from '../deps'
import { deliveryOf } from '../runs/delivered'
import { findDeliveryHash, isDeliveredBy, type RunRef } from '../runs/evm-delivery'
import type { PreparedRun } from '../runs/load'
import type { SlotResult } from '../runs/results/slot-results'
import { findLostRetry } from './lost-deliveries'
import { isRetryDelivered, lostRetryExpiryMs } from './written-before-restore'

/** Implements `Destination.findDelivery` for EVM chains. */
export async function findDelivery(deps: RuntimeDeps, loaded: PreparedRun, { report }: SlotResult): Promise<string | null> {
  const { run } = loaded
  const chain = chainOf(deps, report.chain)
  const delivery = deliveryOf(report, run.prepared)
  const final = await chain.final()
  const runRef = { deployment: run.deploymentId, run: run.id }
  const isDelivered = await isDeliveredBy(chain, runRef, delivery, final)
  if (!isDelivered && !delivery.isFeed) {
    const validUntilMs = await lostRetryExpiryMs(deps, loaded, report)
    if (validUntilMs === null) return null
    const isFinal = (retry: RunRef, slot = report.slot) => isDeliveredBy(chain, retry, { ...delivery, slot, validUntilMs }, final)
    if (await isRetryDelivered(runRef, report, isFinal)) return ''
    const retry = await findLostRetry(deps, loaded, report, report.report)
    return retry && retry !== 'unknown' && (await isFinal({ ...runRef, run: retry.run }, retry.slot)) ? '' : null
  }
  // A feed’s state shows only its latest write, so an earlier write can only be found by its event.
  return (await findDeliveryHash(chain, runRef, delivery, final)) ?? (isDelivered ? '' : null)
}
