import type { RunRecord } from '../../interfaces'
import { isRetry, retryInputSchema } from '../../protocol/attest/retry'
import { findBrick } from '../../workflow/compile/resolve'
import type { RuntimeDeps } from '../deps'
import { loadVersion } from './load'
import { tracksWritesOnly } from './state'

/**
 * If the call in a run’s slot carries only the latest value, returns the version that made it. That is so behind a brick such as Deviation
 * which is the workflow’s only state. A retry has the version of the call that it repeats. A later call makes such a call outdated, but
 * supersedes it only if it is of the same version, because another version’s calls may do other work.
 */
export async function latestValueVersion(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  run: RunRecord,
  slot: number,
): Promise<number | null> {
  const { store, catalogue } = deps
  if (isRetry(run)) {
    const { report } = retryInputSchema.parse(run.input)
    const old = await store.run(report.run)
    return old && latestValueVersion(deps, old, report.slot)
  }
  const { bundle } = await loadVersion(deps, run.deploymentId, run.version)
  const gated = new Set<string>()
  for (const { id, brick, version, inputs } of bundle.content.plan.steps) {
    const { stateful, flow } = findBrick(catalogue, brick, version) ?? {}
    // A brick that only holds outliers passes every other value, so each call behind it still does work of its own.
    if ((stateful && !flow?.hold) || Object.values(inputs).some(({ node }) => gated.has(node))) gated.add(id)
  }
  const isGated = bundle.content.settlements.some((point) => point.slot === Math.floor(slot / 256) && gated.has(point.node))
  return isGated && tracksWritesOnly(catalogue, bundle) ? run.version : null
}
