import { canonicalJson, Fault } from '../../../../bricks/kit'
import type { OwnerAct, SignedAct } from '../act'
import { deploymentIdOf, firstOwnerOf } from '../deployment-id'
import { addressOf, type OwnerKey } from '../owner-key'
import { actHash } from '../transfer'
import { type ActContext, verifyAct } from '../verify-act'
import { countApprovals, needsApprovals } from './approval'
import {
  approversOf,
  formerOwnerOf,
  headOf,
  isKeyChange,
  type KeyChanges,
  keyChangesBefore,
  NONCE_WINDOW,
  nonceLimitOf,
  pinOf,
} from './key-changes'

/** Who signs for a deployment. `owner` is the owner of the last key change, if there is one. */
export interface DeploymentKeys {
  owner: OwnerKey
  keyChanges?: KeyChanges
}

const REPROPOSE = 'Reload the deployment, and propose the change again.'
const unfitFault = (message: string, remedy = REPROPOSE): Fault => new Fault('act_unfit', message, { remedy })

/**
 * Checks that an act has the owner and the approvals that its deployment required at the act’s nonce. Members, the installation and the
 * verifier all decide by this function. The caller verifies the owner’s signature, and the key changes with `verifyKeyChanges`.
 * @throws {Fault} `act_foreign`, `act_unfit`, `approval_needed`.
 */
export async function authorize(signed: SignedAct, keys: DeploymentKeys): Promise<void> {
  checkAgainstKeys(signed, keys)
  const approvers = approversOf(keyChangesBefore(keys.keyChanges, signed.act.nonce))
  if (!approvers || !needsApprovals(signed.act)) {
    if (signed.approvals) throw unfitFault('The action has approvals, but it needs none.', 'Send it without approvals.')
    return
  }
  const count = await countApprovals(signed, approvers)
  if (count >= approvers.threshold) return
  const message = `This action needs ${approvers.threshold} of the deployment’s ${approvers.keys.length} approvers, and has ${count}.`
  throw new Fault('approval_needed', message, { remedy: 'Send it as a proposal, and give its link to the approvers.' })
}

/** Makes all checks of `authorize` except for the approvals, which a proposal does not have yet. @throws {Fault} `act_foreign`, `act_unfit`. */
export function checkAgainstKeys(signed: SignedAct, keys: DeploymentKeys): void {
  const { act } = signed
  const before = keyChangesBefore(keys.keyChanges, act.nonce)
  const next = keys.keyChanges?.[before.length]
  if ((formerOwnerOf(act) ?? act.owner) !== (before.at(-1)?.act.owner ?? firstOwnerOf(keys)))
    throw new Fault('act_foreign', 'The deployment belongs to another owner.', { remedy: 'Sign with the account that owns it.' })
  checkNonce(act, before)
  if (act.action === 'upgrade') checkHistory(act, before)
  // Another act with a key change’s nonce would be judged by the keys before that change, and yet not be older than it.
  if (isKeyChange(act) || next?.act.nonce === act.nonce) {
    if (!next || actHash(next.act) !== actHash(act)) throw unfitFault('The action is not among the deployment’s key changes.')
    return
  }
  if ('terms' in act && canonicalJson(act.terms.approvers ?? null) !== canonicalJson(approversOf(before) ?? null))
    throw unfitFault('The terms have other approvers than the deployment, but the action is no key change.')
  // Members trust past terms for the committee that signed a state or a report, and a thief could sign new ones with an old nonce.
  const pins = next?.act.action === 'upgrade' ? next.act.keyChange?.earlierActs : undefined
  if (next && ('terms' in act || act.action === 'transfer') && !pins?.includes(pinOf(signed)))
    throw unfitFault(`Action ${act.nonce} precedes a change of the deployment’s keys, which does not list it.`)
}

/** Approvers compare a version with the one that it replaces. A thief could show them a history of its own, so the version names the real one. */
function checkHistory(act: Extract<OwnerAct, { action: 'upgrade' }>, before: KeyChanges) {
  const hasApprovers = approversOf(before) !== undefined
  if (hasApprovers !== (act.replaces !== undefined))
    throw unfitFault('A new version must name the version that it replaces if the deployment has approvers, and only then.')
  if ((act.lastKeyChange ?? null) !== (hasApprovers || act.keyChange ? headOf(before) : null))
    throw unfitFault(`Action ${act.nonce} does not follow the last change of this deployment’s approvers or owner.`)
}

function checkNonce(act: OwnerAct, before: KeyChanges) {
  const isReplacement = formerOwnerOf(act) !== undefined
  if (!approversOf(before)) {
    if (isReplacement) throw unfitFault('Only approvers can replace an owner, and the deployment has none.', 'Add approvers first.')
    return
  }
  const limit = nonceLimitOf(before)
  if (isReplacement && (act.nonce <= limit || act.nonce > limit + NONCE_WINDOW))
    throw unfitFault(
      `A new owner’s first action must have a number from ${limit + 1} to ${limit + NONCE_WINDOW}, not ${act.nonce}.`,
      'Use a key that has signed nothing yet.',
    )
  if (!isReplacement && act.nonce > limit)
    throw unfitFault(
      `The action’s number, ${act.nonce}, is above ${limit}, which is the highest that this deployment’s owner may use.`,
      'Someone else may have the owner’s key. Have the approvers replace the owner with a new key.',
    )
}

/**
 * Checks that each key change belongs to the deployment, follows the one before it and has the signatures that it needed.
 * @throws {Fault} those of `authorize` and `verifyAct`.
 */
export async function verifyKeyChanges(
  { id, owner, keyChanges = [] }: DeploymentKeys & { id: string },
  recover?: ActContext['recover'],
): Promise<void> {
  for (const [at, signed] of keyChanges.entries()) {
    const { act } = signed
    const before = keyChanges.slice(0, at)
    const isLinked = act.action === 'upgrade' || at === 0
    const isOwn = (act.action === 'deploy' ? deploymentIdOf(act) : act.deployment) === id
    if (!isKeyChange(act) || !isOwn || !isLinked || act.nonce <= (before.at(-1)?.act.nonce ?? -1))
      throw unfitFault(`Action ${act.nonce} is not the next change of this deployment’s keys.`)
    await verifyAct(signed, recover ? { recover } : {})
    await authorize(signed, { owner, keyChanges: [...before, signed] })
  }
  const last = keyChanges.at(-1)?.act
  if (last && last.owner !== owner) throw unfitFault(`The deployment’s owner is ${addressOf(last.owner)}, not ${addressOf(owner)}.`)
}
