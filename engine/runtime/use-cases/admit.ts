import { Fault } from '../../../bricks/kit'
import type { OwnerAct, SignedAct } from '../../deploy/act'
import { verifyAct } from '../../deploy/verify-act'
import type { ActChange, DeploymentRecord } from '../../world'
import type { KnownDeployments } from './known-deployments'
import type { RunGate } from './run-gate'
import type { CaseWorld } from './world'

/** What owners’ acts reach. */
export type ActWorld = CaseWorld & { known: KnownDeployments; runs: RunGate }

/** Checks that an act is its owner’s, for this installation, and in time. A used nonce shows when it is applied. */
export async function admitAct(world: CaseWorld, signed: SignedAct): Promise<SignedAct> {
  const { id } = await world.instance()
  await verifyAct(signed, { instance: id, nowMs: world.clock.nowMs(), recover: world.recover })
  return signed
}

/** An act on a deployment that exists. */
export type DeploymentAct = Exclude<OwnerAct, { action: 'deploy' }>

/** The deployment that an act names, when it belongs to who signed. */
export const ownDeployment = async ({ store }: CaseWorld, act: DeploymentAct): Promise<DeploymentRecord> =>
  requireOwn(await store.deployment(act.deployment), act)

/** @throws {Fault} `deployment_unknown`, `act_foreign`, `not_running` when it is closed. */
export function requireOwn(found: DeploymentRecord | null, act: DeploymentAct): DeploymentRecord {
  if (!found) {
    throw new Fault('deployment_unknown', `There is no deployment ${act.deployment}.`, { remedy: 'Look at the list of deployments.' })
  }
  if (found.owner !== act.owner) {
    throw new Fault('act_foreign', 'The deployment belongs to another owner.', { remedy: 'Sign with the account that deployed it.' })
  }
  if (found.status === 'closed') {
    throw new Fault('not_running', 'The deployment is closed.', { remedy: 'Deploy the workflow anew.' })
  }
  return found
}

/** What a signed text calls a deployment is what it is called: its reader knows it by that. An act without such a text names none. */
export function checkName({ text }: OwnerAct, name: string): void {
  if (!text || text.name === name) return
  throw new Fault('act_unfit', `The text was signed for “${text.name}”, and this is “${name}”.`, {
    remedy: 'Reload the page, so that it shows the name of today, and sign again.',
  })
}

/** Writes an act down with what it changes, once. False when the deployment has changed meanwhile: the act is then to be judged again. */
export async function apply({ store, known }: ActWorld, change: ActChange): Promise<boolean> {
  const outcome = await store.applyAct(change)
  const { act } = change.signed
  if (outcome === 'replayed') throw replayed(act)
  if (outcome === 'overtaken') {
    throw new Fault('act_replayed', 'The owner has signed a newer act about this deployment, and it came first.', {
      remedy: 'Reload the page, so that it shows the state of today, and sign again.',
    })
  }
  if (outcome === 'short') {
    const { balancePha } = await store.owner(act.owner)
    throw new Fault('stake_short', `The stake needs ${-change.balancePha} test PHA, and ${balancePha} are free.`, {
      remedy: 'Stake less, or close a deployment to get its stake back.',
    })
  }
  // Other processes hear of it from the store.
  known.forget(change.deployment.id)
  return outcome === 'applied'
}

/** The refusal of an act whose nonce was used. */
export const replayed = ({ nonce }: OwnerAct): Fault =>
  new Fault('act_replayed', `The owner’s nonce ${nonce} was used before.`, { remedy: 'Reload the page and sign again.' })

/** The refusal of an act that does not fit the state of its deployment. */
export const notRunning = (message: string): Fault =>
  new Fault('not_running', message, { remedy: 'Reload the page: it shows the state it is in.' })
