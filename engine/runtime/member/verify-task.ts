import { canonicalJson, formatDuration } from '../../../bricks/kit'
import type { MemberTask, StateProof } from '../../interfaces'
import { explainInvalidEventRetry } from '../../protocol/attest/check-event-retry'
import { withGasPerFeed } from '../../protocol/attest/group-writes'
import { explainInvalidRelease } from '../../protocol/attest/releases'
import { findRereadingObstacle, isRereading, REREADING_REFUSED } from '../../protocol/attest/rereading'
import { bundleOfRun } from '../../protocol/attest/retry'
import { retriesEvent } from '../../protocol/chain-watch/event-retry'
import { type DeploymentTerms, hasValues, startsRun } from '../../protocol/deploy/act'
import { generationOf } from '../../protocol/deploy/terms'
import { MAX_ACT_LIFE_MS } from '../../protocol/deploy/verify-act'
import { runIdOf } from '../../protocol/observe/witness'
import { explainInvalidLateRun, paysPayday } from '../../protocol/paydays/late-run'
import { isFoundedBy } from '../../protocol/polkadot/accounts'
import { epochMs, epochOf, explainInvalidTrigger, OLDEST_DUE_MS, type Trigger, triggerOf } from '../../protocol/schedule/due'
import { requestContractOf } from '../../protocol/settle/answers/request-contract'
import type { Bundle } from '../../workflow/bundle/bundle'
import { assertKnownBricks } from '../../workflow/bundle/known-bricks'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { isHeld, migrateBundle } from '../../workflow/bundle/migrate-bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { findUnverifiedMisuses, wiredStepsOf } from '../../workflow/compile/unverified'
import { createLruCache } from '../async/lru-cache'
import { HELD_RUN } from '../runs/held-version'
import { resolveTargets } from '../runs/targets'
import { checkCommittee } from './check-committee'
import { checkState } from './check-state'
import type { MemberDeps } from './deps'
import { createIdentityMemo } from './identity-memo'
import { checkJournalAge } from './journal-age'
import { checkQueuedStart } from './queue/check-queued-start'
import { verifyRetry } from './queue/verify-retry'
import { CHECK_CLOCKS, refuse } from './refuse'
import { verifyOwner, verifyTerms } from './verify-terms'

/** How far a run’s due time may be ahead of the worker’s clock. */
const MAX_CLOCK_SKEW_MS = 30_000
const OLDEST_MANUAL_MS = OLDEST_DUE_MS + epochMs

/**
 * The result of verifying a task. The owner signed `bundle` and `terms`, while `catalogue` and `trigger` are derived from the bundle.
 * Verification also confirms that this worker is in the committee that the terms name or draw.
 */
export interface VerifiedTask {
  bundle: Bundle
  /** The brick definitions that the bundle uses. */
  catalogue: Catalogue
  terms: DeploymentTerms
  trigger: Trigger
  /** How long after its due time the run is accepted, in ms. */
  maxAgeMs: number
  /** Whether the `deliveryMultiplier` of the run’s targets differs from their chains’ current setting. */
  hasOtherGas: boolean
  /** The task’s state, with only the valid signatures in its proof. */
  state: StateProof
}

const MAX_CACHED_BUNDLE_LENGTH = 20_000
const bundles = createLruCache<Bundle>(1_000)
/** A bundle’s prepared programs are cached per catalogue, so a new catalogue for every run would prepare them again. */
const memoizeBricks = createIdentityMemo<Pick<VerifiedTask, 'bundle' | 'catalogue'>>()
const memoizeVerification = createIdentityMemo<VerifiedTask>()

/** Returns the parts of a task that are the same for all members, as a memoization key. */
export const sharedParts = ({ prepared, draw, run, deployment, signedAct, bundleText, state }: MemberTask, deps: MemberDeps) =>
  [prepared, draw, run, deployment, signedAct, bundleText, state, deps] as const

/** What a later step of a run may tolerate, because a quorum has already checked it. */
export interface VerifyTolerances {
  /** How much older than usual the run’s trigger may be, in ms. */
  graceMs?: number
  /** Accepts any delivery multiplier. Only for a step that signs no report. */
  ignoresGas?: boolean
  /** Accepts acts that were signed for one of the deployment’s former installations. Only for a step that signs no report. */
  isPast?: boolean
}

/**
 * Verifies everything in a task that a dishonest coordinator could forge, before any work is done.
 * @throws {Fault} `task_refused`.
 */
export async function verifyTask(
  task: MemberTask,
  deps: MemberDeps,
  { graceMs = 0, ignoresGas = false, isPast = false }: VerifyTolerances = {},
): Promise<VerifiedTask> {
  const { worker, prepared } = task
  checkTime(task, OLDEST_DUE_MS + graceMs, deps)
  const verified = await memoizeVerification([...sharedParts(task, deps), isPast], () => verifyShared(task, deps, isPast))
  // A past run still proves its state, and performs the effects that no changed brick leads to.
  if (isHeld(verified.bundle) && !isPast) throw refuse(HELD_RUN.reason, HELD_RUN.remedy)
  if (verified.hasOtherGas && !ignoresGas)
    throw refuse('The chain’s setting “Gas multiplier” was changed during this run.', 'The next run uses the new value.')
  if (!prepared.committee.members.some(({ index, address }) => index === worker.index && address === worker.address))
    throw refuse(`Worker ${worker.operator ?? worker.index} is not in the committee.`)
  checkTime(task, verified.maxAgeMs + graceMs, deps)
  if ('node' in deps) checkJournalAge(task, verified.trigger, deps.node.journalSinceMs)
  return verified
}

async function verifyShared(task: MemberTask, deps: MemberDeps, isPast: boolean): Promise<VerifiedTask> {
  const { run, deployment, prepared } = task
  const terms = await verifyTerms(task.signedAct, deployment, deps, isPast)
  const read = () => readBundle(task.bundleText, terms.bundleId)
  // Any key can sign a bundle, and a node has not applied its policy yet, so large ones must not fill its memory.
  const isCached = !('node' in deps) || task.bundleText.length <= MAX_CACHED_BUNDLE_LENGTH
  const signedBundle = isCached ? bundles.once(`${terms.bundleId}/${task.bundleText}`, read) : read()
  if ('node' in deps) await deps.node.admit({ deployment, terms, bundle: signedBundle })
  if (run.id !== runIdOf(deployment.id, run.triggerKey)) throw refuse('The run’s id is not that of its trigger.')
  const { bundle, catalogue } = await memoizeBricks([signedBundle, deps], async () => {
    const bricks = await deps.bricksOf(signedBundle)
    const migrated = migrateBundle(signedBundle, bricks)
    if ('node' in deps) assertKnownBricks(migrated, bricks, 'the workflow')
    // A bundle need not come from the compiler, so this rule is checked again.
    const [misuse] = findUnverifiedMisuses(wiredStepsOf(migrated.content.plan.steps, bricks))
    if (misuse) throw refuse(misuse.message, 'Correct the workflow, and deploy a new version.')
    return { bundle: migrated, catalogue: bricks }
  })
  const trigger = await verifyTrigger(task, { bundle, catalogue, terms }, deps, isPast)
  for (const release of prepared.releases ?? []) {
    await verifyOwner(release.act, release, deployment, deps, isPast)
    const reason = explainInvalidRelease(release.act, task.signedAct.act.nonce, bundle.content, catalogue)
    if (reason) throw refuse(reason)
  }
  const maxAgeMs = checkQueuedStart(task, { bundle, catalogue, terms, trigger }, deps.clock.nowMs())
  if (run.epoch !== epochOf(prepared.queue?.startedMs ?? run.dueMs)) throw refuse('The run’s epoch is not that of its trigger’s time.')
  await checkCommittee(task, terms, deps)

  const versions = Object.fromEntries(
    Object.values(prepared.targets).flatMap((list) => list.map(({ chain, setVersion }) => [chain, setVersion])),
  )
  const signed = resolveTargets(bundle.content, terms, deployment.id, deps.chains, versions, prepared.accounts)
  const targets = withGasPerFeed(signed, Object.values(prepared.targets).flat())
  if (!Object.values(prepared.accounts ?? {}).every((account) => isFoundedBy(account, deployment)))
    throw refuse('The deployment’s account was not created by its founders.')
  const differs = (expected: typeof targets) => canonicalJson(expected) !== canonicalJson(prepared.targets)
  const hasOtherGas = differs(targets) && (generationOf(terms) === 2 || differs(withoutForkGas(targets, deps)))
  if (hasOtherGas && (generationOf(terms) === 2 || serializeWithoutMultiplier(targets) !== serializeWithoutMultiplier(prepared.targets)))
    throw refuse('The targets are not those that the owner signed.')
  return { bundle: bundleOfRun(bundle, run), catalogue, terms, trigger, maxAgeMs, hasOtherGas, state: await checkState(task, deps) }
}

/** Returns first-generation targets as releases before 0.4.0 prepared them, so that a run in progress survives the upgrade. */
const withoutForkGas = (targets: ReturnType<typeof resolveTargets>, { chains }: MemberDeps): typeof targets =>
  Object.fromEntries(
    Object.entries(targets).map(([node, list]) => [
      node,
      list.map((target) => {
        const { deliveryMultiplier: _, ...plain } = target
        return chains.get(target.chain)?.settings.gas.deliveryMultiplier === undefined ? plain : target
      }),
    ]),
  )

/** Serializes targets without `deliveryMultiplier`, the only field that an admin can change while a run on the v1 anchor is in progress. */
const serializeWithoutMultiplier = (targets: ReturnType<typeof resolveTargets>): string =>
  canonicalJson(
    Object.keys(targets)
      .sort()
      .map((node) => [node, (targets[node] ?? []).map((target) => ({ ...target, deliveryMultiplier: 1 }))]),
  )

async function verifyTrigger(
  task: MemberTask,
  { bundle, catalogue, terms }: Pick<VerifiedTask, 'bundle' | 'catalogue' | 'terms'>,
  deps: MemberDeps,
  isPast: boolean,
): Promise<Trigger> {
  const { run, deployment } = task
  const trigger = triggerOf(bundle.content, catalogue, deployment.id, requestContractOf(bundle.content, terms, deployment.id))
  if (!trigger || (trigger.witness === 'refetched' && !trigger.watch)) throw refuse('This worker does not know how to check the trigger.')
  if (trigger.witness === 'gateway' && !bundle.content.permissions.gatewayTrust)
    throw refuse('The owner did not sign to trust the gateway.')
  if (isRereading(run) && findRereadingObstacle(trigger, bundle.content, catalogue)) throw refuse(REREADING_REFUSED)
  // Apart from that, a rereading is verified as a manual run.
  const retryAct = run.act?.act.action === 'retry' && !isRereading(run) ? run.act.act : undefined
  const reason = paysPayday(retryAct)
    ? explainInvalidLateRun(trigger, retryAct, run)
    : retriesEvent(retryAct)
      ? explainInvalidEventRetry(trigger, retryAct, run)
      : retryAct
        ? undefined
        : explainInvalidTrigger(trigger, run)
  if (reason) throw refuse(reason)
  if (run.act === null) return trigger
  const { act } = run.act
  const remainingMs = act.expiryMs - run.dueMs
  if (!startsRun(act)) throw refuse('The signed action did not request this run.')
  if (act.action === 'release' && act.termsNonce !== task.signedAct.act.nonce) throw refuse('The release is for another version.')
  if (remainingMs < 0 || remainingMs > MAX_ACT_LIFE_MS) throw refuse('The signed action was not valid at the run’s time.')
  await verifyOwner(act, run.act, deployment, deps, isPast)
  if (!retryAct || retriesEvent(retryAct) || paysPayday(retryAct)) return trigger
  await verifyRetry(task, retryAct, terms, deps)
  // The owner starts a retry, whatever the workflow’s trigger is.
  return { ...trigger, delivery: null, watch: null }
}

/**
 * Refuses a run that is due in the future by this worker’s clock, or was due too long ago. `maxAgeMs` applies to a manual run only if it
 * has values.
 */
function checkTime({ run }: MemberTask, maxAgeMs: number, deps: MemberDeps) {
  const lateMs = deps.clock.nowMs() - run.dueMs
  if (lateMs < -MAX_CLOCK_SKEW_MS) throw refuse('The run is due in the future.', CHECK_CLOCKS)
  // Retention may delete the journal rows of simulated workers, after which only its age prevents the repeat of a manual run.
  if (run.act !== null && !('node' in deps) && lateMs > OLDEST_MANUAL_MS)
    throw refuse(`The run was requested more than ${formatDuration(OLDEST_MANUAL_MS)} ago.`, 'Start a new run.')
  if (hasValues(run.act?.act) && lateMs > maxAgeMs)
    throw refuse(`The run’s values have waited for more than ${formatDuration(maxAgeMs)}.`, 'Enter the current values again.')
  if (run.act === null && lateMs > maxAgeMs)
    throw refuse(
      `The run was due too long ago: its trigger allows a delay of ${formatDuration(maxAgeMs)}.`,
      'The engine, its database or the chain was unavailable for longer than that. Send the message again, or wait for the next run.',
    )
}
