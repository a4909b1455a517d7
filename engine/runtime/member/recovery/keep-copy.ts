import type { DeploymentRecallTask } from '../../../interfaces'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { isFoundedBy } from '../../../protocol/polkadot/accounts'
import { readBundle } from '../../../workflow/bundle/make-bundle'
import { checkNewestTerms } from '../check-acts'
import { checkState } from '../check-state'
import type { NodeDeps } from '../deps'
import { refuse } from '../refuse'
import { logStartingState } from '../state-log'
import { keepAccounts, keepState, keepStateLoss, keepVersion } from './keep'

/**
 * Keeps the bundle, accounts and state that an installation sends outside a run. Each passes the checks that it would pass in a run. The
 * caller has verified `terms`.
 * @throws {Fault} `task_refused`, `state_reserved`, and the refusals of the node’s policy.
 */
export async function keepCopy(task: DeploymentRecallTask, terms: DeploymentTerms, deps: NodeDeps): Promise<void> {
  const { deployment, signedAct, bundleText, accounts, state, stateLostMs } = task
  if (bundleText === undefined) return
  await deps.node.admit({ deployment, terms, bundle: readBundle(bundleText, terms.bundleId) })
  await keepVersion({ ...task, bundleText }, deps)
  if (stateLostMs !== undefined) await keepStateLoss(task, stateLostMs, deps)
  if (!accounts && !state) return
  // Superseded terms could name other chains, or let the state go back.
  await checkNewestTerms(deployment, deps.node.signer.address, signedAct, deps)
  if (!Object.values(accounts ?? {}).every((account) => isFoundedBy(account, deployment)))
    throw refuse('The deployment’s account was not created by its founders.')
  await keepAccounts({ deployment, accounts, targets: terms.targets }, deps)
  if (!state) return
  const verified = await checkState({ deployment, signedAct, state, prepared: { stateVersion: state.version } }, deps)
  await logStartingState({ deployment, signedAct, state }, terms, deps)
  await keepState(task, verified, deps)
}
