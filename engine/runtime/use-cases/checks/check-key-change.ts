import { canonicalJson, Fault } from '../../../../bricks/kit'
import type { DeploymentRecord } from '../../../interfaces'
import { APPROVER_LIMITS, type SignedAct } from '../../../protocol/deploy/act'
import { checkAgainstKeys, type DeploymentKeys } from '../../../protocol/deploy/approvers/authorize'
import type { UpgradeBase } from '../../../protocol/deploy/approvers/draft-upgrade'
import { approversOf, formerOwnerOf, isKeyChange, NONCE_WINDOW, nonceLimitOf, pinOf } from '../../../protocol/deploy/approvers/key-changes'
import { termsActRef } from '../../../protocol/deploy/transfer'
import { loadSignedVersion } from '../../runs/load'
import type { CaseDeps } from '../deps'

type StoreDeps = Pick<CaseDeps, 'store'>

/** Returns what a signer needs to draft a deployment’s next version. Its earlier acts begin with those that members need to go on. */
export async function loadUpgradeBase(deps: StoreDeps, record: DeploymentRecord): Promise<UpgradeBase> {
  const { id, version, keyChanges } = record
  const [needed, versions, loaded] = await Promise.all([
    loadNeededActs(deps, record),
    deps.store.versionActs(id, APPROVER_LIMITS.earlierActs),
    loadSignedVersion(deps, id, version),
  ])
  const sinceNonce = keyChanges?.at(-1)?.act.nonce ?? -1
  const acts = [...needed, ...versions].filter(({ act }) => act.nonce > sinceNonce)
  const earlierActs = [...new Set(acts.map(pinOf))].slice(0, APPROVER_LIMITS.earlierActs)
  return { signedAct: loaded.version.signedAct, ...(keyChanges && { keyChanges }), earlierActs }
}

/** Returns the acts that later tasks can carry: the terms in force, the transfer in force, and the terms under which the state was signed. */
async function loadNeededActs(deps: StoreDeps, { id, version, transfer }: DeploymentRecord): Promise<SignedAct[]> {
  const { store } = deps
  const actOf = async (n: number) => (await loadSignedVersion(deps, id, n)).version.signedAct
  const state = await store.state(id)
  const [writer, recovered] = state.run ? await Promise.all([store.run(state.run), store.recoveredState(id, state.version)]) : []
  const stateAct = recovered?.proof.signedAct ?? (writer && (await actOf(writer.version)))
  return [await actOf(version), transfer ?? [], stateAct ?? []].flat()
}

/**
 * Checks a deploy or upgrade act against its deployment’s owner and approvers, except for the approvals. Returns the keys that the
 * deployment has once the act is applied.
 * @throws {Fault} `act_unfit`, `act_foreign`.
 */
export async function checkKeyChange(
  deps: StoreDeps,
  signed: SignedAct,
  before: DeploymentRecord | null,
): Promise<DeploymentKeys & { keyChanges?: SignedAct[] | undefined }> {
  const { act } = signed
  const keyChanges = isKeyChange(act) ? [...(before?.keyChanges ?? []), signed] : before?.keyChanges
  const keys = { owner: act.owner, keyChanges }
  checkAgainstKeys(signed, keys)
  if (!before || act.action !== 'upgrade') return keys
  const { version } = await loadSignedVersion(deps, before.id, before.version)
  if (act.replaces && canonicalJson(act.replaces) !== canonicalJson(termsActRef(version.signedAct.act)))
    throw outdatedFault('The deployment has got another version since this one was signed.')
  if (!act.keyChange) return keys
  const { earlierActs } = act.keyChange
  const sinceNonce = before.keyChanges?.at(-1)?.act.nonce ?? -1
  const missing = (await loadNeededActs(deps, before)).find((one) => one.act.nonce > sinceNonce && !earlierActs.includes(pinOf(one)))
  if (missing) throw outdatedFault(`The action does not keep action ${missing.act.nonce} valid, which the deployment still needs.`)
  if ((before.keyChanges?.length ?? 0) >= APPROVER_LIMITS.keyChanges)
    throw new Fault('act_unfit', `A deployment’s approvers and owner can change ${APPROVER_LIMITS.keyChanges} times at most.`, {
      remedy: 'Create a new deployment, and have the controller move the feeds to it.',
    })
  if (formerOwnerOf(act)) await checkNewOwner(deps, signed)
  return keys
}

/** A replacement makes the new owner’s nonces jump, which must leave room for its acts on other deployments with approvers. */
async function checkNewOwner({ store }: StoreDeps, { act }: SignedAct) {
  const blocked = (await store.deployments({ owner: act.owner })).find(
    ({ status, keyChanges }) => status !== 'closed' && approversOf(keyChanges) && act.nonce > nonceLimitOf(keyChanges) - NONCE_WINDOW / 2,
  )
  if (!blocked) return
  throw new Fault('act_unfit', `The new owner already owns “${blocked.name}”, which has approvers, and could then no longer sign for it.`, {
    remedy: 'Use a new key as the new owner.',
  })
}

const outdatedFault = (message: string): Fault =>
  new Fault('act_unfit', message, { remedy: 'Reload the deployment, and sign the change again.' })
