import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { DeploymentRecord } from '../../interfaces'
import type { SignedAct } from '../../protocol/deploy/act'
import { actMessage } from '../../protocol/deploy/message'
import { stoppedByAdmin } from '../runs/admin-stop'
import { type ActDeps, admitAct, checkName, commitAct, notRunning, requireAuthorized } from './admit-act'
import { checkRunLimit, startManualRun } from './manual-run'
import { releaseValues } from './releases/release-values'
import { retryCall } from './retry-call'
import { nextDue } from './version-start'

/** The result of an owner’s act. `run` is set if the act started a run. */
export interface ActResult {
  deployment: Hex
  run?: Hex
}

/**
 * Executes an owner’s signed act: pauses, resumes or closes a deployment, starts a manual run, releases held values, or has a call signed again.
 * @throws {Fault} `act_foreign`, `act_expired`, `act_altered`, `act_replayed`, `not_running`, `run_under_way`, `run_needs_message`,
 * `too_many_runs`, `backlog_full`, `deployment_unknown`, `operator_stopped`, `approval_needed`, and those of `retryCall`.
 */
export async function act(deps: ActDeps, signed: SignedAct): Promise<ActResult> {
  // Check the rate limit first, because verifying the signature is more expensive.
  if (signed.act.action === 'run') checkRunLimit(deps, signed.act, deps.clock.nowMs())
  const { act: ownerAct } = await admitAct(deps, signed)
  if ('terms' in ownerAct)
    throw new Fault('act_unfit', 'This signed action sets terms.', { remedy: 'Send it as a deployment, with its bundle.' })
  if (ownerAct.action === 'transfer')
    throw new Fault('act_unfit', 'This signed action moves a deployment.', {
      remedy: 'Send it with the request that listed the deployment.',
    })
  if (ownerAct.action === 'run') return startManualRun(deps, signed, ownerAct)
  if (ownerAct.action === 'release') return releaseValues(deps, { ...signed, act: ownerAct })
  if (ownerAct.action === 'retry') return retryCall(deps, signed, ownerAct)
  const seen = await requireAuthorized(await deps.store.deployment(ownerAct.deployment), signed, ownerAct)
  const { id, name, stakePha, version } = seen
  checkName(ownerAct, name)
  const next = stateAfter(ownerAct.action, seen)
  const atMs = deps.clock.nowMs()
  const isApplied = await commitAct(deps, {
    signed,
    message: actMessage(ownerAct),
    atMs,
    balancePha: ownerAct.action === 'close' ? stakePha : 0,
    seen,
    deployment: { id, stakePha, ...next, nextMs: next.status === 'running' ? await nextDue(deps, id, version, atMs) : null },
  })
  return isApplied ? { deployment: id } : act(deps, signed)
}

type State = Pick<DeploymentRecord, 'status' | 'operatorStop'>

/**
 * Returns a deployment’s state after an owner’s act. An owner may pause or close a deployment that an admin paused, but not resume it.
 * An admin’s stop outlasts a close, because it also keeps the reports of earlier runs from being sent again.
 */
export function stateAfter(action: 'pause' | 'resume' | 'close', { status, operatorStop }: State): State {
  if (action === 'close') return { status: 'closed', operatorStop }
  if (action === 'pause') {
    if (operatorStop?.ownerPaused ?? status === 'paused') throw notRunning('The deployment is already paused.')
    return { status: 'paused', operatorStop: operatorStop && { ...operatorStop, ownerPaused: true } }
  }
  if (operatorStop) throw stoppedByAdmin(operatorStop)
  if (status !== 'paused') throw notRunning('The deployment is already running.')
  return { status: 'running', operatorStop: null }
}
