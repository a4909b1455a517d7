import type { Hex } from 'viem'
import type { MemberTask, SeenActs } from '../../interfaces'
import { type OwnerAct, type SignedAct, startsRun } from '../../protocol/deploy/act'
import { termsHash } from '../../protocol/deploy/terms'
import { actHash, isPausing } from '../../protocol/deploy/transfer'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { MemberDeps } from './deps'
import { checkReplacedVersion, newestTermsNonce, storeKeyChanges } from './key-changes'
import { refuse } from './refuse'
import { verifyOwner } from './verify-terms'

const MAX_CACHE_ENTRIES = 5_000
const NEWER_TERMS_MESSAGE = 'The owner has signed newer terms for this deployment.'
const SUPERSEDED_REMEDY = 'No action is needed: the owner changed the deployment while this run was in progress.'

const LOST_ACT_REMEDY =
  'If the installation was restored from a backup, its owner must deploy a new version, or run “phat recover” for named operators. Otherwise the coordinator is faulty or dishonest.'

/** Caches the newest act nonces seen per deployment and worker, so that the journal is only written for a newer act or after a restart. */
const seenActs = createLruCachePerDeps<SeenActs>(MAX_CACHE_ENTRIES)

/**
 * Refuses a task if the owner has paused or closed the deployment, or if the task carries an older act than this worker has already seen
 * (rollback protection).
 * @throws {Fault} `task_refused`.
 */
export async function checkActs(task: MemberTask, deps: MemberDeps): Promise<void> {
  const { deployment, worker, signedAct, newestAct } = task
  const { act } = newestAct
  await verifyNewestAct(task, deps)
  await storeKeyChanges(deployment, deps)
  if ('node' in deps) for (const signed of [signedAct, newestAct]) await bindNonce(deployment.id, worker.address, signed, deps)
  const presentedNonces = { act: act.nonce, terms: signedAct.act.nonce }
  refuseOlderActs(task, await recordSeenActs(deployment.id, worker.address, presentedNonces, deps))
  if ('terms' in act && presentedNonces.terms < presentedNonces.act) throw refuse(NEWER_TERMS_MESSAGE, SUPERSEDED_REMEDY)
  if (isPausing(act)) throw refuse('The owner has paused this deployment.', SUPERSEDED_REMEDY)
  if (act.action === 'close') throw refuse('The owner has closed this deployment.', SUPERSEDED_REMEDY)
}

/** Verifies the act that a task presents as the deployment’s newest. @throws {Fault} `task_refused`, `deployment_moved`. */
export async function verifyNewestAct(
  { deployment, newestAct }: Pick<MemberTask, 'deployment' | 'newestAct'>,
  deps: MemberDeps,
): Promise<void> {
  // The owner may sign a run while the deployment is paused, and its higher nonce must not hide the pause.
  if (startsRun(newestAct.act)) throw refuse('A signed action that starts a run says nothing about the deployment’s status.')
  await verifyOwner(newestAct.act, newestAct, deployment, deps)
}

/** Refuses a task whose newest act or terms are older than those in `seen`. @throws {Fault} `task_refused`. */
export function refuseOlderActs({ signedAct, newestAct }: MemberTask, seen: SeenActs): void {
  if (newestAct.act.nonce < seen.act)
    throw refuse(`The owner has signed a newer action for this deployment, number ${seen.act}.`, LOST_ACT_REMEDY)
  if (signedAct.act.nonce < seen.terms) throw refuse(NEWER_TERMS_MESSAGE, LOST_ACT_REMEDY)
}

/** Records verified terms, and refuses them unless they are the newest that this worker has seen. @throws {Fault} `task_refused`. */
export async function checkNewestTerms(
  deployment: MemberTask['deployment'],
  worker: Hex,
  signed: SignedAct,
  deps: MemberDeps,
): Promise<void> {
  const { nonce } = signed.act
  await storeKeyChanges(deployment, deps)
  await bindNonce(deployment.id, worker, signed, deps)
  const seen = await deps.journal.see(deployment.id, worker, { act: nonce, terms: nonce }, deps.clock.nowMs())
  if (nonce < seen.terms)
    throw refuse(NEWER_TERMS_MESSAGE, `No action is needed if the owner has just upgraded the deployment. ${LOST_ACT_REMEDY}`)
}

const boundNonces = createLruCachePerDeps<Promise<string>>(MAX_CACHE_ENTRIES)
const contentOf = (act: OwnerAct): string =>
  'terms' in act ? termsHash(act.terms) : act.action === 'transfer' || 'catchUp' in act ? actHash(act) : act.action

/** Refuses an act if the worker has seen a different one with the same nonce. An owner who is told that signing failed signs a nonce twice. */
export async function bindNonce(
  deployment: Hex,
  worker: Hex,
  signed: SignedAct,
  { journal, clock }: Pick<MemberDeps, 'journal' | 'clock'>,
) {
  const { nonce } = signed.act
  async function store() {
    if ('replaces' in signed.act) {
      const newest = await newestTermsNonce(deployment, worker, journal)
      if (newest < nonce) checkReplacedVersion(signed.act, newest)
    }
    return contentOf((await journal.storeAct(deployment, worker, signed, clock.nowMs())).act)
  }
  if ((await boundNonces(journal).once(`${deployment}/${worker}/${nonce}`, store)) !== contentOf(signed.act))
    throw refuse(`The owner has signed a different action with the same number, ${nonce}.`, LOST_ACT_REMEDY)
}

async function recordSeenActs(
  deployment: `0x${string}`,
  worker: `0x${string}`,
  presentedNonces: SeenActs,
  { journal, clock }: MemberDeps,
): Promise<SeenActs> {
  const seen = seenActs(journal)
  const key = `${deployment}/${worker}`
  const last = seen.get(key)
  if (last && presentedNonces.act <= last.act && presentedNonces.terms <= last.terms) return last
  const newest = await journal.see(deployment, worker, presentedNonces, clock.nowMs())
  seen.set(key, newest)
  return newest
}
