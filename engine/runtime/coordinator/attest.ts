import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RunChange } from '../../interfaces'
import type { Agreement } from '../../protocol/agree/agreement'
import { commonCause } from '../../protocol/agree/common-cause'
import { timesOf } from '../../protocol/agree/observation-times'
import { effectRowsOf, idleWrites } from '../../protocol/attest/after-write'
import type { Attestation, Outcome } from '../../protocol/attest/attestation'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { isBlockedSkip } from '../../protocol/attest/tail-failures'
import { isOperator } from '../../protocol/committee/committee'
import type { EnclavePolicy } from '../../protocol/deploy/enclave-policy'
import type { NewRunEvent } from '../../protocol/record/events'
import { checkStoredQuote } from '../../protocol/record/evidence-quotes'
import { RUN_KINDS } from '../../protocol/record/run-status'
import { monotonicClock } from '../async/monotonic-clock'
import type { RuntimeDeps } from '../deps'
import { digestsOf } from '../member/attest'
import { invalidateCatchUp } from '../recovery/catch-up'
import { endRun, joinSentences } from '../runs/finish'
import type { AttestedRun, PreparedRun, SharedTask } from '../runs/load'
import { agreementOf, outcomeOf } from '../runs/outcome'
import { recordFaults } from '../runs/safe/fault-items'
import { hasUnreportedRows } from '../runs/safe/unpaid-summary'
import { statesOf } from '../runs/state'
import { skipHandledRun } from './already-handled'
import {
  askMembers,
  countPendingMembers,
  describeAbsentOperators,
  describeFailedOperators,
  describePendingMembers,
  type MemberRefusal,
  type MemberResponse,
  type MemberResponses,
  memberFailures,
  OPERATOR_REMEDY,
  slowRemedy,
} from './ask-members'
import { effectsOf } from './effects/effect'
import { recordEquivocation } from './equivocation'
import { cancelHeldRun } from './hold-calls'
import { cancelLateMessage, recordFeedMessages } from './late-message'
import { addressTask, memberTask } from './member-task'
import { whyExpiredInOutage } from './outage'
import { describeUnminedBaseline } from './pending-writes'
import { settleAttested } from './settle'

/** Once a quorum has signed, the remaining signatures are awaited for this long. They usually arrive at almost the same time. */
const STRAGGLER_WAIT_MS = 20
/** Nodes are further apart. Without a longer wait, the evidence of nearly every run would lack an honest operator’s signature. */
const OPERATOR_STRAGGLER_WAIT_MS = 250
/** The longest single wait. Deadlines are rechecked this often, because the system clock may be changed. */
const MAX_WAIT_MS = 5_000

/**
 * Steps 5 and 6 of a run: sends the agreed set of observations to every member and collects their attestations. Once a quorum has signed,
 * it settles the reports or ends the run, and stores the attestations in the same transaction.
 * `isFresh` means that no attestation can be stored yet. Returns the run if it still has settlements or effects to process, else null.
 */
export async function attest(deps: RuntimeDeps, loaded: PreparedRun, task: SharedTask, isFresh: boolean): Promise<AttestedRun | null> {
  const { run, terms } = loaded
  const { committee } = run.prepared
  const resumedMs = deps.clock.nowMs()
  const [agreement, outcome, stored] = await Promise.all([
    agreementOf(deps, run.id),
    outcomeOf(deps, loaded),
    isFresh ? [] : deps.store.attestations(run.id),
  ])
  if (await cancelLateMessage(deps, loaded, outcome)) return null
  // Members may have signed a run that is resumed, so its calls are only held when they are sent.
  if (isFresh && (await cancelHeldRun(deps, loaded, outcome))) return null
  const signed = new Set(stored.map(({ worker }) => worker))
  const waitsForNodes = committee.members.some(isOperator) && RUN_KINDS[run.kind].isQueued

  /** A queued run asks a silent node again while a quorum is possible, because no later run would do its work. */
  function retryIfSilent(error: unknown): never {
    const { code, message, remedy } = Fault.from(error)
    const isQuorumPossible = responses.refusals.length <= committee.n - committee.q
    if (waitsForNodes && code === 'worker_silent' && isQuorumPossible) throw new Fault(code, message, { remedy, retry: true, cause: error })
    throw error
  }

  const responses: MemberResponses<Attestation[]> = askMembers(
    committee.members.filter(({ address }) => !signed.has(address)),
    deps.clock,
    // Repeating this request after a crash is safe: a member returns the signatures that it gave before.
    async (worker) => {
      // The quote is checked before the request, because anybody who holds a quorum of signatures can deliver the report.
      if (terms.enclave) await requireQuote(deps, worker.address, terms.enclave, agreement.nowMs)
      const addressed = addressTask(deps, task, worker)
      const answer = await addressed.member.attest(addressed.task, agreement).catch(retryIfSilent)
      if (answer.length === outcome.reports.length + 1) return verifiedAttestations(answer, outcome, run.id, worker.address, deps)
      const runContext = { deployment: run.deploymentId, run: run.id, bundle: loaded.bundle.digest, setHash: agreement.setHash }
      // Operators have no simulated stake to slash.
      if (!isOperator(worker)) await recordEquivocation(deps, worker, answer, outcome, runContext)
      throw mismatchFault()
    },
  )
  try {
    await waitForQuorum(deps, loaded, responses, agreement, committee.q - signed.size)
    const attestations = responses.answers.flatMap(({ answer }) => answer)
    const attested = [...stored, ...attestations]
    const change = { attestations, events: [...responses.answers.flatMap(receivedEvents), ...responses.refusals.flatMap(refusalEvent)] }
    if (signed.size + responses.answers.length >= committee.q) return await conclude(deps, loaded, task, outcome, attested, change)
    invalidateCatchUp(deps, run.deploymentId)
    const ageMs = resumedMs - agreement.nowMs
    // Observations that had expired before the run was created were made for a former installation, as when events are backfilled.
    if (RUN_KINDS[run.kind].isQueued && agreement.nowMs + terms.validityMs < run.createdMs) {
      await skipHandledRun(deps, loaded, Math.min(...timesOf(agreement.set)), change)
      return null
    }
    const why =
      !isFresh && ageMs > terms.validityMs
        ? whyExpiredInOutage(ageMs, terms.validityMs)
        : explainShortfall(deps, loaded, responses, agreement, signed.size)
    // A member that has withheld its signature can still deliver the reports, so the run is claimed again to follow them.
    await endRun(deps, run, 'failed', why, { ...change, ...(outcome.reports.length > 0 && { wakeMs: deps.clock.nowMs() }) })
    return null
  } finally {
    responses.stop()
  }
}

/**
 * Refuses a member whose signature would not count in the evidence of a run that was agreed at `agreedMs`. Missing collateral is a
 * transient fault, because the engine fetches it only after a deployment has named the node.
 * @throws {Fault} `enclave_collateral`, and those of `checkStoredQuote`.
 */
async function requireQuote(
  { store, loadQuoteVerifier }: RuntimeDeps,
  operator: Hex,
  policy: EnclavePolicy,
  agreedMs: number,
): Promise<void> {
  const [stored = { operator, claim: null, collateral: null }] = await store.enclaveClaims([operator], agreedMs)
  if (stored.claim && !stored.collateral)
    throw new Fault('enclave_collateral', 'The installation has not been able to fetch Intel’s collateral for the node’s quote.', {
      remedy: 'An admin should read the engine’s log, and check PHAT_COLLATERAL_URL.',
      retry: true,
    })
  checkStoredQuote(stored, policy, await loadQuoteVerifier())
}

/** Waits until `need` members have signed, no member can still respond, or both the report’s validity and `attestMs` have run out. */
async function waitForQuorum(
  deps: RuntimeDeps,
  { terms }: PreparedRun,
  responses: MemberResponses<Attestation[]>,
  agreement: Agreement,
  need: number,
) {
  const nowMs = monotonicClock(deps.clock)
  const deadlineMs = nowMs() + deps.timeouts.attestMs
  const endMs = Math.max(deadlineMs, agreement.nowMs + terms.validityMs)
  while (responses.answers.length < need && countPendingMembers(responses) > 0 && nowMs() < endMs)
    await responses.changed(Math.min(endMs - nowMs(), MAX_WAIT_MS))
  const waitMs = 'operators' in terms.committee ? OPERATOR_STRAGGLER_WAIT_MS : STRAGGLER_WAIT_MS
  for (const untilMs = nowMs() + waitMs; responses.working > 0 && nowMs() < untilMs; ) await responses.changed(untilMs - nowMs())
}

/** Returns this member’s valid signature for each digest of the outcome, and ignores any others. Throws if one is missing. */
function verifiedAttestations(
  signed: readonly Attestation[],
  outcome: Outcome,
  run: Hex,
  worker: Hex,
  { recover }: RuntimeDeps,
): Attestation[] {
  const found = digestsOf(outcome).flatMap(({ slot, digest }) =>
    signed
      .filter((one) => one.slot === slot && one.digest === digest && one.worker === worker && recover(digest, one.signature) === worker)
      .slice(0, 1)
      .map(({ signature }) => ({ run, worker, slot, digest, signature })),
  )
  if (found.length === outcome.reports.length + 1) return found
  throw mismatchFault()
}

const mismatchFault = (): Fault =>
  new Fault('attestation_differs', 'The worker signed a result that does not follow from the observations.', {
    remedy: 'No action is needed: the signature is ignored.',
  })

const receivedEvents = ({ answer, atMs }: MemberResponse<Attestation[]>): NewRunEvent[] =>
  answer.map(({ worker, slot, digest, signature }) => ({ type: 'attestation.received', data: { worker, slot, digest, signature }, atMs }))

const refusalEvent = ({ worker, fault, atMs }: MemberRefusal): NewRunEvent[] =>
  fault.code === 'worker_silent'
    ? []
    : [{ type: 'observation.rejected', data: { worker: worker.address, reason: `Does not attest: ${fault.message}` }, atMs }]

function explainShortfall(
  deps: RuntimeDeps,
  { run, terms }: PreparedRun,
  responses: MemberResponses<Attestation[]>,
  agreement: Agreement,
  before: number,
) {
  const { committee } = run.prepared
  const count = `${before + responses.answers.length} of ${committee.n} members attested the report; ${committee.q} are needed.`
  const isPending = countPendingMembers(responses) > 0
  const hasOperators = committee.members.some(isOperator)
  if (!hasOperators && !isPending && deps.clock.nowMs() >= agreement.nowMs + terms.validityMs)
    return { reason: `${count} The report expired before more members signed.`, code: 'machine_slow', remedy: slowRemedy }
  const cause = commonCause(memberFailures(responses), committee)
  // Attesting is pure computation without I/O, so a member that is still working is limited by this machine.
  const isHostOverloaded = !hasOperators && responses.working > 0 && !cause
  const reason = joinSentences([
    cause?.message ?? '',
    count,
    describeFailedOperators(responses),
    describeAbsentOperators(responses),
    isPending ? describePendingMembers(responses, isHostOverloaded) : '',
  ])
  if (isHostOverloaded) return { reason, code: 'machine_slow', remedy: slowRemedy }
  const missing = hasOperators
    ? OPERATOR_REMEDY
    : 'Check which members are missing: they may be unreachable, or have signed for another set.'
  return { reason, code: 'attestation_shortfall', remedy: cause?.remedy ?? missing }
}

/** A write without a report gets a row only if it has something to report, so that an idle poll ends at once. */
async function listEffectRows(deps: RuntimeDeps, loaded: PreparedRun, outcome: TailResult): Promise<string[]> {
  const silent = new Set<string>()
  for (const node of idleWrites(loaded.bundle, outcome.traces))
    if (!(await hasUnreportedRows(deps, loaded, outcome, node))) silent.add(node)
  return effectRowsOf(loaded.bundle, outcome).filter((step) => !silent.has(step))
}

async function conclude(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  task: SharedTask,
  outcome: TailResult,
  attested: Attestation[],
  change: Pick<RunChange, 'attestations' | 'events'>,
): Promise<AttestedRun | null> {
  const { run } = loaded
  await recordFeedMessages(deps, loaded, outcome)
  const effects = outcome.kind === 'fail' ? {} : effectsOf(await listEffectRows(deps, loaded, outcome))
  const { reason, code, remedy, blockedFeeds } = outcome
  const why = {
    reason,
    ...(code === undefined ? {} : { code }),
    ...(remedy === undefined ? {} : { remedy }),
    ...(blockedFeeds && { blockedFeeds }),
  }
  if (outcome.kind === 'fail') {
    await endRun(deps, run, 'failed', why, { ...change, ...(await recordFaults(deps, loaded, outcome)) })
    return null
  }
  // A run that skips its write but has effects is `settling` too, because a failed effect fails the run.
  if (outcome.kind === 'settle' || effects.effects) {
    // Effects need the current secrets and owner’s act. If reading them during this write fails, the effect reads them itself.
    const [stored, effectTask] = await Promise.all([
      settleAttested(deps, loaded, outcome, attested, { ...change, ...effects }),
      effects.effects && memberTask(deps, loaded, task).catch(() => undefined),
    ])
    return stored && { ...stored, task: effectTask }
  }
  if (!isBlockedSkip(outcome)) why.reason = joinSentences([reason, await describeUnminedBaseline(deps, loaded, outcome)])
  const items = await recordFaults(deps, loaded, outcome)
  await endRun(deps, run, isBlockedSkip(outcome) ? 'failed' : 'skipped', why, { ...change, ...items, ...statesOf(outcome, run.prepared) })
  return null
}
