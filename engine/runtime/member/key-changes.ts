/** A member keeps each deployment’s key changes in its journal, so that a coordinator cannot hide the approvers by leaving them out. */

import type { Hex } from 'viem'
import { canonicalJson, Fault } from '../../../bricks/kit'
import type { MemberTask } from '../../interfaces'
import type { OwnerAct, SignedAct } from '../../protocol/deploy/act'
import { authorize, verifyKeyChanges } from '../../protocol/deploy/approvers/authorize'
import { keptTermsOf } from '../../protocol/deploy/approvers/check-replacement'
import { formerOwnerOf, headOf, isPrefixOf } from '../../protocol/deploy/approvers/key-changes'
import { createLruCache, createLruCachePerDeps } from '../async/lru-cache'
import type { MemberDeps } from './deps'
import { holderOf } from './identity'
import { createIdentityMemo } from './identity-memo'
import { refuse } from './refuse'

type Deployment = Pick<MemberTask['deployment'], 'id' | 'owner' | 'founders' | 'keyChanges'>
type KeyChangeDeps = Pick<MemberDeps, 'journal' | 'clock' | 'recover'> & { node?: { signer: { address: Hex } } }

const RECOVER_REMEDY =
  'No action is needed if the deployment has just got other approvers or another owner. If the installation was restored from a backup, run “phat recover”. Otherwise the owner’s key may be stolen.'

const verified = createLruCache<Promise<void>>(1_000)
const stored = createLruCachePerDeps<Promise<void>>(5_000)
const memoizeKeyChanges = createIdentityMemo<SignedAct[]>()

/** Returns the key changes in a member’s journal. It is never cached, because `phat node tell` writes from another process. */
export const storedKeyChanges = async (id: Hex, deps: KeyChangeDeps): Promise<SignedAct[]> =>
  (await deps.journal.kept(id, holderOf(deps), 'keyChanges', 1))[0]?.content ?? []

/** Stores the key changes of a task that `checkKeys` has passed, and that the member’s policy admits. @throws {Fault} `task_refused`. */
export async function storeKeyChanges({ id, keyChanges }: Deployment, deps: KeyChangeDeps): Promise<void> {
  if (!keyChanges) return
  await stored(deps.journal).once(`${id}/${holderOf(deps)}/${headOf(keyChanges)}`, async () => {
    await checkNextKeyChange(id, keyChanges, deps)
    await deps.journal.keep(id, holderOf(deps), 'keyChanges', { rank: [keyChanges.length, 0], content: keyChanges }, deps.clock.nowMs())
    // The first write wins, so a concurrent task may have stored another list.
    if (!isPrefixOf(keyChanges, await storedKeyChanges(id, deps))) throw otherKeysRefusal()
  })
}

/**
 * Verifies that an act has the owner and the approvals that it needs, by the longer of the task’s key changes and the member’s own. Unless
 * the act belongs to an earlier run (`isPast`), it must not precede the last of them.
 * @throws {Fault} `task_refused`.
 */
export async function checkKeys(signed: SignedAct, deployment: Deployment, deps: KeyChangeDeps, isPast: boolean): Promise<void> {
  const keyChanges = await memoizeKeyChanges([deployment, deps], () => newestKeyChanges(deployment, deps))
  const last = keyChanges.at(-1)?.act
  const { action, nonce } = signed.act
  // A pause or resume stays in force across upgrades, and the check against rollbacks orders them.
  const isOutdated = last && nonce < last.nonce && action !== 'pause' && action !== 'resume'
  if (!isPast && (isOutdated || keyChanges.length > (deployment.keyChanges?.length ?? 0)))
    throw refuse(`The deployment’s approvers or owner changed with action ${last?.nonce}, which this task ignores.`, RECOVER_REMEDY)
  const check = () => authorize(signed, { owner: deployment.owner, keyChanges }).catch(throwRefusal)
  await (last ? verified.once(`${headOf(keyChanges)}/${canonicalJson(signed)}`, check) : check())
}

async function newestKeyChanges(deployment: Deployment, deps: KeyChangeDeps): Promise<SignedAct[]> {
  const { id, owner, founders, keyChanges: presented = [] } = deployment
  // Only the second generation has approvers, and the id shows the generation.
  const own = founders ? await storedKeyChanges(id, deps) : []
  if (presented.length === 0) return own
  await verified.once(canonicalJson([id, owner, presented]), () => verifyKeyChanges(deployment, deps.recover).catch(throwRefusal))
  if (isPrefixOf(presented, own)) return own
  if (!isPrefixOf(own, presented)) throw otherKeysRefusal()
  // A node that serves the deployment must learn of a key change even if its policy then refuses the new owner or terms.
  if (!deps.node || (await deps.journal.newestAct(id, holderOf(deps)))) await storeKeyChanges(deployment, deps)
  return presented
}

/** Returns the nonce of the newest terms in a worker’s journal, or -1. */
export const newestTermsNonce = async (id: Hex, worker: Hex, journal: KeyChangeDeps['journal']): Promise<number> =>
  (await journal.newestAct(id, worker, ['deploy', 'upgrade']))?.act.nonce ?? -1

/**
 * Approvers approve a change from one version, so a coordinator must not withhold it and later undo the versions since. Replacing the owner
 * has its own rule in `checkNextKeyChange`, because it may be drafted from older evidence.
 * @throws {Fault} `task_refused`.
 */
export function checkReplacedVersion(act: OwnerAct, newestNonce: number): void {
  if (act.action !== 'upgrade' || !act.replaces || formerOwnerOf(act) || act.replaces.nonce >= newestNonce) return
  throw refuse(
    `Action ${act.nonce} was approved as a change from action ${act.replaces.nonce}, which action ${newestNonce} has replaced.`,
    RECOVER_REMEDY,
  )
}

async function checkNextKeyChange(id: Hex, keyChanges: readonly SignedAct[], deps: KeyChangeDeps) {
  // The terms are read first, because a concurrent task stores its key changes before its terms.
  const newest = (await deps.journal.newestAct(id, holderOf(deps), ['deploy', 'upgrade']))?.act
  const [version] = await deps.journal.kept(id, holderOf(deps), 'version', 1)
  const next = keyChanges[(await storedKeyChanges(id, deps)).length]?.act
  if (!next) return
  checkReplacedVersion(next, newest?.nonce ?? -1)
  if (next.action !== 'upgrade' || !next.replaces || !formerOwnerOf(next)) return
  // A version whose bundle the node lacks has never run on it. A thief could use such a version to prevent every replacement.
  const hasSameBundle = newest && 'terms' in newest && newest.terms.bundleId === next.terms.bundleId
  const current = hasSameBundle ? newest : (version?.content.signedAct.act ?? newest)
  if (current && 'terms' in current && current.nonce > next.replaces.nonce && keptTermsOf(current.terms) !== keptTermsOf(next.terms))
    throw refuse(
      `The replacement of the owner would undo action ${current.nonce}.`,
      'The new owner must draft it again, from the newest version.',
    )
}

const otherKeysRefusal = (): Fault => refuse('The worker knows other approvers for this deployment than the task shows.', RECOVER_REMEDY)

function throwRefusal(error: unknown): never {
  if (!(error instanceof Fault)) throw error
  throw refuse(error.code === 'act_foreign' ? 'The action was not signed by the owner of this deployment.' : error.message)
}
