import type { CallBlock, Chain, ChainCall } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import { gasLimitFor, MAX_TRANSACTION_GAS, minChargedShareOf } from '../../protocol/settle/gas'
import type { RuntimeDeps } from '../deps'
import type { PreparedRun } from '../runs/load'
import { confirmRevert, DeliveryReverts, isStoredForRedelivery, simulateAnchorCall } from './check-delivery'
import { describeGasAboveCap } from './delivery-failure'
import { bisectGas } from './simulate-delivery'

/**
 * Added to the gas estimate of a write to a v2 feed. A chain without empty blocks estimates at an old timestamp, where the feed rejects the
 * value as too new, which costs less than storing it.
 */
const FEED_WRITE_EXTRA_GAS = 100_000n
/** How often the gas limit is doubled if the extra gas is too little, as on a chain where storage costs several times as much. */
const MAX_DOUBLINGS = 5

type Verdict = 'written' | 'rejected' | 'starved' | 'unknown'

/**
 * Returns the gas limit for a write to a v2 feed, and checks with that very limit that the feed would accept it. Every write is checked,
 * because the feed’s controller may have assigned another writer. If the node cannot answer, the check passes. On a chain that
 * charges for unused gas, the limit is the least with which the write succeeds, times the chain’s small `estimateMultiplier`.
 * @throws {DeliveryReverts} if the write is known to fail.
 * @throws {Fault} `delivery_waiting` if it fails now, but may succeed after a transaction or block that is still to come.
 */
export async function checkFeedWrite(
  deps: RuntimeDeps,
  chain: Chain,
  loaded: PreparedRun,
  report: SlotReport,
  call: ChainCall,
  estimate: bigint,
): Promise<bigint> {
  const cap = BigInt(MAX_TRANSACTION_GAS)
  // An estimate beyond the cap shows that the chain has no such cap.
  const capped = (gas: bigint) => (estimate <= cap && gas > cap ? cap : gas)
  let gas = capped(gasLimitFor(estimate + FEED_WRITE_EXTRA_GAS, chain.settings.gas.estimateMultiplier))
  /** Lowers the limit, with which the write is known to succeed at block `at`. */
  async function lowerGas(at: CallBlock): Promise<void> {
    const succeeds = async (limit: number) => (await simulateSettlement(chain, { ...call, gas: BigInt(limit) }, at)) === 'written'
    const least = (await succeeds(Number(estimate))) ? estimate : BigInt(await bisectGas(Number(estimate), Number(gas), succeeds))
    const limit = gasLimitFor(least, chain.settings.gas.estimateMultiplier)
    if (limit < gas) gas = limit
  }
  async function simulateWithGasDoubling(at: CallBlock): Promise<Verdict> {
    for (let doublings = 0; ; doublings++, gas = capped(2n * gas)) {
      const verdict = await simulateSettlement(chain, { ...call, gas }, at)
      if (verdict === 'written' && minChargedShareOf(chain.settings.id) > 0) await lowerGas(at)
      if (verdict !== 'starved') return verdict
      if (gas === cap || doublings === MAX_DOUBLINGS) throw new DeliveryReverts(describeGasAboveCap(chain, report, true))
    }
  }
  if ((await simulateWithGasDoubling('latest')) !== 'rejected') return gas
  await confirmRevert(deps, chain, loaded, report, async () => {
    const pending = await simulateWithGasDoubling('pending')
    return (pending === 'unknown' ? await simulateWithGasDoubling('latest') : pending) === 'rejected'
  })
  return gas
}

async function simulateSettlement(chain: Chain, call: ChainCall, at: CallBlock): Promise<Verdict> {
  const result = await simulateAnchorCall(chain, call, at)
  if (!result) return 'unknown'
  if (result.ok) return isStoredForRedelivery(result.data) ? 'rejected' : 'written'
  // The anchor reverts without data if the forwarder runs out of gas, and some nodes drop the data of every revert.
  const { kind, reason } = result.revert
  return reason === 'UnderGassed()' || kind === 'out_of_gas' || kind === 'empty' ? 'starved' : 'unknown'
}
