import { backoffDelayMs, Fault } from '../../../bricks/kit'
import { createLruCache } from '../async/lru-cache'
import { markProgress } from '../async/stuck-loops'
import type { ChainTriggerDeps } from './deps'

/** A proof goes into every member’s task, whose size is limited. This is its max length in hex digits. */
const MAX_PROOF_LENGTH = 4_000_000
const BACKOFF_MS = { min: 5_000, max: 3_600_000 }

/**
 * Creates a function that stores a proof for each Substrate block with a waiting event, and deletes the others. A queue can then take longer
 * than the nodes keep state. A missing proof delays nothing, because members need it only once the state is pruned.
 */
export function createEventProofKeeper({ store, clock, substrateChains, log }: ChainTriggerDeps, chain: string) {
  const failures = createLruCache<{ count: number; retryMs: number }>(100_000)
  let lastError: string | undefined
  return async (signal?: AbortSignal): Promise<void> => {
    const client = substrateChains.get(chain)
    // The local chain has no state trie.
    if (!client || client.settings.local) return
    for (const block of await store.reconcileEventProofs(chain)) {
      const { count = 0, retryMs = Number.NEGATIVE_INFINITY } = failures.get(block) ?? {}
      if (signal?.aborted || clock.monotonicMs() < retryMs) continue
      markProgress(signal)
      const proof = await client.eventProof(block).catch(Fault.from)
      if (!(proof instanceof Fault) && proof.join('').length <= MAX_PROOF_LENGTH) {
        await store.saveEventProof(chain, block, proof)
        continue
      }
      failures.set(block, { count: count + 1, retryMs: clock.monotonicMs() + backoffDelayMs(count, BACKOFF_MS.min, BACKOFF_MS.max) })
      const error = proof instanceof Fault ? proof.message : 'It is too large.'
      if (error !== lastError) log(`Storing a proof of the events in block ${block}: ${error}`, { chain })
      lastError = error
    }
  }
}
