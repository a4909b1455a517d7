import type { MemberTask } from '../../interfaces'
import { agreeOn } from '../../protocol/agree/agree-on'
import type { Agreement } from '../../protocol/agree/agreement'
import { basisOf } from '../../protocol/agree/basis'
import { evaluateTail, type TailResult } from '../../protocol/attest/evaluate-tail'
import { quorumOfTerms, termsNonceOf } from '../../protocol/deploy/terms'
import { observationHash } from '../../protocol/observe/witness'
import type { Bundle } from '../../workflow/bundle/bundle'
import type { MemberDeps } from './deps'
import { createIdentityMemo } from './identity-memo'
import { refuse } from './refuse'
import { sharedParts, type VerifiedTask, type VerifyTolerances, verifyTask } from './verify-task'

const memoizeEvaluation = createIdentityMemo<EvaluatedProposal>()

/** A verified task with the agreement and the outcome that the member computed from the proposed set of observations. */
export interface EvaluatedProposal extends VerifiedTask {
  agreement: Agreement
  outcome: TailResult
}

/**
 * Verifies a proposed set of observations, then recomputes the agreement and evaluates the workflow’s tail. The values that the coordinator
 * computed are ignored.
 * @throws {Fault} `task_refused`.
 */
export async function evaluateProposal(
  task: MemberTask,
  proposal: Agreement,
  deps: MemberDeps,
  tolerances: VerifyTolerances,
): Promise<EvaluatedProposal> {
  const verified = await verifyTask(task, deps, tolerances)
  const { set, setHash, dueRows } = proposal
  return memoizeEvaluation([set, setHash, dueRows, ...sharedParts(task, deps)], () => evaluate(task, proposal, verified, deps))
}

async function evaluate(
  task: MemberTask,
  proposal: Pick<Agreement, 'set' | 'setHash' | 'dueRows'>,
  verified: VerifiedTask,
  deps: MemberDeps,
): Promise<EvaluatedProposal> {
  const { run, deployment, prepared, state } = task
  const { bundle, catalogue, terms } = verified
  checkSet(task, proposal, bundle, deps)
  const policy = quorumOfTerms(terms)
  const window = { dueMs: run.dueMs, validityMs: terms.validityMs }
  const recomputed = agreeOn({ bundle, catalogue, run: run.id, observations: proposal.set, policy, basis: basisOf(task), window })
  if (!recomputed.ok) throw refuse(`The set does not agree: ${recomputed.shortfall.message}`)
  const agreement = { ...recomputed.agreement, ...(proposal.dueRows && { dueRows: proposal.dueRows }) }
  if (agreement.setHash !== proposal.setHash) throw refuse('The set holds observations that do not belong to it.')
  const outcome = await evaluateTail({
    bundle,
    catalogue,
    deployment: deployment.id,
    run: run.id,
    validityMs: terms.validityMs,
    targets: prepared.targets,
    agreement,
    trigger: run.input,
    state: { version: state.version, values: state.values },
    notAfterMs: prepared.queue?.notAfterMs,
    releases: prepared.releases,
    termsNonce: termsNonceOf(task.signedAct.act),
  })
  return { ...verified, agreement, outcome }
}

/** Verifies that every observation in the set belongs to this run and bundle, and is signed by a distinct member of its committee. */
function checkSet({ run, prepared }: MemberTask, { set }: Pick<Agreement, 'set'>, { digest }: Bundle, deps: MemberDeps) {
  const members = new Set<string>(prepared.committee.members.map(({ address }) => address))
  const seen = new Set<string>()
  for (const { body, signature } of set) {
    const at = `The observation of ${body.worker}`
    if (!members.has(body.worker)) throw refuse(`${at} is not from a committee member.`)
    if (seen.has(body.worker)) throw refuse(`${at} appears twice.`)
    if (body.run !== run.id) throw refuse(`${at} belongs to another run.`)
    if (body.bundle !== undefined && body.bundle !== digest) throw refuse(`${at} was made with another bundle.`)
    if (deps.recover(observationHash(body), signature) !== body.worker) throw refuse(`${at} has an invalid signature.`)
    seen.add(body.worker)
  }
}
