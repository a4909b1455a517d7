import type { Chain, SettlementRecord } from '../../interfaces'
import { confirmationsOf } from '../../protocol/delivery/confirmations'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { loadVersion } from '../runs/load'

const byBundle = createLruCachePerDeps<Promise<number | null>>(20_000)

/** Loads the confirmations that a settlement’s owner has signed for. Null if there are none, or if the chain is final as soon. */
export async function loadConfirmations(deps: RuntimeDeps, chain: Chain, settlement: SettlementRecord): Promise<number | null> {
  const { tag, confirmations } = chain.settings.finality
  if (tag === 'latest' && confirmations <= 1) return null
  return byBundle(deps).once(settlement.report.bundle, async () => {
    const run = await deps.store.run(settlement.run)
    return run && confirmationsOf((await loadVersion(deps, run.deploymentId, run.version)).bundle.content.plan.steps, deps.catalogue)
  })
}
