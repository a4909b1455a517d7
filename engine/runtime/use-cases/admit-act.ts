import { Fault, type Host } from '../../../bricks/kit'
import type { ActChange, DeploymentRecord } from '../../interfaces'
import type { OwnerAct, SignedAct } from '../../protocol/deploy/act'
import { authorize } from '../../protocol/deploy/approvers/authorize'
import { formerOwnerOf } from '../../protocol/deploy/approvers/key-changes'
import { type ActContext, verifyAct } from '../../protocol/deploy/verify-act'
import { DEFAULT_STAKE_PHA } from '../../protocol/schedule/stake'
import { missesEvents } from './checks/misses-events'
import type { DeploymentCache } from './deployment-cache'
import type { CaseDeps } from './deps'
import type { RunRateLimiter } from './limits/run-rate-limit'

/** The dependencies of the use cases that execute owners’ acts. */
export type ActDeps = CaseDeps & { known: DeploymentCache; runs: RunRateLimiter; chainReads: Host['chain'] }

/**
 * Verifies that an act is signed by its owner in a way that its nodes accept, is meant for this installation and has not expired.
 * `commitAct` detects a reused nonce.
 */
export async function admitAct(deps: CaseDeps, signed: SignedAct, life: Pick<ActContext, 'lifeMs'> = {}): Promise<SignedAct> {
  const { id } = await deps.instance()
  await verifyAct(signed, { instance: id, nowMs: deps.clock.nowMs(), recover: deps.recover, ...life })
  return signed
}

/** An act on an existing deployment, which is any act except `deploy`. */
export type DeploymentAct = Exclude<OwnerAct, { action: 'deploy' }>

/**
 * Returns the deployment of an act that sets no terms, after `requireOwn` and a check of the act’s approvals.
 * @throws {Fault} `approval_needed`, `act_unfit`, and those of `requireOwn`.
 */
export async function requireAuthorized(found: DeploymentRecord | null, signed: SignedAct, act: DeploymentAct): Promise<DeploymentRecord> {
  const deployment = requireOwn(found, act)
  await authorize(signed, deployment)
  return deployment
}

/**
 * Returns the deployment if it exists, is not closed, and belongs to the act’s signer or to the owner that the act replaces.
 * @throws {Fault} `deployment_unknown`, `act_foreign`, `not_running`, `act_replayed`.
 */
export function requireOwn(found: DeploymentRecord | null, act: DeploymentAct): DeploymentRecord {
  if (!found) {
    throw new Fault('deployment_unknown', `There is no deployment ${act.deployment}.`, { remedy: 'Check the list of deployments.' })
  }
  if (found.owner !== (formerOwnerOf(act) ?? act.owner)) {
    throw new Fault('act_foreign', 'The deployment belongs to another owner.', { remedy: 'Sign with the account that deployed it.' })
  }
  if (found.status === 'closed') {
    throw new Fault('not_running', 'The deployment is closed.', { remedy: 'Deploy the workflow again.' })
  }
  // An older nonce would have the act judged by the keys of that time.
  if (act.nonce <= (found.keyChanges?.at(-1)?.act.nonce ?? -1)) throw actOvertakenFault()
  return found
}

/**
 * Checks that the signed text names the deployment correctly, because the owner relied on that name when deciding to sign. An act without a
 * text passes the check.
 */
export function checkName({ text }: OwnerAct, name: string): void {
  if (!text || text.name === name) return
  throw new Fault('act_unfit', `The text was signed for “${text.name}”, and this is “${name}”.`, {
    remedy: 'Reload the page to get the current name, and sign again.',
  })
}

/**
 * Stores an act and its changes atomically, with optimistic concurrency. Returns false if the deployment has changed since it was read; the
 * caller must then evaluate the act again.
 */
export async function commitAct(deps: ActDeps, change: ActChange): Promise<boolean> {
  const { store, known } = deps
  const outcome = await store.applyAct({ ...change, missesEvents: await missesEvents(deps, change.seen) })
  const { act } = change.signed
  if (outcome === 'replayed') throw actReplayedFault(act)
  if (outcome === 'overtaken') throw actOvertakenFault()
  if (outcome === 'short') throw stakeShortFault(-change.balancePha, (await store.owner(act.owner)).balancePha)
  // Invalidate this process’s cache. The store notifies the other processes.
  known.forget(change.deployment.id)
  return outcome === 'applied'
}

/** Builds the fault for an act that is older than its deployment’s newest one. */
export const actOvertakenFault = (): Fault =>
  new Fault('act_replayed', 'A newer signed action for this deployment has already been applied.', {
    remedy: 'Reload the page to see the current state, and sign again.',
  })

/** Returns the stake that an owner gets back when a deployment’s terms are replaced. A former owner’s stake goes back to that owner. */
export const ownStakeIn = (deployment: DeploymentRecord | null, owner: string): number =>
  deployment?.owner === owner ? deployment.stakePha : 0

/** Builds the fault for a stake that exceeds the owner’s balance. */
export const stakeShortFault = (neededPha: number, balancePha: number): Fault =>
  new Fault('stake_short', `The stake needs ${neededPha} test PHA, and ${balancePha} are available.`, {
    remedy: `Stake less, or close a deployment to get its stake back. A stake of up to ${DEFAULT_STAKE_PHA} is always accepted.`,
  })

/** Builds the fault for an act whose nonce has already been used. */
export const actReplayedFault = ({ nonce }: OwnerAct): Fault =>
  new Fault('act_replayed', `The owner’s nonce ${nonce} was used before.`, { remedy: 'Reload the page and sign again.' })

/** Builds the fault for an act that is not allowed in the deployment’s current state. */
export const notRunning = (message: string): Fault =>
  new Fault('not_running', message, { remedy: 'Reload the page to see the current state.' })
