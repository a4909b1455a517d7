/** A deployment’s home is the installation of the newest transfer in the node’s journal, or else its origin. A node serves only the home. */

import type { Hex } from 'viem'
import { canonicalJson } from '../../../../bricks/kit'
import type { MemberTask } from '../../../interfaces'
import type { SignedTransfer } from '../../../protocol/deploy/act'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { isKeptBy } from '../../../protocol/deploy/transfer'
import { bindNonce } from '../check-acts'
import type { NodeDeps } from '../deps'
import { movedRefusal, refuse } from '../refuse'
import { verifyTerms } from '../verify-terms'

/** What reading and writing a node’s journal depends on. */
export type JournalDeps = Pick<NodeDeps, 'journal' | 'clock'> & { node: { signer: { address: Hex } } }

type HomeTask = Pick<MemberTask, 'deployment' | 'signedAct'> & Partial<Pick<MemberTask, 'newestAct'>>

/** It is never cached, because `phat node tell` writes from another process. */
export const newestTransfer = async (deployment: Hex, { journal, node }: JournalDeps): Promise<SignedTransfer | undefined> =>
  (await journal.kept(deployment, node.signer.address, 'transfer', 1))[0]?.content

const isSameTransfer = (a: SignedTransfer | undefined, b: SignedTransfer | undefined): boolean =>
  canonicalJson(a?.act ?? null) === canonicalJson(b?.act ?? null)

/**
 * Runs `work` for a task that comes from its deployment’s home, after recording the task’s transfer if that is new. With `isPast`, the
 * task’s terms are those of an earlier run.
 * @throws {Fault} `deployment_moved`, `task_refused`.
 */
export async function serveHome<Result>(task: HomeTask, deps: NodeDeps, work: () => Promise<Result>, isPast = false): Promise<Result> {
  const { id, transfer } = task.deployment
  const { address } = deps.node.signer
  if (deps.node.isGuest() && !(transfer && (await deps.journal.newestAct(id, address))))
    throw movedRefusal('The node serves another installation, and the deployment has not been transferred to this one.')
  if (transfer) await acceptTransfer(task, transfer, deps, isPast)
  await checkHome(task, deps)
  if (transfer) deps.node.adoptInstallation()
  const result = await work()
  // Fencing: a result is withheld if a transfer was recorded meanwhile. So the new home is told of every signature that the former one gets.
  await checkHome(task, deps)
  return result
}

async function checkHome({ deployment }: HomeTask, deps: NodeDeps) {
  const known = await newestTransfer(deployment.id, deps)
  if (known && !isSameTransfer(known, deployment.transfer)) throw alreadyMoved(known)
}

async function acceptTransfer({ deployment, signedAct, newestAct }: HomeTask, transfer: SignedTransfer, deps: NodeDeps, isPast: boolean) {
  const { nonce } = transfer.act
  const terms = await verifyTerms(signedAct, deployment, deps, isPast)
  if (!isPast && signedAct.act.nonce <= nonce && !isKeptBy(transfer.act, signedAct.act))
    throw movedRefusal('The terms are older than the deployment’s transfer, and are not those that it keeps.')
  if (newestAct && newestAct.act.nonce < nonce) throw movedRefusal('The task’s newest action is older than the deployment’s transfer.')
  if (isSameTransfer(await newestTransfer(deployment.id, deps), transfer)) return
  if (!operatorsOf(terms)) throw refuse('Only a deployment with named operators can be transferred.')
  await deps.node.admit({ deployment, terms })
  await recordTransfer(transfer, deps)
}

/**
 * Records a verified transfer if its move and its nonce are above all that the node knows, so that a withheld transfer cannot recapture a
 * deployment. @throws {Fault} `deployment_moved`, `task_refused`.
 */
export async function recordTransfer(transfer: SignedTransfer, deps: JournalDeps): Promise<void> {
  const { journal, clock } = deps
  const { address } = deps.node.signer
  const { deployment, move, nonce } = transfer.act
  // The acts are read first: a concurrent task may record this transfer, and then a later act.
  const newestAct = await journal.newestAct(deployment, address)
  const [runAct] = await journal.kept(deployment, address, 'runAct', 1)
  const known = await newestTransfer(deployment, deps)
  if (isSameTransfer(known, transfer)) return
  if (known && move <= known.act.move) throw alreadyMoved(known)
  const newer = [newestAct, runAct?.content].find(
    (seen) => seen && seen.act.nonce >= nonce && canonicalJson(seen.act) !== canonicalJson(transfer.act),
  )
  if (newer) throw movedRefusal(`The transfer is action ${nonce}, and the node has already seen action ${newer.act.nonce}.`)
  await bindNonce(deployment, address, transfer, deps)
  await journal.keep(deployment, address, 'transfer', { rank: [move, 0], content: transfer }, clock.nowMs())
  await journal.see(deployment, address, { act: nonce, terms: 0 }, clock.nowMs())
}

const alreadyMoved = ({ act }: SignedTransfer) =>
  movedRefusal(`The owner has transferred this deployment to the installation ${act.instance}.`)
