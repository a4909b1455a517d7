import type { Hex } from 'viem'
import { canonicalJson, Fault } from '../../../../bricks/kit'
import type { MemberTask } from '../../../interfaces'
import { type OwnerAct, type SignedAct, startsRun } from '../../../protocol/deploy/act'
import { authorize, verifyKeyChanges } from '../../../protocol/deploy/approvers/authorize'
import { keptTermsOf } from '../../../protocol/deploy/approvers/check-replacement'
import { approversOf, formerOwnerOf, isKeyChange, keysOfVersion, pinOf } from '../../../protocol/deploy/approvers/key-changes'
import { deploymentIdOf } from '../../../protocol/deploy/deployment-id'
import { verifyAct } from '../../../protocol/deploy/verify-act'
import { bindNonce } from '../check-acts'
import type { NodeDeps } from '../deps'
import { storedKeyChanges, storeKeyChanges } from '../key-changes'
import { type JournalDeps, newestTransfer, recordTransfer } from './home'

type NotifyDeps = JournalDeps & Pick<NodeDeps, 'recover'>
type Keys = Pick<MemberTask['deployment'], 'id' | 'owner' | 'keyChanges'>

/**
 * Records an owner’s act that reached a node by another way than its installation, such as a pause that the installation hides. Returns the
 * deployment’s id, and whether the act is now the newest that the node knows.
 * @throws {Fault} `act_unfit`, `act_foreign`, `act_altered`, `approval_needed`, `deployment_unknown`, `deployment_moved`, `task_refused`.
 */
export async function notifyNodeOfAct(signed: SignedAct, deps: NotifyDeps): Promise<{ deployment: Hex; isNewest: boolean }> {
  const { act } = signed
  const { address } = deps.node.signer
  if (startsRun(act))
    throw new Fault('act_unfit', 'This signed action only starts a run.', { remedy: 'Use a pause, resume, close, upgrade or transfer.' })
  const deployment = act.action === 'deploy' ? deploymentIdOf(act) : act.deployment
  // Only an act that was verified with the deployment’s id shows who owns it.
  const known = await deps.journal.newestAct(deployment, address)
  if (!known)
    throw new Fault('deployment_unknown', `This node has never served the deployment ${deployment}.`, {
      remedy: 'To keep it from doing so, remove its owner from policy.json.',
    })
  const keys = await keysAfter(signed, deployment, known, deps)
  await authorize(signed, keys)
  const transfer = await newestTransfer(deployment, deps)
  const isSuperseded = transfer !== undefined && act.nonce < transfer.act.nonce
  const instance = isSuperseded || act.action === 'transfer' ? act.instance : (transfer ?? known).act.instance
  await verifyAct(signed, { instance, recover: deps.recover })
  await storeKeyChanges(keys, deps)
  if (isSuperseded) return { deployment, isNewest: false }
  if (act.action === 'transfer') await recordTransfer({ ...signed, act }, deps)
  await bindNonce(deployment, address, signed, deps)
  if (isKeyChange(act)) await keepWithSameBundle(signed, keys, deps)
  const presentedNonces = { act: act.nonce, terms: 'terms' in act ? act.nonce : 0 }
  const seen = await deps.journal.see(deployment, address, presentedNonces, deps.clock.nowMs())
  return { deployment, isNewest: seen.act === act.nonce }
}

/** Returns the deployment’s keys as the node knows them, with `signed` if that is their next change. */
async function keysAfter(signed: SignedAct, id: Hex, known: SignedAct, deps: NotifyDeps): Promise<Keys> {
  const stored = await storedKeyChanges(id, deps)
  const last = stored.at(-1)
  const { owner } = (last ?? known).act
  const { act } = signed
  if (!isKeyChange(act) || (last && act.nonce <= last.act.nonce)) return { id, owner, ...(last && { keyChanges: stored }) }
  if ((formerOwnerOf(act) ?? act.owner) !== owner)
    throw new Fault('act_foreign', 'The deployment belongs to another owner.', { remedy: 'Ask its owner for the signed action.' })
  const keys = { id, owner: act.owner, keyChanges: [...stored, signed] }
  await verifyKeyChanges(keys, deps.recover)
  if (act.action === 'upgrade' && act.keyChange?.formerOwner) await checkRecoverable(act, stored, deps)
  return keys
}

/**
 * A replacement that is drafted without the installation may undo newer terms or lack what its recovery needs, and a node cannot take a key
 * change back.
 */
async function checkRecoverable(act: Extract<OwnerAct, { action: 'upgrade' }>, keyChanges: readonly SignedAct[], deps: NotifyDeps) {
  const sinceNonce = keyChanges.at(-1)?.act.nonce ?? -1
  const { address } = deps.node.signer
  const [[version], [state], transfer, newest] = await Promise.all([
    deps.journal.kept(act.deployment, address, 'version', 1),
    deps.journal.kept(act.deployment, address, 'state', 1),
    newestTransfer(act.deployment, deps),
    deps.journal.newestAct(act.deployment, address, ['deploy', 'upgrade']),
  ])
  const kept = version?.content.signedAct.act
  if (kept && 'terms' in kept && kept.terms.bundleId !== act.terms.bundleId)
    throw new Fault('act_unfit', `The replacement is for another workflow than that of action ${kept.nonce}, the newest on this node.`, {
      remedy: 'The new owner must draft it again, from the evidence of a newer run.',
    })
  const hasOtherApprovers = canonicalJson(act.terms.approvers ?? null) !== canonicalJson(approversOf(keyChanges) ?? null)
  // A node may have been told a newer version than it has run. That one counts, unless the node lacks its bundle.
  const current = newest && 'terms' in newest.act && newest.act.terms.bundleId === act.terms.bundleId ? newest : version?.content.signedAct
  const hasOtherTerms = current && 'terms' in current.act && keptTermsOf(current.act.terms) !== keptTermsOf(act.terms)
  const undone = hasOtherTerms ? current : hasOtherApprovers ? keyChanges.at(-1) : undefined
  if (undone)
    throw new Fault('act_unfit', `The replacement has other terms than action ${undone.act.nonce}, the newest on this node.`, {
      remedy: remedyByKeeping(undone),
    })
  const isMissing = (needed: SignedAct) => needed.act.nonce > sinceNonce && !act.keyChange?.earlierActs.includes(pinOf(needed))
  const missing = [transfer ?? [], state?.content.proof?.signedAct ?? []].flat().find(isMissing)
  if (missing)
    throw new Fault('act_unfit', `The replacement does not keep action ${missing.act.nonce} valid, which a recovery needs.`, {
      remedy: remedyByKeeping(missing),
    })
}

const remedyByKeeping = (signed: SignedAct): string =>
  `The new owner must save this action in a file, and draft the replacement again with --keep FILE: ${JSON.stringify(signed)}`

/** Keeps a key change as the newest version, so that the deployment can be recovered if its installation withholds it. The node has only the bundle that it ran. */
async function keepWithSameBundle(signedAct: SignedAct, keys: Keys, { journal, clock, node }: NotifyDeps) {
  const { act } = signedAct
  const [version] = await journal.kept(keys.id, node.signer.address, 'version', 1)
  const kept = version?.content.signedAct.act
  if (!version || !kept || !('terms' in kept) || !('terms' in act) || kept.terms.bundleId !== act.terms.bundleId) return
  const deployment = { ...version.content.deployment, ...keys, ...keysOfVersion(keys.keyChanges, signedAct) }
  const content = { ...version.content, deployment, signedAct }
  await journal.keep(keys.id, node.signer.address, 'version', { rank: [act.nonce, 0], name: act.owner, content }, clock.nowMs())
}
