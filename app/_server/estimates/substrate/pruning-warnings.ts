import type { DeploymentWarning } from '@/app/_schemas'
import { formatSpan } from '@/app/_ui/format'
import { Fault } from '@/bricks/kit'
import type { SubstrateChain } from '@/engine/server'

/** How many finalized blocks’ state a node keeps by default. */
const KEPT_BLOCKS = 256

/** Warns if no node has the state of the oldest block in a trigger’s backfill window. An outage is reported by the trigger’s survey. */
export async function pruningWarnings(
  chain: Pick<SubstrateChain, 'settings' | 'final' | 'block'>,
  backfillMs: number,
): Promise<DeploymentWarning[]> {
  const { name, local } = chain.settings
  if (local) return []
  try {
    const final = await chain.final()
    await chain.block(Math.max(1, final.number - Math.ceil(backfillMs / chain.settings.blockTimeMs)))
    return []
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    if (error.code !== 'block_pruned') return []
    return [
      {
        code: 'nodes_pruned',
        message: `No responding node of ${name} keeps the trigger’s backfill window of ${formatSpan(backfillMs)}. By default a node keeps ${KEPT_BLOCKS} blocks, which last about ${Number(((KEPT_BLOCKS * chain.settings.blockTimeMs) / 60_000).toFixed(1))}\u00a0min on this chain. After a longer outage, events are lost.`,
        remedy: 'Add the URL of an archive node on the Chains page.',
      },
    ]
  }
}
