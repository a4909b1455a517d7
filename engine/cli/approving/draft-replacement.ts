import { Fault } from '../../../bricks/kit'
import { APPROVER_LIMITS, type DeploymentTerms, type OwnerAct, ownerActSchema, type SignedAct } from '../../protocol/deploy/act'
import { authorize, verifyKeyChanges } from '../../protocol/deploy/approvers/authorize'
import { type UpgradeBase, upgradeFieldsOf } from '../../protocol/deploy/approvers/draft-upgrade'
import { approversOf, isKeyChange, pinOf } from '../../protocol/deploy/approvers/key-changes'
import { deploymentIdOf } from '../../protocol/deploy/deployment-id'
import { lastingTermsOf, operatorsOf } from '../../protocol/deploy/terms'
import { isKeptBy } from '../../protocol/deploy/transfer'
import { verifyAct } from '../../protocol/deploy/verify-act'
import type { Signer } from '../deploying/read-key'

const unfitFault = (message: string, remedy: string): Fault => new Fault('act_unfit', message, { remedy })

/** Returns the id of the deployment that an act is for. */
export const deploymentOf = (act: OwnerAct) => (act.action === 'deploy' ? deploymentIdOf(act) : act.deployment)

/** `terms` are those to keep, if they are not the terms of `signedAct`. The approvers are always those in force. */
type ReplacementBase = UpgradeBase & { terms?: DeploymentTerms | undefined }

/** Builds the upgrade that makes an account the owner, and keeps the verified running version otherwise. @throws {Fault} `act_unfit`. */
export function draftReplacement(
  base: ReplacementBase,
  { owner, address }: Pick<Signer, 'owner' | 'address'>,
  { instance, nonce: nextNonce, expiryMs }: Pick<OwnerAct, 'instance' | 'nonce' | 'expiryMs'>,
): OwnerAct {
  const { act } = base.signedAct
  const approvers = approversOf(base.keyChanges)
  if (!('terms' in act) || !act.text || !approvers)
    throw unfitFault(
      'Only approvers can replace an owner, and the deployment has none.',
      'If you still have the owner’s key, add approvers first with “phat deploy --approver”.',
    )
  if (act.owner === owner) throw unfitFault('This key already owns the deployment.', 'To replace it, give the new key with --key-file.')
  const terms = { ...lastingTermsOf(base.terms ?? act.terms), approvers }
  const common = { text: { ...act.text, address }, instance, owner, expiryMs, deployment: deploymentOf(act) }
  return ownerActSchema.parse({ action: 'upgrade', ...common, terms, ...upgradeFieldsOf(base, { owner, nextNonce }, terms) })
}

/**
 * Works out, without an installation, which acts a replacement must keep valid, and which installation the nodes serve. `running` is
 * verified, and `others` are further acts of the deployment that the user has kept. Nodes have only the bundle that they ran, so the
 * replacement follows newer key changes, but keeps the newest terms that have the bundle of `running`.
 * @throws {Fault} `act_unfit`, and those of `verifyAct` and `authorize`.
 */
export async function findOfflineBase(
  running: Omit<UpgradeBase, 'earlierActs'>,
  others: readonly SignedAct[],
): Promise<ReplacementBase & { instance: string }> {
  const ran = running.signedAct.act
  if (!('terms' in ran) || !operatorsOf(ran.terms))
    throw unfitFault('Simulated workers run this deployment, so it exists only on its installation.', 'Leave out --from, and give --url.')
  if (ran.terms.enclave)
    throw unfitFault(
      'The deployment’s nodes run in enclaves, where nobody can run “phat node tell”, so they cannot be given a replacement as a file.',
      'Leave out --from, and give --url. If the installation is lost or hostile, create a new deployment, and have the controller move the feeds to it.',
    )
  const newer = [...new Map(others.map((one) => [pinOf(one), one])).values()]
    .filter((one) => 'terms' in one.act && one.act.nonce > ran.nonce)
    .sort((a, b) => a.act.nonce - b.act.nonce)
  const signedAct = newer.at(-1) ?? running.signedAct
  const { act } = signedAct
  const keyChanges = [...(running.keyChanges ?? []), ...newer.filter((one) => isKeyChange(one.act))]
  await verifyKeyChanges({ id: deploymentOf(ran), owner: act.owner, keyChanges })
  const termsIfSameBundle = (one: OwnerAct) => ('terms' in one && one.terms.bundleId === ran.terms.bundleId ? one.terms : undefined)
  const lastChange = keyChanges.at(-1)?.act
  const kept = [running.signedAct, ...others]
    .filter((one) => one.act.nonce > (lastChange?.nonce ?? -1) && ('terms' in one.act || one.act.action === 'transfer'))
    .sort((a, b) => b.act.nonce - a.act.nonce)
  for (const one of new Set([...kept, ...newer])) {
    await verifyAct(one)
    await authorize(one, { owner: act.owner, keyChanges })
  }
  const newest = kept[0]?.act ?? act
  const isOtherWorkflow = !termsIfSameBundle(act) && !isKeyChange(act)
  if (isOtherWorkflow || (newest.nonce > act.nonce && !(newest.action === 'transfer' && isKeptBy(newest, act))))
    throw unfitFault(
      `Action ${newest.nonce} shows a newer version than the evidence has.`,
      'Use the evidence of a run of the newest version.',
    )
  const hasTransfer = kept.some((one) => one.act.action === 'transfer' && one.act.instance === newest.instance)
  if (newest.instance !== (lastChange ?? act).instance && !hasTransfer)
    throw unfitFault(
      'The deployment was recovered on another installation, and evidence does not hold that transfer. Without it, nodes could not recover it again.',
      'Add --keep with a file that has the signed transfer, such as the output of “phat recover --json”.',
    )
  const earlierActs = [...new Set(kept.map(pinOf))].slice(0, APPROVER_LIMITS.earlierActs)
  const terms = newer.flatMap((one) => termsIfSameBundle(one.act) ?? []).at(-1) ?? ran.terms
  return { signedAct, keyChanges, terms, earlierActs, instance: newest.instance }
}
