import type { RouteCall, RouteResult, routes } from '@/app/_schemas'
import { FEED_DELIVERY_GAS, firstGenerationMultiplier, measureFeedWrite } from '@/engine/server'
import { findChain } from './chain-reads'

/** Checks that a feed’s first write fits its gas limit on a chain. @throws {Fault} `chain_unknown`, `chain_unreachable`. */
export async function checkDeliveryGas({
  params: { chain: id },
}: RouteCall<typeof routes.checkDeliveryGas>): Promise<RouteResult<typeof routes.checkDeliveryGas>> {
  const chain = findChain(id)
  const gasLimit = FEED_DELIVERY_GAS * firstGenerationMultiplier(chain.settings, true)
  return { gasLimit, shortfall: await measureFeedWrite(chain, gasLimit) }
}
