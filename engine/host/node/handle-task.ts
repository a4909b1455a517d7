import type { Hex } from 'viem'
import { canonicalJson, Fault, type FaultData } from '../../../bricks/kit'
import type { NodeAnswer, NodeTask } from '../../adapters/nodes/client'
import type { Clock, Journal, Nodes } from '../../interfaces'
import type { SignedAct } from '../../protocol/deploy/act'
import type { ActivityLog } from './activity'
import { type Redact, redactFault } from './redact'

/** What answering a task depends on. */
export interface TaskContext {
  member: Nodes
  address: Hex
  /** Whether the task comes from an installation that the node does not know. */
  isGuest?: boolean
  journal: Pick<Journal, 'newestAct'>
  clock: Clock
  activity: ActivityLog
  redact: Redact
  warn(message: string): void
  /** Returns why the node must not take part in runs, if there is a reason. */
  journalRisk(): Fault | undefined
  /** Throws while the journal’s disk is nearly full. */
  checkDisk(): void
}

/** The messages of these faults can name the operator’s files and database, so only the operator sees them. */
const PRIVATE_CODES = ['internal', 'database_down', 'database_refused', 'settings_invalid', 'node_folder_unusable']

/** Runs a task as the node’s member, records the outcome for `phat node status`, and returns the answer for the installation. */
export async function handleTask(request: NodeTask, context: TaskContext): Promise<NodeAnswer> {
  const { clock, activity, redact, warn } = context
  const [task] = request.args
  const deployment = 'deployment' in task ? task.deployment.id : `owner ${task.request.request.owner}`
  const startMs = clock.monotonicMs()
  const summary = () => ({
    atMs: clock.nowMs(),
    method: request.method,
    deployment,
    run: 'run' in task ? task.run.id : undefined,
    tookMs: Math.round(clock.monotonicMs() - startMs),
  })
  try {
    const risk = isExemptFromJournalRisk(request) ? undefined : context.journalRisk()
    if (risk) throw risk
    context.checkDisk()
    const result = await callMember(request, context.member)
    activity.answered(summary())
    if ('deployment' in task) activity.recordRequested(task.deployment.id, false)
    if ('signedAct' in task && task.signedAct.act.text) activity.nameDeployment(task.deployment.id, task.signedAct.act.text.name)
    return { result }
  } catch (error) {
    const fault = redactFault(error, redact)
    activity.refused({ ...summary(), fault })
    warn(`Refused ${request.method} for ${deployment} (${fault.code}): ${fault.message} ${fault.remedy}`)
    if (context.isGuest || !('deployment' in task)) return { fault: toPublic(fault) }
    if (fault.code === 'deployment_moved') activity.recordRequested(task.deployment.id, true)
    const taskActs = 'newestAct' in task ? [task.signedAct, task.newestAct] : [task.signedAct]
    const newest = await context.journal.newestAct(task.deployment.id, context.address).catch(() => null)
    return { fault: toPublic(fault), ...(newest && isMissingFrom(taskActs, newest) ? { newestAct: newest } : {}) }
  }
}

/**
 * Handovers and extrinsics cannot be slashed, and owners need them to replace this node. An extrinsic only delivers what a quorum attested,
 * and a recall signs nothing.
 */
const isExemptFromJournalRisk = ({ method }: NodeTask): boolean => ['signHandover', 'signExtrinsic', 'recall'].includes(method)

function callMember({ method, args }: NodeTask, member: Nodes): Promise<unknown> {
  switch (method) {
    case 'observe':
      return member.observe(...args)
    case 'attest':
      return member.attest(...args)
    case 'attestOutcome':
      return member.attestOutcome(...args)
    case 'recall':
      return member.recall(...args)
    case 'signVersion':
      return member.signVersion(...args)
    case 'accept':
      return member.accept(...args)
    case 'signHandover':
      return member.signHandover(...args)
    case 'signExtrinsic':
      return member.signExtrinsic(...args)
  }
}

/** Whether a task’s acts show that its sender does not know `newest`, as after a restore from a backup. */
const isMissingFrom = (taskActs: readonly SignedAct[], { act: newest }: SignedAct): boolean =>
  taskActs.every(({ act }) => act.nonce <= newest.nonce && canonicalJson(act) !== canonicalJson(newest))

const toPublic = (fault: FaultData): FaultData =>
  PRIVATE_CODES.includes(fault.code)
    ? new Fault('node_failed', `The node could not complete the task (${fault.code}).`, {
        remedy: 'Its operator finds the cause with “phat node status”.',
        retry: fault.retry,
      }).toJSON()
    : fault
