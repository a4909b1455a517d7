import type { Hex } from 'viem'
import { canonicalJson, Fault } from '../../../bricks/kit'
import type { DeploymentRecallTask, RecalledDeployment, RecalledProposal, StateProof } from '../../interfaces'
import { operatorsOf } from '../../protocol/deploy/terms'
import type { DeploymentAccount } from '../../protocol/polkadot/request'
import type { RuntimeDeps } from '../deps'
import { checkCarry } from '../fence/check-carry'
import { ciphertextsOfTask, deploymentOfTask, type LoadedVersion, loadVersion } from '../runs/load'
import { policyOfVersion } from '../runs/policy'
import { locateState, writerOf } from '../runs/state'
import { stateProof } from '../signer-sets/state-proof'
import { carryState, findPendingCarry } from './carry-state'
import { catchUpState } from './catch-up'
import { stateLossOfTask } from './state-loss'
import { compareStates, isSameState, termsNonceOfState } from './verify-recalled'
import { watermarkOfTask } from './watermark'

const RECENT_RUNS = 20

/**
 * Brings a node’s copy of a deployment up to date, and resolves once the node has returned all that a recovery needs. Each later run keeps
 * that true, because a quorum of nodes records it.
 * @throws {Fault} the node’s refusal, `worker_silent`, `copy_incomplete`.
 */
export async function sendCopy(deps: RuntimeDeps, id: Hex, node: { address: Hex }): Promise<void> {
  const { store, nodes } = deps
  // The act is read first, so that the version is never older than it.
  const newestAct = await store.newestAct(id)
  const record = await store.deployment(id)
  if (!record || !newestAct) throw new Error(`Deployment ${id} has no signed action.`)
  const loaded = await loadVersion(deps, id, record.version)
  const { signedAct, bundleText } = loaded.version
  const task = { deployment: await deploymentOfTask(deps, loaded), signedAct, newestAct, worker: { address: node.address } }
  // A node that has never had a closed deployment need not store its bundle.
  if (record.status === 'closed') return void (await nodes.recall(task))

  async function send(change: Partial<DeploymentRecallTask> = {}): Promise<RecalledDeployment> {
    const copy = (await nodes.recall({ ...task, bundleText, ...change })).deployments.find((one) => one.deployment.id === id)
    if (copy && copy.signedAct.act.nonce >= signedAct.act.nonce && copy.newestAct.act.nonce >= task.newestAct.act.nonce) return copy
    throw new Fault('copy_incomplete', 'The node did not return the deployment that it was sent.', {
      remedy: 'Ask its operator to check “phat node status”.',
    })
  }

  // These are read before the node is asked, so that a run in between cannot make it look behind.
  const mustCarry = (await loadPendingCarry(deps, loaded)) !== null
  const [state, accounts] = await Promise.all([loadStartingState(deps, loaded), loadAccounts(deps, loaded)])
  let copy = await send({
    ...(await ciphertextsOfTask(deps, loaded)),
    ...(await watermarkOfTask(deps, loaded)),
    ...(await stateLossOfTask(deps, task.deployment)),
  })
  // An upgrade does not say whether the deployment is paused, and the node may have missed the act that does.
  const statusAct = newestAct.act.action === 'upgrade' ? await store.newestStatusAct(id) : null
  if (statusAct && (copy.statusAct?.act.nonce ?? -1) < statusAct.act.nonce) copy = await send({ newestAct: statusAct })

  if (mustCarry) {
    await carryEarly(deps, loaded)
    return sendCopy(deps, id, node)
  }

  const lacksState = () => state !== null && !hasState(copy, state, loaded)
  const lacksAccounts = () =>
    Object.entries(accounts).some(([chain, one]) => canonicalJson(copy.accounts[chain] ?? null) !== canonicalJson(one))
  if ((lacksState() || lacksAccounts()) && !(await hasEarlierRunInProgress(deps, loaded)))
    copy = await send({ accounts, ...(state && lacksState() && { state }) })
  if (lacksState() || lacksAccounts())
    throw new Fault('copy_incomplete', `The node lacks the deployment’s ${lacksState() ? 'newest state' : 'Substrate account'}.`, {
      remedy: 'It gets that with the next run.',
    })
}

async function loadPendingCarry(deps: RuntimeDeps, loaded: LoadedVersion) {
  if (policyOfVersion(deps.catalogue, loaded).state === 'none') return null
  const newest = await deps.store.state(loaded.deployment.id)
  return findPendingCarry(deps, loaded, newest, await writerOf(deps, loaded.deployment.id, newest))
}

/**
 * Has the operators take over the state before their first run, which may be a month away. Only that run finds out what became of an
 * undelivered call, and so which state counts.
 */
async function carryEarly(deps: RuntimeDeps, loaded: LoadedVersion): Promise<void> {
  const { store } = deps
  const { id } = loaded.deployment
  if ((await hasEarlierRunInProgress(deps, loaded)) || (await store.lastUndeliveredRun(id, (await store.state(id)).run)))
    throw new Fault('copy_incomplete', 'The node lacks the state of the simulated workers, whose last run may still change it.', {
      remedy: 'It gets that with the next run at the latest.',
    })
  // After a restore, the nodes may have a newer state.
  await catchUpState(deps, loaded)
  const pending = await loadPendingCarry(deps, loaded)
  if (!pending) return
  await checkCarry(deps, loaded)
  await carryState(deps, loaded, pending)
}

/** Returns the stored state from which the next run would start, or null if that is empty. */
async function loadStartingState(deps: RuntimeDeps, loaded: LoadedVersion): Promise<StateProof | null> {
  const { id } = loaded.deployment
  if (policyOfVersion(deps.catalogue, loaded).state === 'none') return null
  const newest = await deps.store.state(id)
  const location = locateState(loaded, newest, await writerOf(deps, id, newest))
  return location.stateVersion === 0 ? null : stateProof(deps, id, location)
}

async function loadAccounts({ store }: RuntimeDeps, { deployment, terms }: LoadedVersion): Promise<Record<string, DeploymentAccount>> {
  const accounts: Record<string, DeploymentAccount> = {}
  for (const chain of Object.keys(terms.chains ?? {})) {
    const { status, pure, collection } = (await store.substrateAccount({ chain, deploymentId: deployment.id })) ?? {}
    if (status === 'open' && pure && typeof collection === 'number') accounts[chain] = { ...pure, collection }
  }
  return accounts
}

/** Whether a copy has `state` or a newer one, or the run from which a recovery computes it. A `stateFrom` needs that very state. */
function hasState({ state: kept, proposals }: RecalledDeployment, state: StateProof, { terms, version }: LoadedVersion): boolean {
  const states = [...(kept ? [kept] : []), ...proposals.map((proposal) => proposal.state)]
  const { nonce } = version.signedAct.act
  if (terms.stateFrom !== undefined && termsNonceOfState(state) < nonce)
    return states.some((one) => isSameState(one, state) || termsNonceOfState(one) >= nonce)
  return (
    states.some((one) => compareStates(one, state) >= 0) || proposals.some((one) => one.run.id === state.run && canComplete(terms, one))
  )
}

/** A recovery turns a proposal into a state with the operators and chains of the proposal’s own terms, so the current terms must have them. */
function canComplete(terms: LoadedVersion['terms'], { signedAct: { act } }: RecalledProposal): boolean {
  if (!('terms' in act)) return false
  const addressesOf = (of: LoadedVersion['terms']) => canonicalJson((operatorsOf(of) ?? []).map(({ address }) => address))
  return addressesOf(act.terms) === addressesOf(terms) && Object.keys(act.terms.chains ?? {}).every((chain) => terms.chains?.[chain])
}

/** A node that takes a state under new terms refuses runs of earlier ones, so those must finish first. */
async function hasEarlierRunInProgress({ store }: RuntimeDeps, { deployment, version }: LoadedVersion): Promise<boolean> {
  const runs = await store.runs({ deployment: deployment.id, limit: RECENT_RUNS })
  return runs.some((run) => run.version < version.n && run.endedMs === null)
}
