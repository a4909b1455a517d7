import { Fault } from '../../../bricks/kit'
import type { MemberAttestation, MemberTask } from '../../interfaces'
import type { Agreement } from '../../protocol/agree/agreement'
import { MAX_SKEW_MS, spansOutage, timesOf } from '../../protocol/agree/observation-times'
import { answersEvent } from '../../protocol/attest/answers-event'
import { type Attestation, OUTCOME_SLOT, type Outcome } from '../../protocol/attest/attestation'
import { isRetry } from '../../protocol/attest/retry'
import { type Hex, hashOf } from '../../protocol/observe/witness'
import { type OutcomeContext, outcomeStatement } from '../../protocol/offences/outcome-statement'
import { paysPayday } from '../../protocol/paydays/late-run'
import { epochMs } from '../../protocol/schedule/due'
import { contradict } from '../../simulator/offences/contradict'
import { crashAfter } from '../runs/crash-point'
import { checkNewestTerms } from './check-acts'
import { bindSighting } from './check-sighting'
import type { MemberDeps } from './deps'
import { evaluateProposal } from './evaluate-proposal'
import { injectedFaultOf } from './fault-injection'
import { signerFor } from './identity'
import { checkObservationAge } from './journal-age'
import { simulatedCrashFault } from './observe'
import { checkLateRun } from './queue/check-late-run'
import { checkOneCommittee } from './queue/check-queued-start'
import { checkNoNewerCall, keepLatestCalls } from './queue/latest-calls'
import { keepCalls } from './recovery/calls'
import { keepProposal, keepRun } from './recovery/keep'
import { CHECK_CLOCKS, refuse } from './refuse'
import { advanceStateLog } from './state-log'

/**
 * Handles an attest request as one member: verifies the proposed set of observations, computes the outcome independently and signs it. The
 * journal binds the worker to one set per run. A repeated request returns the stored signatures, and a different set is refused.
 */
export async function attestAsMember(task: MemberTask, proposal: Agreement, deps: MemberDeps): Promise<MemberAttestation[]> {
  const { run, worker } = task
  const fault = injectedFaultOf(task, deps)
  if (fault?.kind === 'crash') throw simulatedCrashFault()
  // A quorum of observations proves that the trigger was fresh. After an outage the report’s validity is the limit, which is an epoch at most.
  const evaluated = await evaluateProposal(task, proposal, deps, { graceMs: epochMs })
  const { agreement, outcome, terms, bundle, trigger } = evaluated
  const signer = signerFor(worker, deps)
  const nowMs = deps.clock.nowMs()
  // An outage explains observations from the past, but none from the future.
  const latestMs = spansOutage(agreement.set) ? Math.max(...timesOf(agreement.set)) : agreement.nowMs
  if (latestMs > nowMs + MAX_SKEW_MS) throw refuse('The observations are dated in the future.', CHECK_CLOCKS)
  if (agreement.nowMs + terms.validityMs < nowMs) throw refuse('The report would already be expired.')
  // Observations do not include the terms, so a coordinator could propose them under superseded terms, to write to the old targets.
  if ('node' in deps) await checkNewestTerms(task.deployment, worker.address, task.signedAct, deps)
  if ('node' in deps) checkObservationAge(agreement, deps.node.journalSinceMs)
  if (paysPayday(run.act?.act)) await checkLateRun(task, evaluated, deps)
  if (trigger.watch && answersEvent(bundle, outcome)) await bindSighting(task, trigger.watch, deps)
  if ('node' in deps && isRetry(run)) await checkNoNewerCall(task, deps)
  await advanceStateLog(task, evaluated, deps, outcome)

  const sign = (slot: number, digest: Hex) => ({ slot, digest, signature: signer.sign(digest) })
  const signed = digestsOf(outcome).map(({ slot, digest }) => sign(slot, digest))
  if (fault?.kind === 'equivocate') {
    const runContext = { deployment: task.deployment.id, run: run.id, bundle: bundle.digest, setHash: agreement.setHash }
    return [...signed, equivocate(outcome, runContext, sign)].map((one) => ({ ...one, run: run.id, worker: worker.address }))
  }
  const standing = await signOnce(task, agreement, signed, deps)
  if (!('node' in deps)) await checkOneCommittee(task, deps)
  if ('node' in deps) await keepRun(task, evaluated, deps).then(() => keepProposal(task, evaluated, deps))
  if ('node' in deps) await keepLatestCalls(task, evaluated, deps)
  if ('node' in deps) await keepCalls(task, evaluated, standing, deps)
  return standing
}

/** Other rows give other reports for the same slots, so a worker’s journal binds it to the rows too. */
export const dueRowsBindingOf = (setHash: Hex, dueRows: Agreement['dueRows']) => hashOf('phat.due-rows/1', [setHash, dueRows])

/** One set has different outcomes with and without a release, so a worker’s journal binds it to both. */
export const journalBindingOf = (setHash: Agreement['setHash'], releases: MemberTask['prepared']['releases']) =>
  releases?.length ? hashOf('phat.released-set/1', [setHash, releases.map(({ act }) => act)]) : setHash

/**
 * Stores signatures in the journal, and returns those that it holds for the run. The journal records which set was signed before any
 * signature is returned, so a crash cannot lead to signing a second set. @throws {Fault} `bound_elsewhere`.
 */
export async function signOnce(
  { run, worker, prepared: { releases } }: MemberTask,
  agreement: Agreement,
  signed: readonly Pick<Attestation, 'slot' | 'digest' | 'signature'>[],
  deps: MemberDeps,
): Promise<Attestation[]> {
  const { setHash, dueRows } = agreement
  const binding = journalBindingOf(dueRows ? dueRowsBindingOf(setHash, dueRows) : setHash, releases)
  const { bound, standing } = await deps.journal.sign(run.id, worker.address, binding, signed, deps.clock.nowMs())
  crashAfter('worker.signed')
  if (bound === binding) return standing
  throw new Fault('bound_elsewhere', `The worker has already signed another set of observations for this run, ${bound}.`, {
    remedy: 'Propose the set that was proposed first: a worker signs only one set per run.',
  })
}

/** Returns the digests that a member signs for an outcome: one for how the run ends, and one for the report of each slot. */
export const digestsOf = ({ reports, outcomeDigest }: Outcome): Pick<Attestation, 'slot' | 'digest'>[] => [
  { slot: OUTCOME_SLOT, digest: outcomeDigest },
  ...reports.map(({ slot, digest }) => ({ slot, digest })),
]

/** Fault injection: returns an extra signature that contradicts the first report, or the run’s outcome if there is no report. */
function equivocate(
  outcome: Outcome,
  runContext: OutcomeContext,
  sign: (slot: number, digest: Hex) => Pick<Attestation, 'slot' | 'digest' | 'signature'>,
) {
  const slot = outcome.reports[0]?.slot ?? OUTCOME_SLOT
  const { other, digest } = contradict(outcomeStatement(outcome, slot, runContext))
  const signed = sign(slot, digest)
  return { ...signed, of: { ...other, signature: signed.signature } }
}
