// Release 0.6.0 and earlier kept only the hash of the state that a run’s members signed. If today’s bricks compute another state, no member
// accepts it, so the workflow cannot remember the run’s writes. The owner must then decide how it goes on.

import { Fault } from '../../../bricks/kit'
import type { Outcome } from '../../protocol/attest/attestation'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { isHeld } from '../../workflow/bundle/migrate-bundle'
import type { RuntimeDeps } from '../deps'
import type { PreparedRun } from './load'
import { hasWrite, policyOfRun } from './policy'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue'>

/** The code of a run whose signed state cannot be stored, and the cause of its open item. */
export const STATE_UNSAVED = 'state_unsaved'

const TRIGGER_SLOT = -1

const UNSAVED = {
  code: STATE_UNSAVED,
  reason:
    'This run has made its calls or writes, but the workflow does not remember them: the run was signed before an upgrade, and today’s bricks compute another state for it. A later run could repeat them.',
  remedy:
    'Remove from the source what this run has processed, such as its id or row, or make sure that a repeat does no harm. Then dismiss this item, which later runs wait for. If workers then say that the state ignores this run, run “phat deployments upgrade-bricks ID --state-from stored”. On the first generation of contracts, create a new deployment instead.',
}

/** Gives a recovered outcome the code `state_unsaved` if its state is neither stored nor known, and a later run could repeat its work. */
export async function markUnsavedState(deps: Deps, loaded: PreparedRun, outcome: TailResult, computed: Outcome): Promise<TailResult> {
  const { reports, outcomeDigest, stateVersion } = outcome
  if (outcomeDigest === computed.outcomeDigest || reports.length === 0) return outcome
  const policy = policyOfRun(deps.catalogue, loaded)
  const hasCall = reports.some((report) => hasWrite(policy, report, 'isAtMostOnce'))
  // A feed that is only written once more must not stop.
  const isHarmless = policy.state === 'none' || (policy.state === 'last_write' && !hasCall && !isHeld(loaded.bundle))
  if (isHarmless) return outcome
  const newest = await deps.store.state(loaded.deployment.id)
  const isStored = newest.version >= stateVersion + (loaded.run.prepared.stateOffset ?? 0)
  return isStored ? outcome : { ...outcome, ...UNSAVED }
}

/** Keeps later runs from starting until such a run has ended, and the owner has dismissed its item. @throws {Fault} `state_unsaved`. */
export async function checkUnsavedState({ store }: Deps, { run }: PreparedRun, outcome: Outcome): Promise<void> {
  if (outcome.code !== STATE_UNSAVED) return
  const item = await store.itemState(run.id, TRIGGER_SLOT)
  const isUndecided = item?.cause === STATE_UNSAVED ? item.closedAs === null : run.status === 'settling'
  if (!isUndecided) return
  throw new Fault('state_unsaved', `The workflow does not remember run ${run.id}, so this run could repeat its calls or writes.`, {
    remedy: 'Follow the open item that the earlier run has once it has ended, and then dismiss it.',
    retry: true,
  })
}
