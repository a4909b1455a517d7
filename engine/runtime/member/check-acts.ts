import type { MemberTask, SeenActs } from '../../world'
import { refuse } from './refuse'
import { verifyOwner } from './verify-terms'
import type { MemberWorld } from './world'

const maxKept = 5_000

/** What each worker was last found to have been shown: the journal is written to only when something is newer, and after a start. */
const known = new WeakMap<object, Map<string, SeenActs>>()

/** A worker looks at nothing for a deployment that its owner paused or closed, nor for an older act than one it was shown. @throws {Fault} `task_refused`. */
export async function checkActs(task: MemberTask, world: MemberWorld): Promise<void> {
  const { deployment, worker, signedAct, newestAct } = task
  const { act } = newestAct
  await verifyOwner(act, newestAct, deployment, world)
  const shown = { act: act.nonce, terms: signedAct.act.nonce }
  refuseOlder(task, await see(deployment.id, worker.address, shown, world))
  if ('terms' in act && shown.terms < shown.act) throw refuse('The owner has signed newer terms for this deployment.')
  if (act.action === 'pause' || act.action === 'close') throw refuse(`The owner has ${act.action}d this deployment.`)
}

/** A worker takes no older act about a deployment than the newest that it was ever shown. @throws {Fault} `task_refused`. */
export function refuseOlder({ signedAct, newestAct }: MemberTask, seen: SeenActs): void {
  if (newestAct.act.nonce < seen.act) throw refuse(`The owner has signed a newer act about this deployment, number ${seen.act}.`)
  if (signedAct.act.nonce < seen.terms) throw refuse('The owner has signed newer terms for this deployment.')
}

async function see(deployment: `0x${string}`, worker: `0x${string}`, shown: SeenActs, { journal, clock }: MemberWorld): Promise<SeenActs> {
  const seen = known.get(journal) ?? new Map<string, SeenActs>()
  known.set(journal, seen)
  const key = `${deployment}/${worker}`
  const last = seen.get(key)
  if (last && shown.act <= last.act && shown.terms <= last.terms) return last
  const newest = await journal.see(deployment, worker, shown, clock.nowMs())
  seen.delete(key)
  seen.set(key, newest)
  const oldest = seen.keys().next()
  if (seen.size > maxKept && !oldest.done) seen.delete(oldest.value)
  return newest
}
