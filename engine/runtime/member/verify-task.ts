import { canonicalJson } from '../../../bricks/kit'
import type { Bundle } from '../../bundle/bundle'
import { readBundle } from '../../bundle/make-bundle'
import { quorumOf } from '../../committee/committee'
import type { Catalogue } from '../../compile/resolve'
import type { DeploymentTerms } from '../../deploy/act'
import { MAX_ACT_LIFE_MS } from '../../deploy/verify-act'
import { runIdOf } from '../../observe/witness'
import { epochOf, OLDEST_DUE_MS, refuseTrigger, type Trigger, triggerOf } from '../../schedule/due'
import type { MemberTask } from '../../world'
import { createLruCache } from '../async/lru-cache'
import { resolveTargets } from '../runs/targets'
import { checkDrawn } from './check-drawn'
import { checkState } from './check-state'
import { refuse } from './refuse'
import { createShown } from './shown'
import { verifyOwner, verifyTerms } from './verify-terms'
import type { MemberWorld } from './world'

/** How far a trigger’s time may lie ahead of a worker’s clock, ms. */
const maxAheadMs = 30_000

/** A task that holds: what the owner signed, and that this worker is asked as a member of the right committee. */
export interface Verified {
  bundle: Bundle
  /** Its bricks. */
  catalogue: Catalogue
  terms: DeploymentTerms
  trigger: Trigger
}

const bundles = createLruCache<Bundle>(1_000)
const whole = createShown<Verified>()

/** What of a task is the same for all members. */
export const sharedParts = ({ prepared, draw, run, deployment, signedAct, bundleText, state }: MemberTask, world: MemberWorld) =>
  [prepared, draw, run, deployment, signedAct, bundleText, state, world] as const

/** Checks everything a coordinator could have made up, before a worker lifts a finger for it. @throws {Fault} `task_refused`. */
export async function verifyTask(task: MemberTask, world: MemberWorld): Promise<Verified> {
  const { worker, prepared } = task
  checkTime(task, OLDEST_DUE_MS, world)
  const verified = await whole(sharedParts(task, world), () => verifyShared(task, world))
  if (!prepared.committee.members.some(({ index }) => index === worker.index))
    throw refuse(`Worker ${worker.index} is not in the committee.`)
  checkTime(task, verified.trigger.freshMs, world)
  return verified
}

async function verifyShared(task: MemberTask, world: MemberWorld): Promise<Verified> {
  const { run, deployment, prepared } = task
  const terms = await verifyTerms(task.signedAct, deployment, world)
  const bundle = bundles.once(`${terms.bundleId}/${task.bundleText}`, () => readBundle(task.bundleText, terms.bundleId))
  if (run.id !== runIdOf(deployment.id, run.triggerKey)) throw refuse('The run’s id is not that of its trigger.')
  const catalogue = await world.bricksOf(bundle)
  const trigger = await verifyTrigger(task, bundle, catalogue, world)
  if (run.epoch !== epochOf(run.dueMs)) throw refuse('The run’s epoch is not that of its trigger’s time.')
  const { randomness, epochBlock, committee } = prepared
  await checkDrawn({ epoch: run.epoch, randomness, epochBlock, draw: task.draw, members: committee.members }, terms, deployment, world)
  const { n, f, q } = quorumOf(terms.committee.n)
  if (committee.n !== n || committee.f !== f || committee.q !== q) throw refuse('The quorum is not that of the committee’s size.')

  const versions = Object.fromEntries(
    Object.values(prepared.targets).flatMap((list) => list.map(({ chain, setVersion }) => [chain, setVersion])),
  )
  const targets = resolveTargets(bundle.content, terms, deployment.id, world.chains, versions)
  if (canonicalJson(targets) !== canonicalJson(prepared.targets)) throw refuse('The targets are not those that the owner signed.')
  await checkState(task, world)
  return { bundle, catalogue, terms, trigger }
}

async function verifyTrigger({ run, deployment }: MemberTask, bundle: Bundle, catalogue: Catalogue, world: MemberWorld): Promise<Trigger> {
  const trigger = triggerOf(bundle.content, catalogue, deployment.id)
  if (!trigger || (trigger.witness === 'refetched' && !trigger.watch)) throw refuse('This worker does not know how to check the trigger.')
  if (trigger.witness === 'gateway' && !bundle.content.permissions.gatewayTrust)
    throw refuse('The owner did not sign to trust the gateway.')
  const reason = refuseTrigger(trigger, run)
  if (reason) throw refuse(reason)
  if (run.act === null) return trigger
  const { act } = run.act
  const lived = act.expiryMs - run.dueMs
  if (act.action !== 'run') throw refuse('The run was not asked for by its act.')
  if (lived < 0 || lived > MAX_ACT_LIFE_MS) throw refuse('The run’s time is not one at which its act was good.')
  await verifyOwner(act, run.act, deployment, world)
  return trigger
}

/** The run is due about now, by this worker’s clock. */
function checkTime({ run }: MemberTask, oldestMs: number, { clock }: MemberWorld) {
  const lateMs = clock.nowMs() - run.dueMs
  if (lateMs < -maxAheadMs) throw refuse('The run is due later than now.')
  if (run.act === null && lateMs > oldestMs) throw refuse('The run was due too long ago for its trigger.')
}
