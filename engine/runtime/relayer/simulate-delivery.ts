import type { Address, Hex } from 'viem'
import type { CallBlock, Chain } from '../../interfaces'
import { MAX_TRANSACTION_GAS } from '../../protocol/settle/gas'
import { intrinsicGas } from '../../protocol/settle/payload/intrinsic-gas'
import type { Revert } from '../../protocol/settle/revert'
import { OUT_OF_GAS_REASON } from '../../protocol/settle/revert'

/** The call that a deployment’s forwarder makes to a receiver. */
export interface Delivery {
  forwarder: Address
  receiver: Address
  payload: Hex
  /** The gas that the receiver gets, with the chain’s `deliveryMultiplier` applied. */
  deliveryGas: number
}

/** The result of `simulateDelivery`. */
export type DeliverySimulation = { ok: true } | { ok: false; revert: Revert }

/** The search for the needed gas stops when its bounds are within this ratio. */
const GAS_PRECISION = 1.05

/**
 * Simulates a delivery with `eth_call`, from the forwarder and with the delivery’s gas. It takes one or two requests if the call succeeds.
 * A failed call is repeated with ample gas, because a proxy or a `try` block hides that it ran out; the needed gas is then measured.
 * @throws {Fault} `chain_unreachable` or `chain_refused` if the node cannot answer, which proves nothing about the call.
 * @example await simulateDelivery(chain, { forwarder, receiver, payload, deliveryGas: 200_000 }) // { ok: false, revert: { kind: 'error', … } }
 */
export async function simulateDelivery(
  chain: Pick<Chain, 'tryCall'>,
  { forwarder, receiver, payload, deliveryGas }: Delivery,
  at: CallBlock = 'latest',
): Promise<DeliverySimulation> {
  const baseGas = intrinsicGas(payload)
  const callWith = (gas: number) => chain.tryCall({ from: forwarder, to: receiver, data: payload, gas: BigInt(gas + baseGas) }, at)
  const result = await callWith(deliveryGas)
  if (result.ok) return { ok: true }
  if (result.revert.kind === 'no_code') return result
  // Gas beyond the cap would distort the measurement, except on a chain whose gas unit is smaller than Ethereum’s.
  const ampleGas = deliveryGas < MAX_TRANSACTION_GAS / 2 ? MAX_TRANSACTION_GAS - baseGas : 16 * deliveryGas
  const ample = await callWith(ampleGas).catch(() => result)
  if (!ample.ok) return result.revert.kind === 'out_of_gas' ? ample : result
  // The first call is repeated, because a new block may be why the second one succeeded.
  if ((await callWith(deliveryGas)).ok) return { ok: true }
  const gasNeeded = await bisectGas(deliveryGas, ampleGas, async (gas) => (await callWith(gas)).ok).catch(() => undefined)
  return { ok: false, revert: { kind: 'out_of_gas', reason: OUT_OF_GAS_REASON, data: result.revert.data, gasNeeded } }
}

/** Finds the least gas that suffices. `eth_estimateGas` is no substitute: on rollups it includes the L1 data cost. */
export async function bisectGas(tooLittle: number, enough: number, suffices: (gas: number) => Promise<boolean>): Promise<number> {
  if (enough <= Math.max(tooLittle * GAS_PRECISION, tooLittle + 1_000)) return enough
  const middle = Math.ceil(Math.sqrt(Math.max(tooLittle, 1) * enough))
  return (await suffices(middle)) ? bisectGas(tooLittle, middle, suffices) : bisectGas(middle, enough, suffices)
}
