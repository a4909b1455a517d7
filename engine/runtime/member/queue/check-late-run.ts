import type { MemberTask } from '../../../interfaces'
import { OUTCOME_SLOT, type Outcome } from '../../../protocol/attest/attestation'
import { attemptKeys } from '../../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../../protocol/observe/witness'
import { replacedRunBindingOf } from '../../../protocol/paydays/late-run'
import { owedWritesOf } from '../../../protocol/paydays/owed-writes'
import { deliveryOf } from '../../runs/delivered'
import { targetReaderOf } from '../../runs/target-reader'
import { unknownChainFault } from '../../runs/targets'
import type { MemberDeps } from '../deps'
import { refuse } from '../refuse'
import type { VerifiedTask } from '../verify-task'

const REMEDY = 'Check the Safe’s history once that run’s reports have expired, and pay what is missing another way.'

/**
 * Refuses the late run of a payday if it could repeat a call that no id protects. The member binds its journal for each earlier attempt, so
 * that it can never sign one afterwards. Any two quorums share an honest member, so only one attempt gets signed reports. What another
 * committee has delivered shows on the chain.
 * @throws {Fault} `task_refused`, and those of a chain that cannot be read.
 */
export async function checkLateRun(
  { run, deployment, worker, prepared }: MemberTask,
  { bundle, catalogue, outcome }: Pick<VerifiedTask, 'bundle' | 'catalogue'> & { outcome: Outcome },
  deps: MemberDeps,
): Promise<void> {
  const keyed = owedWritesOf(bundle.content, catalogue).flatMap(({ node, account }) => (account.ids ? node : []))
  const calls = outcome.reports
    .flatMap((report) => (keyed.includes(report.node) ? [] : deliveryOf(report, prepared)))
    .filter(({ isFeed }) => !isFeed)
  if (calls.length === 0) return
  for (const earlier of attemptKeys(run.triggerKey, -1).map((key) => runIdOf(deployment.id, key))) {
    const { standing } = await deps.journal.sign(earlier, worker.address, replacedRunBindingOf(earlier), [], deps.clock.nowMs())
    if (standing.some(({ slot }) => slot !== OUTCOME_SLOT))
      throw refuse(`This worker has signed the same payday in run ${earlier}.`, REMEDY)
    for (const call of calls) {
      const reader = targetReaderOf(deps, call.chain)
      if (!reader) throw unknownChainFault(call.chain)
      if (await reader.isDelivered({ deployment: deployment.id, run: earlier }, call))
        throw refuse(`Run ${earlier} has already made a call of this payday.`, REMEDY)
    }
  }
}
