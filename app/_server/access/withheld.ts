import type { ConsumerRequest, DeploymentSummary, Finding, ListedPayment, OpenItem, Run, RunSummary } from '@/app/_schemas'
import { CAUSES, type FailedDelivery, isCause, type RunEvent } from '@/engine/core'
import { UNKNOWN_AMOUNT } from '@/engine/server'
import { bundleFacts } from '../bundles/bundles'
import { database } from '../database'
import { Refusal } from '../http/problem'
import { callerOf } from './caller'
import { deploymentOf, ownersOf, type RequestWithHeaders, workflowRoles } from './roles'

/** Replaces a text that may quote a source’s reply. */
export const WITHHELD = 'Only the owner and admins can see the details, because the run uses a secret.'

/**
 * Selects the deployments whose sources’ replies the caller may not see: they use secrets, and the caller is neither their owner nor an
 * admin of their workflow. Every version counts, because state carries fetched data into the next one.
 */
export async function findWithheldDeployments(request: RequestWithHeaders, ids: readonly string[]): Promise<Set<string>> {
  const caller = await callerOf(request)
  if (caller.role === 'admin') return new Set()
  const db = database()
  const rows = await db.deployment.findMany({
    where: { id: { in: [...new Set(ids)] } },
    select: { id: true, ownerKey: true, workflowId: true, versions: { select: { bundleCid: true } } },
  })
  const bundles = rows.flatMap(({ versions }) => versions.map(({ bundleCid }) => bundleCid))
  const workflows = rows.flatMap(({ workflowId }) => workflowId ?? [])
  const [facts, roles, owners] = await Promise.all([bundleFacts(db, bundles), workflowRoles(caller, workflows), ownersOf(request)])
  return new Set(
    rows
      .filter(({ versions }) => versions.some(({ bundleCid }) => facts.get(bundleCid)?.usesSecrets !== false))
      .filter(({ ownerKey, workflowId }) => !owners.includes(ownerKey) && roles.get(workflowId ?? '') !== 'admin')
      .map(({ id }) => id),
  )
}

/** Whether the replies of one deployment or run are withheld from the caller. */
export async function isWithheld(request: RequestWithHeaders, subject: string): Promise<boolean> {
  const deployment = await deploymentOf(subject)
  return deployment !== null && (await findWithheldDeployments(request, [deployment.id])).size > 0
}

/** Requires that the caller may see the sources’ replies. @throws {Refusal} `replies_withheld`. */
export async function requireReplyAccess(request: RequestWithHeaders, subject: string): Promise<void> {
  if (!(await isWithheld(request, subject))) return
  throw new Refusal(
    'replies_withheld',
    'This contains responses that were fetched with a secret.',
    'If the deployment is yours, sign in as its owner under Settings. Otherwise ask to be made an admin of its workflow.',
  )
}

/** Redacts a run’s summary: its value, its reason and its trigger event. */
export const withholdSummary = <Summary extends RunSummary>(run: Summary): Summary => ({
  ...run,
  amount: undefined,
  result: undefined,
  allowances: undefined,
  sighting: undefined,
  reason: WITHHELD,
  titledReason: undefined,
})

/** Redacts the messages and values of a deployment’s runs. What it wrote to a chain is public. */
export const withholdDeployment = <Summary extends DeploymentSummary>(deployment: Summary): Summary => ({
  ...deployment,
  health: { ...deployment.health, heldValues: undefined },
  lastRun: deployment.lastRun && withholdSummary(deployment.lastRun),
  failing: deployment.failing && { ...deployment.failing, reason: WITHHELD, remedy: '' },
})

/** Leaves a finding its public sentence and the general texts of its cause. The relayer’s address is on the chain. */
export function withholdFinding({ detail: _, quotedRun: _run, fix, ...finding }: Finding): Finding {
  const { harm = '', remedy = '' } = isCause(finding.cause) ? CAUSES[finding.cause] : {}
  return { ...finding, headline: finding.message, harm, remedy, ...(fix?.kind === 'fund' && { fix }) }
}

/** A request without the reason of its failure. Its state is public, since it follows from the chain and its runs’ statuses. */
export const withholdRequest = (request: ConsumerRequest): ConsumerRequest => ({ ...request, message: request.message && WITHHELD })

/** Leaves an open item its cause and its state. A Safe’s balance is on the chain, but what it lacks gives the unpaid total away. */
export const withholdOpenItem = (item: OpenItem): OpenItem => ({
  ...item,
  reason: WITHHELD,
  remedy: '',
  shortfall: item.shortfall && { ...item.shortfall, amount: UNKNOWN_AMOUNT },
})

/** Leaves a payment its state, and what the chain shows of it. */
export function withholdPayment(payment: ListedPayment): ListedPayment {
  const unnamed = { ...payment, id: null, round: null }
  if (payment.state === 'paid') return unnamed
  return { ...unnamed, idHash: payment.state === 'marked_done' ? payment.idHash : null, transfers: null, note: WITHHELD }
}

/** A revert reason may quote the call’s arguments, which are not public if the call was never sent. */
const withholdFailure = ({ revert: _, ...failure }: FailedDelivery): FailedDelivery => ({ ...failure, message: WITHHELD, remedy: '' })

function toPublicEvents(event: RunEvent): RunEvent[] {
  if (event.type === 'run.ended') return [{ ...event, data: { end: event.data.end, code: event.data.code, reason: WITHHELD } }]
  if (event.type === 'settlement.failed') return [{ ...event, data: withholdFailure(event.data) }]
  return event.type.startsWith('settlement.') || event.type === 'run.reopened' ? [event] : []
}

/** A run with only how it ended and what it sent to chains. */
export const withholdRun = (run: Run): Run => ({
  ...withholdSummary(run),
  withheld: true,
  failedStep: undefined,
  payments: undefined,
  sources: undefined,
  triggerKey: '',
  input: null,
  events: run.events.flatMap(toPublicEvents),
  failedDeliveries: run.failedDeliveries.map(withholdFailure),
  observations: [],
  agreement: null,
  attestations: [],
  effects: run.effects.map((effect) => ({ ...effect, detail: '', remedy: '' })),
})
