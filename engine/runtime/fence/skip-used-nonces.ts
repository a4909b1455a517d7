import type { Hex } from 'viem'
import { runIdOf } from '../../protocol/observe/witness'
import { actKey } from '../../protocol/schedule/due'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'

/** A run id is a hash, so its nonce can only be found by trying. One that is further ahead is held when it is used again. */
const MAX_LOST_ACTS = 1_000

/**
 * Moves an owner’s next nonce past those of lost manual runs. A restore takes the nonce back, so “Run now” would otherwise get the id of such a
 * run again, and the anchor would ignore its report.
 */
export async function skipUsedNonces({ store }: RuntimeDeps, { deployment }: LoadedVersion, lostRuns: readonly Hex[]): Promise<void> {
  if (lostRuns.length === 0) return
  const { nextNonce } = await store.owner(deployment.owner)
  const nonces = Array.from({ length: MAX_LOST_ACTS }, (_, at) => nextNonce + at)
  const used = nonces.findLast((nonce) => lostRuns.includes(runIdOf(deployment.id, actKey(nonce))))
  if (used !== undefined) await store.raiseNonce(deployment.owner, used + 1)
}
