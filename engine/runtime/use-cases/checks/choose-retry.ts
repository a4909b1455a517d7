// Decides whether the retry of a failed report reads its source again or signs its stored values. The decision needs only the run and its
// workflow, so it also holds for items of earlier releases and for pruned runs. After a recovery, a call may also be compared with other runs’ calls.

import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { DeploymentRecord, RunRecord } from '../../../interfaces'
import { writeOfSlot } from '../../../protocol/agree/due-rows'
import { findRereadingObstacle, type RereadingObstacle } from '../../../protocol/attest/rereading'
import { isRetry, retriedCallOf } from '../../../protocol/attest/retry'
import { formatTime } from '../../../protocol/deploy/format-time'
import { triggerOf } from '../../../protocol/schedule/due'
import { batchOf } from '../../../protocol/settle/safe-batch/batch'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { isListOfEveryRun, polledPaymentOf } from '../../../workflow/compile/polled-payment'
import { findEqualCalls, loadComparedCalls } from '../../recovery/calls/find-equal-call'
import { namedWritesOf } from '../../runs/call-origin'
import { type LoadedVersion, loadVersion } from '../../runs/load'
import type { CaseDeps } from '../deps'

type Deps = Pick<CaseDeps, 'store' | 'catalogue' | 'clock'>

/** A report, by its run and its slot. */
export interface ReportRef {
  run: Hex
  slot: number
}

/** What the retry of a report does. With a `warning`, the call is signed only if its owner declares it unpaid. */
export type RetryChoice =
  | { kind: 'sign_stored'; warning?: { reason: string; remedy: string } }
  | { kind: 'read_again' }
  | { kind: 'refused'; reason: string; remedy: string }

const SIGN_STORED = { kind: 'sign_stored' } as const
const RECENT_RUNS = 20
const NOT_SIGNED_AGAIN = 'The report is not signed again, because its source may have changed since.'
const EQUAL_CALL_REMEDY =
  'Check the receiver, and dismiss the item if that call has done this work. If both are owed, declare this call unpaid to have it signed again.'

type Deployment = Pick<DeploymentRecord, 'id' | 'version'>

/** Returns what a retry of one of a deployment’s reports would do now. */
export async function chooseRetry(deps: Deps, deployment: Deployment, report: ReportRef): Promise<RetryChoice> {
  const [choice] = await chooseRetries(deps, deployment, [report])
  if (!choice) throw new Error('A report has no choice of retry.')
  return choice
}

async function chooseRetries(deps: Deps, deployment: Deployment, reports: readonly ReportRef[]): Promise<RetryChoice[]> {
  const chosen = await Promise.all(reports.map(async (report) => ({ report, choice: await chooseBySource(deps, deployment, report) })))
  const signedAgain = chosen.flatMap(({ report, choice }) => (choice.kind === 'sign_stored' ? report : []))
  const calls = await loadComparedCalls(deps, deployment.id, signedAgain)
  const equalTimesMs = await findEqualCalls(deps, deployment.id, [...calls.values()])
  return chosen.map(({ report, choice }) => {
    const call = calls.get(report)
    const equalMs = call && equalTimesMs.get(call)
    if (equalMs === undefined) return choice
    const reason = `Another run has made or is making an equal call, from ${formatTime(equalMs)}.`
    return { ...SIGN_STORED, warning: { reason, remedy: EQUAL_CALL_REMEDY } }
  })
}

async function chooseBySource(deps: Deps, { id, version }: Deployment, report: ReportRef): Promise<RetryChoice> {
  const origin = await findOrigin(deps, report)
  if (!origin || origin.run.deploymentId !== id) return SIGN_STORED
  const { run, slot } = origin
  const old = await loadVersion(deps, id, run.version)
  const job = await findJob(deps, old, { run: run.id, slot })
  const { form } = triggerOf(old.bundle.content, deps.catalogue) ?? {}
  const polled = job && polledPaymentOfJob(deps, old, job)
  if (!polled) return SIGN_STORED
  // A source of single payments moves on to other ids, and then only the report knows this one. A reading with its id closes the item.
  if (polled === 'payment' && (form || (await wasReadSince(deps, run)))) return SIGN_STORED

  const newest = await loadVersion(deps, id, version)
  const trigger = triggerOf(newest.bundle.content, deps.catalogue, id)
  const isStillPolled = trigger && polledPaymentOfJob(deps, newest, job)
  const obstacle = isStillPolled ? findRereadingObstacle(trigger, newest.bundle.content, deps.catalogue) : 'job_removed'
  return obstacle ? { kind: 'refused', reason: NOT_SIGNED_AGAIN, remedy: remedyOf(obstacle, run) } : { kind: 'read_again' }
}

/** Like {@link chooseRetry}, for a deployment’s id. @throws {Fault} `deployment_unknown`. */
export const chooseRetryOf = async (deps: Deps, id: Hex, report: ReportRef): Promise<RetryChoice> =>
  chooseRetry(deps, await requireDeployment(deps, id), report)

/** Like {@link chooseRetryOf}, for each of several reports. @throws {Fault} `deployment_unknown`. */
export const chooseRetriesOf = async (deps: Deps, id: Hex, reports: readonly ReportRef[]): Promise<RetryChoice[]> =>
  chooseRetries(deps, await requireDeployment(deps, id), reports)

async function requireDeployment({ store }: Deps, id: Hex): Promise<Deployment> {
  const deployment = await store.deployment(id)
  if (!deployment) throw new Fault('deployment_unknown', `There is no deployment ${id}.`, { remedy: 'Check the list of deployments.' })
  return deployment
}

/** Follows a report back through its retries, as far as their runs are stored. */
async function findOrigin(deps: Deps, { run: id, slot }: ReportRef): Promise<{ run: RunRecord; slot: number } | undefined> {
  const run = await deps.store.run(id)
  if (!run) return undefined
  return (isRetry(run) && (await findOrigin(deps, retriedCallOf(run)))) || { run, slot }
}

/** Returns the target of a report’s write. A recovered call may come from an unknown version, so its payload counts, not its slot. */
async function findJob({ store, catalogue }: Deps, version: LoadedVersion, report: ReportRef): Promise<string | undefined> {
  const call = (await store.recoveredCall(report))?.call
  if (!call) return writeOfSlot(namedWritesOf(catalogue, version), report.slot)?.target
  const batch = batchOf({ receiver: call.report.receiver, payload: call.payload })
  return batch && jobKeyOf({ chain: call.chain, safe: batch.safe, job: batch.job })
}

/** A run with a message or an event of its own pays for that, unless it only starts the reading of a list that every run reads. */
function polledPaymentOfJob({ catalogue }: Deps, { bundle: { content } }: LoadedVersion, job: string) {
  const write = content.settlements.find(({ account }) => account && jobKeyOf(account) === job)
  if (!write) return undefined
  // A recovered run has no kind that says what started it, but its version’s trigger does.
  const { delivery, watch } = triggerOf(content, catalogue) ?? {}
  if (!delivery && !watch) return polledPaymentOf(content, catalogue, write.node)
  return isListOfEveryRun(content, catalogue, write.node) ? 'list' : undefined
}

/** Whether a later run has agreed on what the sources show, and has got far enough to replace an item with the same id. */
async function wasReadSince({ store }: Deps, { deploymentId, number }: RunRecord): Promise<boolean> {
  for (const run of await store.runs({ deployment: deploymentId, limit: RECENT_RUNS })) {
    if (run.number <= number || run.endedMs === null || isRetry(run)) continue
    const isRead = run.status === 'skipped' ? (await store.agreement(run.id)) !== null : (await store.attestations(run.id)).length > 0
    if (isRead) return true
  }
  return false
}

function remedyOf(obstacle: RereadingObstacle | 'job_removed', { act }: RunRecord): string {
  switch (obstacle) {
    case 'job_removed':
      return 'The newest version no longer pays this job from a source. Have what is still owed paid another way, and dismiss the item.'
    case 'no_manual_runs':
      return 'This workflow cannot be run manually. Its next run pays what the source shows then.'
    case 'repeats_work':
      return 'The next run pays what the source shows then. Run now does so at once, but may repeat the workflow’s other calls and messages.'
    case 'needs_values': {
      const values = act && 'values' in act.act ? act.act.values : undefined
      const listed = values ? ` (${values.map(({ name, value }) => `${name}: ${JSON.stringify(value)}`).join(', ')})` : ''
      return `To continue this round, choose Run now with the same values${listed}. That run pays the unpaid rows of the list as it stands.`
    }
  }
}
