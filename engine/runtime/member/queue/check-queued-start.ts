import type { MemberTask } from '../../../interfaces'
import { MAX_SKEW_MS } from '../../../protocol/agree/observation-times'
import { sentMsOf } from '../../../protocol/attest/report-time'
import { isRetry } from '../../../protocol/attest/retry'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { generationOf } from '../../../protocol/deploy/terms'
import { MAX_ACT_LIFE_MS } from '../../../protocol/deploy/verify-act'
import { epochOf, OLDEST_DUE_MS, type Trigger } from '../../../protocol/schedule/due'
import { isQueuedTrigger } from '../../../protocol/schedule/queue'
import type { Bundle } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/resolve'
import { policyOfVersion } from '../../runs/policy'
import type { MemberDeps } from '../deps'
import { CHECK_CLOCKS, refuse } from '../refuse'

interface Workflow {
  bundle: Bundle
  catalogue: Catalogue
  terms: DeploymentTerms
  trigger: Trigger
}

/**
 * Verifies the times that the coordinator has fixed for a queued run. Returns how long after its due time the run is accepted, in ms.
 * @throws {Fault} `task_refused`.
 */
export function checkQueuedStart(task: MemberTask, { bundle, catalogue, terms, trigger }: Workflow, nowMs: number): number {
  const { run, prepared, signedAct } = task
  if (!prepared.queue) return trigger.freshMs
  const { startedMs, notAfterMs } = prepared.queue
  if (!isQueuedTrigger(trigger) && !isRetry(run)) throw refuse('Only a message or a chain event waits in a queue.')
  if (startedMs < run.dueMs || startedMs > nowMs + MAX_SKEW_MS)
    throw refuse('The run’s start is before its arrival or in the future.', CHECK_CLOCKS)
  if (notAfterMs !== undefined && notAfterMs < sentMsOf(trigger, run) - MAX_SKEW_MS)
    throw refuse('The report would be dated before its message.', CHECK_CLOCKS)
  if (!trigger.delivery) return trigger.freshMs
  // A message may wait, unless it is from before the deployment, or a feed would show it as new. A first-generation feed always would,
  // because it stamps a value with its block’s time.
  const { act } = signedAct
  const isForeign = act.action === 'deploy' && run.dueMs < act.expiryMs - MAX_ACT_LIFE_MS - MAX_SKEW_MS
  const isDated = generationOf(terms) === 2 && notAfterMs !== undefined && notAfterMs <= run.dueMs + trigger.freshMs
  return !isForeign && (isDated || policyOfVersion(catalogue, { bundle, terms }).feedOrder === null) ? OLDEST_DUE_MS : trigger.freshMs
}

/**
 * Refuses a run that another day’s simulated workers have signed, because a queued run may start on any of seven days. Call it after the
 * worker is bound to the run, so that of two committees that sign at once, at least one sees the other. @throws {Fault} `task_refused`.
 */
export async function checkOneCommittee({ run, prepared }: MemberTask, { journal, clock }: MemberDeps): Promise<void> {
  if (epochOf(clock.nowMs() + MAX_SKEW_MS) === epochOf(run.dueMs)) return
  const members = prepared.committee.members.map(({ address }) => address)
  if (await journal.isSignedByOthers(run.id, members)) throw refuse('Another committee has already signed this run.')
}
