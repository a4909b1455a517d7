import { familyOf } from '../../../bricks/kit/chains/chain-id'
import type { RunRecord } from '../../interfaces'
import type { RetryInput } from '../../protocol/attest/retry'
import { findBrick } from '../../workflow/compile/resolve'
import type { RuntimeDeps } from '../deps'
import { hasNewerCall, originOfCall } from './call-origin'
import { type LoadedVersion, loadVersion } from './load'
import { policyOfVersion } from './policy'

/** Why a call must not be signed again. A superseded call leaves no open item. */
interface RetryConflict {
  reason: string
  isSuperseded: boolean
  /** What to do instead, if trying again cannot help. */
  remedy?: string
}

const LATER_RUNS_DELETED: RetryConflict = {
  reason: 'Retention has deleted later runs, one of which may have signed a newer value.',
  remedy: 'Check which value the contract holds, have a new run write the current one if needed, and dismiss the item.',
  isSuperseded: false,
}

/** Returns why the runs since an expired call forbid signing it again, or undefined if they do not. `version` is the newest version. */
export async function findRetryConflict(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  version: number,
  { chain, report }: Pick<RetryInput, 'chain' | 'report'>,
): Promise<RetryConflict | undefined> {
  const { store, catalogue } = deps
  const old = await store.run(report.run)
  if (!old) return undefined
  const origin = await originOfCall(deps, old, report.slot)
  if (origin.isLatestValue && (await hasNewerCall(deps, old, report.slot, version)))
    return { reason: 'A later run has signed this call with a newer value.', isSuperseded: origin.version === version }
  if (origin.isLatestValue && (await store.hasDeletedRunAfter(old))) return LATER_RUNS_DELETED
  const { state } = policyOfVersion(catalogue, await loadVersion(deps, old.deploymentId, version))
  if (familyOf(chain) !== 'substrate' || state === 'none' || state === 'last_write') return undefined
  // A Substrate chain records only its last run. After a retry, members would take the undelivered run for delivered, and refuse every run.
  const { run: writer } = await store.state(old.deploymentId)
  const undelivered = await store.lastUndeliveredRun(old.deploymentId, writer)
  if (!undelivered || undelivered === writer) return undefined
  return { reason: 'The workflow must first complete a run, because its last call was not delivered.', isSuperseded: false }
}

/** Returns why an event must not run after the later events that have run, or undefined if it may. A feed ignores a late value by itself. */
export async function findEventConflict(
  { store, catalogue }: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  { bundle }: LoadedVersion,
  run: RunRecord,
): Promise<string | undefined> {
  const [ordered] = bundle.content.plan.steps.flatMap(({ brick, version, inputs }) => {
    const found = findBrick(catalogue, brick, version)
    return found?.stateful && !found.state?.acceptsLateRuns?.(Object.keys(inputs)) ? found.title : []
  })
  if (ordered === undefined || !(await store.hasLaterEvent(run))) return undefined
  return `A later event has already run, and this one would overwrite the newer state of the brick “${ordered}”.`
}
