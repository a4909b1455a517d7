import type { MemberTask } from '../../../interfaces'
import { explainInvalidRetry, explainUntrustedSigners, signersOfReport } from '../../../protocol/attest/check-retry'
import { retryInputSchema } from '../../../protocol/attest/retry'
import { type DeploymentTerms, declaresUnpaid, type RetryAct } from '../../../protocol/deploy/act'
import { quorumOfTerms } from '../../../protocol/deploy/terms'
import { isLost } from '../../runs/lost-call'
import { targetReaderOf } from '../../runs/target-reader'
import { committeeOfState } from '../check-committee'
import type { MemberDeps } from '../deps'
import { missingChainRefusal, refuse } from '../refuse'
import { verifyTerms } from '../verify-terms'

/** Verifies that a retry repeats the call that the owner named, and that a quorum of this deployment had signed it. @throws {Fault} `task_refused`. */
export async function verifyRetry(
  { run, deployment }: MemberTask,
  act: RetryAct,
  currentTerms: DeploymentTerms,
  deps: MemberDeps,
): Promise<void> {
  const { data: input } = retryInputSchema.safeParse(run.input)
  if (!input) throw refuse('The run does not hold the report that it signs again.')
  const reason = explainInvalidRetry(act, run.triggerKey, input)
  if (reason) throw refuse(reason)
  const terms = await verifyTerms(input.committee.signedAct, deployment, deps, true)
  const members = new Set<string>(await committeeOfState(input.committee, terms, deployment.id, deps))
  const signers = signersOfReport(input, deps.recover).filter((signer) => members.has(signer))
  const { q } = quorumOfTerms(terms)
  if (signers.length < q) throw refuse(`Only ${signers.length} of ${q} members signed the old report.`)
  const distrust = explainUntrustedSigners(input, signers, { ...deployment, terms: currentTerms })
  if (distrust) throw refuse(distrust)
}

/** Verifies on chain that a retry’s old report was not delivered, and never can be. @throws {Fault} `task_refused`, `retry_too_early`, `retry_refused`. */
export async function checkRetriedCall({ run }: MemberTask, deps: MemberDeps): Promise<void> {
  const input = retryInputSchema.parse(run.input)
  const reader = targetReaderOf(deps, input.chain)
  if (!reader) throw missingChainRefusal(input.chain)
  if (!(await isLost(reader, input, { unpaid: declaresUnpaid(run.act?.act) }))) throw refuse('The old report was delivered.')
}
