import type { Hex } from 'viem'
import { canonicalJson } from '../../../bricks/kit'
import type { MemberTask, SignedDelivery, StateLogEntry } from '../../interfaces'
import type { Outcome, SlotReport } from '../../protocol/attest/attestation'
import { carriedRunOf } from '../../protocol/attest/carried-state'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { termsNonceOf } from '../../protocol/deploy/terms'
import { stateHash } from '../../protocol/observe/witness'
import { createLruCachePerDeps } from '../async/lru-cache'
import { deliveryOf, isLongExpired, stateReservedFault } from '../runs/delivered'
import { hasWrite, policyOfVersion } from '../runs/policy'
import { stateUseOf } from '../runs/state'
import { targetReaderOf } from '../runs/target-reader'
import type { StateTask } from './check-state'
import type { MemberDeps } from './deps'
import { holderOf } from './identity'
import { refuse } from './refuse'
import type { VerifiedTask } from './verify-task'

const ROLLBACK_REMEDY =
  'If the installation was restored from a backup, its owner must deploy a new version that lets the state go back (stateFrom). Otherwise the coordinator is faulty or dishonest.'
const IGNORED_RUN_REMEDY = `If that run has the code state_unsaved, follow its open item first, or its work may be repeated. ${ROLLBACK_REMEDY}`

/** A state, with its place in the order of all states of its deployment. */
type Position = Pick<StateLogEntry, 'termsNonce' | 'version' | 'stateHash'> & {
  /** Whether the state is only acceptable because of the owner’s `stateFrom`. */
  isReset: boolean
}

/** The members of one process share each check, so that a committee of n costs one round of queries. */
const checks = createLruCachePerDeps<Promise<void>>(5_000)

/**
 * Rollback protection for a workflow’s state: refuses a state that is older than one this member has started from, or that ignores a
 * report which it has signed. Pass the `outcome` before signing it, so that its reports are recorded first.
 * @throws {Fault} `task_refused`; `state_reserved`, which is retryable.
 */
export async function advanceStateLog(task: MemberTask, verified: VerifiedTask, deps: MemberDeps, outcome?: Outcome): Promise<void> {
  const { bundle, catalogue } = verified
  const policy = policyOfVersion(catalogue, verified)
  if (policy.state === 'none') return
  const position = positionOf(task, verified)
  const isAnswer = (node: string) => bundle.content.settlements.some((point) => point.node === node && point.answer)
  const toDelivery = (report: SlotReport): SignedDelivery => {
    const delivery = deliveryOf(report, task.prepared)
    const isOnlyWrite = delivery.isFeed && hasWrite(policy, report, 'isAtMostOnce')
    return { ...delivery, ...(isAnswer(report.node) && { isAnswer: true }), ...(isOnlyWrite && { isOnlyWrite }) }
  }
  const deliveries = outcome && stateUseOf(policy, outcome, task.state) !== 'reusable' ? outcome.reports.map(toDelivery) : []
  const key = canonicalJson([task.run.id, position, task.state.proof?.run ?? null, outcome?.outcomeDigest ?? null, deliveries])
  const isOutbox = !policy.awaitsRecordedCalls
  await checks(deps).once(key, () => append(task, { ...position, isOutbox }, deliveries, deps))
}

/** Applies the same protection to a state that is sent outside a run. @throws {Fault} `task_refused`, `state_reserved`. */
export const logStartingState = async (task: StateTask, terms: DeploymentTerms, deps: MemberDeps): Promise<void> =>
  append(task, positionOf(task, { terms }), [], deps)

/** Returns the place of a task’s state in the order of states. @throws {Fault} `task_refused`. */
export function positionOf({ state, signedAct }: StateTask, { terms }: Pick<VerifiedTask, 'terms'>): Position {
  const { version, values, proof } = state
  const identity = { version, stateHash: stateHash(version, values) }
  const signedTermsNonce = (version > 0 && proof && termsNonceOf(proof.signedAct.act)) || 0
  const { nonce } = signedAct.act
  if (terms.stateFrom === undefined || signedTermsNonce === nonce) return { ...identity, termsNonce: signedTermsNonce, isReset: false }
  if (version !== terms.stateFrom) throw refuse(`The owner signed to continue from state version ${terms.stateFrom}, not ${version}.`)
  // The owner’s signature ranks this state above every state that was signed under earlier terms.
  return { ...identity, termsNonce: nonce, isReset: true }
}

/** Returns 0 if a state is that of the log’s last entry, and a positive number if it is newer. @throws {Fault} `task_refused` otherwise. */
export function compareWithLog(position: Omit<Position, 'isReset'>, last: StateLogEntry | null): number {
  if (!last) return 1
  const order = position.termsNonce - last.termsNonce || position.version - last.version
  if (order < 0) throw refuse(`The state is older than one that this worker has already used, version ${last.version}.`, ROLLBACK_REMEDY)
  // Two runs from one state leave two states of the next version. Switching between them would undo what one of the runs did.
  if (order === 0 && position.stateHash !== last.stateHash)
    throw refuse(`This worker has already used another state of version ${last.version}.`, ROLLBACK_REMEDY)
  return order
}

const isCarried = ({ deployment, state }: StateTask, { termsNonce }: Pick<Position, 'termsNonce'>): boolean =>
  state.proof?.run === carriedRunOf(deployment.id, termsNonce)

async function append(
  task: StateTask & Partial<Pick<MemberTask, 'run'>>,
  { isReset, isOutbox = false, ...position }: Position & { isOutbox?: boolean },
  deliveries: SignedDelivery[],
  deps: MemberDeps,
) {
  const { journal, clock } = deps
  const holder = holderOf(deps)
  for (;;) {
    const last = await journal.latestStateEntry(task.deployment.id, holder)
    const order = compareWithLog(position, last)
    // A coordinator could keep the signed state of simulated workers back, and later replace the operators’ own state with it.
    if (order > 0 && !isReset && last && (last.version > 0 || last.run) && isCarried(task, position))
      throw refuse(`This node has already used state version ${last.version}, so it takes over no state of simulated workers.`)
    const isNewReset = isReset && order > 0
    // A reset is only recorded once it has consequences. If its runs fail, the owner’s next version can still use the earlier state.
    if (isNewReset && deliveries.length === 0) return
    // Only another run may replace the record of the reports that were signed from this state.
    if (order === 0 && !task.run) return
    const isSameRun = order === 0 && last?.run === task.run?.id
    // The state that a run has left records its call, so a run with an outbox cannot repeat it.
    const isRecorded = isOutbox && order > 0 && task.state.proof?.run === last?.run
    if (last?.run && !isSameRun && !isNewReset && !isRecorded) await checkUndelivered(task, { ...last, run: last.run }, order === 0, deps)
    const earlier = isSameRun && last ? last.deliveries : []
    const added = deliveries.filter((one) => !earlier.some((other) => canonicalJson(other) === canonicalJson(one)))
    if (order === 0 && added.length === 0 && (isSameRun || last?.run === null)) return
    const all = [...earlier, ...added]
    const entry = { ...position, seq: (last?.seq ?? 0) + 1, run: all.length > 0 && task.run ? task.run.id : null, deliveries: all }
    if (await journal.appendStateEntry(task.deployment.id, holder, entry, clock.nowMs())) return
  }
}

/**
 * Refuses a state that ignores the run in `last` if one of that run’s reports has been delivered. While one of its calls can still be
 * delivered, the member signs nothing, because a coordinator could collect two payouts and send both later. Without an outbox, that also holds
 * for the state that the run has left: Perform once lets the next call pass if the contract is still due.
 */
async function checkUndelivered(task: StateTask, last: StateLogEntry & { run: Hex }, isSameState: boolean, deps: MemberDeps) {
  const { state, deployment } = task
  const isNextState = state.version === last.version + 1
  const isIgnored = isSameState || state.proof?.run !== last.run
  const runRef = { deployment: deployment.id, run: last.run }
  for (const delivery of last.deliveries) {
    const isCall = !delivery.isFeed || delivery.isOnlyWrite === true
    // A request accepts only one answer, and another transaction may have provided it.
    const isRelevant = isSameState || (isNextState && isCall && (isIgnored || !delivery.isAnswer))
    if (!isRelevant || spansRestore(delivery, deps)) continue
    const reader = targetReaderOf(deps, delivery.chain)
    // A chain that is down must not stop a deployment that has left it.
    if (!isIgnored && isLongExpired(delivery, deps.clock.nowMs()) && !(await reader?.outlivesExpiry(delivery).catch(() => false))) continue
    if (!reader && isCall && isIgnored && 'node' in deps)
      throw refuse(`This node cannot check run ${last.run} on ${delivery.chain}.`, 'Give the node an RPC URL for that chain.')
    if (!reader || (!isIgnored && (await reader.isDelivered(runRef, delivery)))) continue
    const afterExpiry = isCall ? await reader.wasDelivered(runRef, delivery) : undefined
    if (isIgnored && (afterExpiry ?? (await reader.isDelivered(runRef, delivery))))
      throw refuse(`The state ignores run ${last.run}, whose report was delivered on ${delivery.chain}.`, IGNORED_RUN_REMEDY)
    if (isCall && afterExpiry === undefined) throw stateReservedFault(last.run, delivery)
  }
}

/**
 * Whether simulated workers signed a report just before a backup that was later restored. The backup may lack the signatures that prove the
 * run’s state, and deployments on the v1 anchor have no `stateFrom`, so refusing would stop the deployment for ever.
 */
const spansRestore = ({ observedAtMs, validUntilMs }: SignedDelivery, deps: MemberDeps): boolean =>
  !('node' in deps) && (deps.vault.gaps ?? []).some(({ fromMs, toMs }) => observedAtMs <= toMs && validUntilMs >= fromMs)
