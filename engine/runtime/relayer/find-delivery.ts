import { DELIVERY_SELECTORS, readDeliveryEvent } from '../../protocol/settle/delivery-event'
import { chainOf, type RuntimeDeps } from '../deps'
import { deliveryOf } from '../runs/delivered'
import type { PreparedRun } from '../runs/load'
import type { SlotResult } from '../runs/slot-results'
import { isDeliveredOnEvm } from '../runs/target-reader'
import { isRetryDelivered, lostRetryExpiryMs } from './written-before-restore'

/** The search for a delivery’s event covers twice the blocks that the chain’s block time predicts, and this many more. */
const EXTRA_BLOCKS = 200

/** Implements `Destination.findDelivery` for EVM chains. */
export async function findDelivery(deps: RuntimeDeps, loaded: PreparedRun, { report }: SlotResult): Promise<string | null> {
  const { run } = loaded
  const chain = chainOf(deps, report.chain)
  const delivery = deliveryOf(report, run.prepared)
  const final = await chain.final()
  const isDelivered = await isDeliveredOnEvm(chain, { deployment: run.deploymentId, run: run.id }, delivery, final)
  if (!isDelivered && !delivery.isFeed) {
    const mayHaveLostRetry = (await lostRetryExpiryMs(deps, loaded, report)) !== null
    return mayHaveLostRetry && (await isRetryDelivered(chain, loaded, report, final)) ? '' : null
  }
  // A feed’s state shows only its latest write, so an earlier write can only be found by its event.
  const ageMs = Math.max(final.timeMs - delivery.observedAtMs, 0)
  const from = BigInt(Math.max(Number(final.number) - Math.ceil((2 * ageMs) / chain.settings.blockTimeMs) - EXTRA_BLOCKS, 0))
  const topics = [DELIVERY_SELECTORS, run.deploymentId, run.id]
  // Many nodes limit the range of a search.
  const logs = await chain.logs({ address: report.anchor, topics, from, to: final.number }).catch(() => [])
  const logged = logs.find((log) => {
    const event = readDeliveryEvent(log)
    return event?.delivered && event.slot === report.slot
  })
  return logged?.hash ?? (isDelivered ? '' : null)
}
