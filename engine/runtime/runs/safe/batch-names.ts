import { isRetry, retriedCallOf } from '../../../protocol/attest/retry'
import type { BatchNames } from '../../../protocol/settle/safe-batch/batch'
import { accountOf } from '../../../workflow/compile/accounts'
import { accountItemsOf } from '../../../workflow/compile/pay-list/account-items'
import type { RuntimeDeps } from '../../deps'
import { isPrepared, type LoadedRun, withVersion } from '../load'
import { outcomeOf } from '../outcome'

/** Finds the names of the batch in a run’s slot. A payload has only hashes, so the ids come from the run that first signed it. */
export async function loadBatchNames(deps: Pick<RuntimeDeps, 'store' | 'catalogue'>, loaded: LoadedRun, slot: number): Promise<BatchNames> {
  if (isRetry(loaded.run)) {
    const call = retriedCallOf(loaded.run)
    const old = await deps.store.run(call.run)
    // A run has no agreement if a restore has lost the attempt that signed the batch.
    if (!old || (!isRetry(old) && !(await deps.store.agreement(old.id)))) return { ids: new Map() }
    return loadBatchNames(deps, await withVersion(deps, old), call.slot)
  }
  if (!isPrepared(loaded)) return { ids: new Map() }
  const { content } = loaded.bundle
  const { reports, traces, lists } = await outcomeOf(deps, loaded)
  const node = reports.find((report) => report.slot === slot)?.node ?? ''
  const items = lists?.get(node)?.rows ?? accountItemsOf(content, deps.catalogue, node, traces[node]?.inputs ?? {})
  return {
    account: accountOf(content, deps.catalogue, node),
    ids: new Map(items.flatMap(({ key, id }) => (id === undefined ? [] : [[key, id]]))),
  }
}
