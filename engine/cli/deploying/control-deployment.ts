import { Fault } from '../../../bricks/kit'
import type { TypedValue } from '../../../bricks/kit/types/form-field'
import { ownerActSchema, type ReleaseAct, type RetryAct } from '../../protocol/deploy/act'
import { needsApprovals } from '../../protocol/deploy/approvers/approval'
import { deployedName } from '../../protocol/deploy/deployed-name'
import type { OwnerKey } from '../../protocol/deploy/owner-key'
import { describeStop } from '../../protocol/go-live/consumers/effects'
import { CONSUMER_KINDS } from '../../protocol/go-live/consumers/table'
import type { Client } from '../../sdk/client'
import { type Proposal, propose } from '../approving/propose'
import { UsageError } from '../command'
import { oneLine } from '../terminal/safe-console'
import { findByName, getOwnDeployment, runningVersion } from './find-deployment'
import { loadWorkflow } from './load-workflow'
import { readId } from './options'
import type { Signer } from './read-key'
import { changeLines, readRunValues } from './run-values'
import { isTransient, nextAction, withRetries } from './signed-action'

/** The status that each action leads to. */
const STATUSES = { pause: 'paused', resume: 'running', close: 'closed' } as const

/** A deployment, with the name that it was found by. */
export interface Selected {
  id: `0x${string}`
  name?: string
  /** The `--value` flags of a manual run. */
  values?: readonly string[] | undefined
  /** Called before a manual run is signed, with its values if they name a pay list’s round. */
  reviewRound?: (values: TypedValue[] | undefined) => Promise<void>
}

/**
 * Finds the deployment that an id, a workflow file or a name refers to.
 * @throws {UsageError} @throws {Fault} `deployment_unknown`, `deployment_ambiguous`.
 */
export async function selectDeployment(
  client: Client,
  owner: OwnerKey,
  idOrFile: string | undefined,
  givenName: string | undefined,
): Promise<Selected> {
  if (idOrFile !== undefined && /^0x[^./\\]*$/.test(idOrFile)) {
    if (givenName !== undefined) throw new UsageError('Specify either an id or --name.')
    return { id: readId(idOrFile, 'deployment') }
  }
  const name = givenName?.trim() ?? (await readName(idOrFile))
  const { open, closed } = await findByName(client, owner, name, 'Specify one of these ids instead.')
  const found = open ?? closed
  if (found) return { id: readId(found.id, 'deployment'), name }
  throw new Fault('deployment_unknown', `This key owns no deployment named “${name}”.`, {
    remedy: 'List its deployments with “phat deployments --key-file KEY”, or deploy the workflow with “phat deploy”.',
  })
}

async function readName(file: string | undefined): Promise<string> {
  if (file === undefined) throw new UsageError('Specify the deployment’s id, its workflow file or --name.')
  const loaded = await loadWorkflow(file)
  if (loaded.ok) return deployedName(loaded.graph)
  // The diagnostics are left out, because they would quote a key file that was given by mistake.
  throw new UsageError(`${file} is not a valid workflow. Check it with “phat compile”, or specify the deployment’s id.`)
}

/** The undelivered call that the act `retry` names. */
type Call = Pick<RetryAct, 'run' | 'slot' | 'unpaid' | 'paydayMs'>

/** Drafts an act that sets no terms, and returns the ways to send it. */
export async function prepareAct(
  client: Client,
  signer: Signer,
  action: 'run' | 'retry' | 'release' | keyof typeof STATUSES,
  { id, name, values = [], reviewRound }: Selected,
  fields?: Call | { catchUp: true } | Pick<ReleaseAct, 'termsNonce' | 'ranges' | 'untilMs' | 'values'>,
) {
  const { owner, address } = signer
  const next = await nextAction(client, owner)
  const deployment = await getOwnDeployment(client, id, owner, { name, mayBeClosed: action === 'close' })
  const text = { version: 2, name: deployment.name, address }
  const typed = action === 'run' && readRunValues(values, deployment.form)
  if (typed) for (const line of changeLines(typed.values, deployment.currentValues)) console.error(oneLine(line))
  if (typed) await reviewRound?.(deployment.roundFields && typed.values)
  const act = ownerActSchema.parse({ action, text, instance: deployment.instance, owner, ...next, deployment: id, ...fields, ...typed })
  const hasApprovers = needsApprovals(act) && deployment.keyChanges !== undefined && (await runningVersion(deployment)).terms.approvers
  return {
    deployment,
    sign: () => ({ params: { id }, body: { signed: signer.sign(act) } }),
    /** Undefined if the owner may act alone. */
    proposeAct: hasApprovers ? () => propose(client, signer, act) : undefined,
  }
}

/** Pauses, resumes or closes a deployment, unless it is in that state already. If approvers must sign too, it only proposes that. */
export function setStatus(client: Client, signer: Signer, action: keyof typeof STATUSES, selected: Selected, catchUp = false) {
  const status = STATUSES[action]
  let changed = false
  return withRetries(async (): Promise<{ name: string; status: string; changed: boolean } | { proposal: Proposal }> => {
    const { deployment, sign, proposeAct } = await prepareAct(client, signer, action, selected, catchUp ? { catchUp } : undefined)
    const { name, operatorStop } = deployment
    if (deployment.usesSafe && action !== 'resume' && !changed)
      console.error(
        `Warning: this does not revoke what a Safe has granted, so a dishonest quorum could still spend it. For the revoke file: phat deployments safe ${selected.id} --out DIR`,
      )
    // An admin’s pause does not count as the owner’s. Unless the owner pauses too, the deployment runs again when the admin lifts it.
    if (deployment.status === status && (action === 'close' || (operatorStop?.ownerPaused ?? true))) return { name, status, changed }
    if (action === 'resume' && !catchUp && !changed && deployment.wokenBy?.kind === 'event')
      console.error('Warning: without --catch-up, the chain events of the pause start no runs. An open item names their blocks.')
    const limit = action === 'resume' && !changed && deployment.runtimeWarnings?.find(({ code }) => code === 'node_request_limit')
    if (limit) console.error(`Warning: ${limit.message} ${limit.remedy}`)
    // A later release may know more kinds of consumer, which must not keep an owner from pausing.
    const { consumer } = deployment
    if (consumer && action !== 'resume' && !changed)
      console.error(`Warning: ${describeStop(CONSUMER_KINDS.includes(consumer.kind) ? consumer : undefined)}`)
    if (proposeAct) return { proposal: await proposeAct() }
    changed = true
    await client[`${action}Deployment`](sign())
    return { name, status, changed }
  })
}

/**
 * Starts one run, or proposes it to the approvers. With `call`, that run signs the call again. A request whose outcome is unknown is not
 * repeated, because that could start a second run.
 */
export function startRun(client: Client, signer: Signer, selected: Selected, call?: Call) {
  return withRetries(async (): Promise<{ runId: string } | { proposal: Proposal }> => {
    const { deployment, sign, proposeAct } = await prepareAct(client, signer, call ? 'retry' : 'run', selected, call)
    if (deployment.status === 'paused' && !deployment.operatorStop)
      throw new Fault('not_running', 'The deployment is paused.', { remedy: `Resume it with: phat deployments resume ${selected.id}` })
    if (proposeAct) return { proposal: await proposeAct() }
    try {
      return await client.runDeployment(sign())
    } catch (cause) {
      // Finality can take a quarter of an hour, so the owner is told instead of being kept waiting.
      if (isTransient(cause) && cause.code === 'retry_too_early')
        throw new Fault(cause.code, cause.message, { remedy: cause.remedy, cause })
      if (!isTransient(cause) || (cause.status !== undefined && cause.status < 500)) throw cause
      throw new Fault(cause.code, cause.message, {
        remedy: `${cause.remedy} Before you try again, check whether the run has started: phat runs --deployment ${selected.id}`,
        cause,
      })
    }
  })
}
