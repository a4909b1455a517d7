// The decisions about the first run of a queue. `queue-head.ts` loads their facts, and stores their results.

import type { DeploymentRecord, RunRecord } from '../../interfaces'
import { isRetry } from '../../protocol/attest/retry'
import type { DeliveryPolicy } from '../../protocol/delivery/policy'
import { OLDEST_DUE_MS } from '../../protocol/schedule/due'

/** Whether a run’s deployment is read first. A run that takes no turn learns of a change from its task, which saves a query for each message. */
export const needsDeployment = ({ turn, waitsFor }: RunRecord): boolean => turn === 'active' || waitsFor !== null

type Admission = { step: 'skip' | 'await_resume' | 'go_on' | 'check_preconditions' } | { step: 'upgrade'; version: number }

/** Decides a queued run’s next step from its deployment, which is null if it was not read. A run that has started keeps its version. */
export function judgeAdmission(run: RunRecord, deployment: Pick<DeploymentRecord, 'status' | 'version'> | null): Admission {
  if (deployment?.status === 'closed') return { step: 'skip' }
  if (deployment && deployment.status !== 'running') return { step: 'await_resume' }
  if (run.status !== 'due') return { step: 'go_on' }
  if (deployment && deployment.version !== run.version) return { step: 'upgrade', version: deployment.version }
  return { step: 'check_preconditions' }
}

/** Decides what becomes of a queued run that cannot go on now. */
export function judgeWait({ turn, status, dueMs }: RunRecord, nowMs: number): 'join_queue' | 'postpone' | 'expire' {
  // A run that takes no turn joins the queue, so that only one run of the deployment polls, and the queue’s limit applies.
  if (turn === 'passed' && status === 'due') return 'join_queue'
  return nowMs - dueMs <= OLDEST_DUE_MS ? 'postpone' : 'expire'
}

/** Whether a run that took no turn must wait for one under a newer version with this policy. */
export const needsTurn = ({ turn }: RunRecord, { queue }: DeliveryPolicy): boolean => turn === 'passed' && queue !== 'concurrent'

/** Whether a run may depend on a scheduled or manual run, which has no place in the queue. */
export const mayFollowUnqueued = (run: RunRecord, { state }: DeliveryPolicy): boolean =>
  isRetry(run) || (run.version > 1 && state !== 'none')
