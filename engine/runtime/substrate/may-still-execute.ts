import { Fault } from '../../../bricks/kit'
import type { SettlementRecord } from '../../interfaces'
import { describeNodesBehind, NODE_BEHIND_REMEDY } from '../../protocol/health/nodes-behind'
import type { ChainView } from './view'

/** How long after its expiry a run waits for the cancellation of its approvals. */
const CANCEL_WAIT_MS = 300_000

/**
 * Whether a delivery that has expired by the clock may still turn out to be executed, although the finalized block does not show it. A
 * member can complete its approvals until their cancellation is final. An older block proves nothing if its node is catching up, but a chain
 * that builds blocks on demand has no newer one.
 * @throws {Fault} `node_behind`.
 */
export async function mayStillExecute({ deps, final }: ChainView, { chain, run, validUntilMs }: SettlementRecord): Promise<boolean> {
  if (final.timeMs >= validUntilMs + CANCEL_WAIT_MS) return false
  const nodes = await deps.findBehind?.(chain, 'finalized')
  if (nodes?.length) throw new Fault('node_behind', describeNodesBehind(chain, nodes), { remedy: NODE_BEHIND_REMEDY, retry: true })
  return (await deps.store.activeProposals(chain)).some((proposal) => proposal.run === run)
}
