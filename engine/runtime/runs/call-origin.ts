import type { RunRecord } from '../../interfaces'
import { writeOfSlot } from '../../protocol/agree/due-rows'
import { isRetry, retriedCallOf } from '../../protocol/attest/retry'
import { jobKeyOf } from '../../protocol/settle/safe-batch/item-keys'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { RuntimeDeps } from '../deps'
import { type LoadedVersion, loadVersion } from './load'
import { policyOfVersion } from './policy'

/** A write is identified by its brick and its target. Its slot is only a position, which an upgrade can change. */
interface WriteName {
  node: string
  target: string
}

/** Returns a version’s writes with their targets. */
export const namedWritesOf = (catalogue: RuntimeDeps['catalogue'], version: Pick<LoadedVersion, 'bundle' | 'terms'>) =>
  policyOfVersion(catalogue, version).writes.map((write) => {
    const contract = ownEntryOf(version.terms.targets, write.node)?.[write.slot % 256]?.contract
    const account = version.bundle.content.settlements.find(({ node }) => node === write.node)?.account
    return { ...write, target: account ? jobKeyOf(account) : `${write.chain}/${contract?.toLowerCase()}` }
  })

/** Returns those of a version’s writes that continue `old`. If its brick was renamed or replaced, any write to its target may do so. */
export function successorsOf<Write extends WriteName>(old: WriteName, writes: readonly Write[]): Write[] {
  const toTarget = writes.filter(({ target }) => target === old.target)
  const same = toTarget.filter(({ node }) => node === old.node)
  return same.length > 0 ? same : toTarget
}

/** The version that first signed a call, and whether the call carries only the latest value according to that version’s policy. */
interface CallOrigin {
  version: number
  isLatestValue: boolean
  write?: WriteName | undefined
}

/**
 * Follows a call back through its retries. A later call makes a latest value outdated, but supersedes it only if both are of the same
 * version, because another version’s calls may do other work.
 */
export async function originOfCall(deps: Pick<RuntimeDeps, 'store' | 'catalogue'>, run: RunRecord, slot: number): Promise<CallOrigin> {
  const { version } = run
  if (isRetry(run)) {
    const call = retriedCallOf(run)
    const old = await deps.store.run(call.run)
    return old ? originOfCall(deps, old, call.slot) : { version, isLatestValue: false }
  }
  const writes = namedWritesOf(deps.catalogue, await loadVersion(deps, run.deploymentId, version))
  const write = writeOfSlot(writes, slot)
  return { version, isLatestValue: write?.isLatestValue ?? false, write }
}

/** Whether a later run has signed the same write as this run’s slot, under any version up to `newestVersion`. */
export async function hasNewerCall(deps: Pick<RuntimeDeps, 'store' | 'catalogue'>, run: RunRecord, slot: number, newestVersion: number) {
  const { write } = await originOfCall(deps, run, slot)
  if (!write) return deps.store.hasNewerAttestation(run, slot)
  for (let version = newestVersion; version >= run.version; version--)
    for (const next of successorsOf(write, namedWritesOf(deps.catalogue, await loadVersion(deps, run.deploymentId, version))))
      if (await deps.store.hasNewerAttestation(run, next.slot, version)) return true
  return false
}
