import { Fault } from '../../../bricks/kit'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { deploymentIdOf } from '../../protocol/deploy/deployment-id'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { ApiError, type Client } from '../../sdk/client'
import { type Proposal, propose } from '../approving/propose'
import { type Deployment, getOwnDeployment, verifyFeedAddresses } from './find-deployment'
import { type DeployRequest, type Plan, planDeployment, type Warning } from './plan-deployment'
import type { Signer } from './read-key'
import { openRecovery } from './recover-deployments'
import { type HarmPolicy, refuseHarm } from './refuse-harm'
import { sealPlan } from './seal-secrets'
import { createSender } from './sender'
import { withRetries } from './signed-action'

export interface DeployOptions {
  /** Undefined for a dry run. */
  signer: Signer | undefined
  policy: HarmPolicy
  /** Returns warnings to add to a plan. */
  findWarnings(plan: Plan): Promise<Warning[]>
  /** Called with each plan before it is applied. */
  onPlan(plan: Plan): Promise<void>
}

/**
 * Plans a deployment and applies the plan. Returns the plan that took effect, and the deployment afterwards. If approvers must sign too, it
 * returns the plan’s proposal and the unchanged deployment.
 */
export async function deployWorkflow(
  client: Client,
  request: DeployRequest,
  { signer, policy, findWarnings, onPlan }: DeployOptions,
): Promise<{ plan: Plan; deployment: Deployment | undefined; proposal: Proposal | undefined }> {
  const sender = createSender(client)
  const graphOf = ({ carried }: Plan) => (carried ?? request).graph
  const sent = new Map<string, Plan>()
  let deployment: Deployment | undefined
  let proposal: Proposal | undefined
  let hasAskedNodes = false

  async function attempt(): Promise<Plan> {
    deployment = undefined
    let planned = await planDeployment(client, request)
    if (signer && planned.terms.stateFrom !== undefined && operatorsOf(planned.terms) && !hasAskedNodes) {
      hasAskedNodes = true
      await learnNewestAction(client, signer, planned.terms)
      planned = await planDeployment(client, request)
    }
    const plan = await sealPlan(client, { ...planned, warnings: [...planned.warnings, ...(await findWarnings(planned))] }, request.seal)
    deployment = plan.deployment
    // An earlier attempt took effect, and only its reply was lost.
    const applied = sent.get(plan.signature ?? '')
    if (applied) return applied
    await onPlan(plan)
    refuseHarm(plan, policy)
    if (!plan.act || !signer) return plan
    const version = { graph: graphOf(plan), ciphertexts: plan.ciphertexts, discardState: policy.mayDiscardState }
    if (plan.needsApprovals) {
      proposal = await propose(client, signer, plan.act, version)
      return plan
    }
    const signed = signer.sign(plan.act)
    sent.set(signed.signature, plan)
    await sender.send(signed, version)
    deployment = await getOwnDeployment(client, plan.act.action === 'deploy' ? deploymentIdOf(plan.act) : plan.act.deployment, signer.owner)
    return plan
  }

  try {
    const plan = await withRetries(attempt)
    const isOutdated = plan.act || plan.carried?.isNoteOutdated
    if (signer && isOutdated && plan.deployment && !proposal) await sender.updateWorkflow(plan.deployment, graphOf(plan))
    if (deployment) await verifyFeedAddresses(deployment)
    return { plan, deployment, proposal }
  } finally {
    await sender.cleanUp(deployment)
  }
}

/**
 * Makes the installation ask the nodes for the owner’s actions, which raises the owner’s next nonce above them. After a rollback, the nodes
 * would refuse a version with a lower nonce. Signing again after that refusal is left to the owner, because it resets the state again.
 */
async function learnNewestAction(client: Client, signer: Signer, terms: DeploymentTerms): Promise<void> {
  const named = operatorsOf(terms) ?? []
  try {
    const { operators } = await (await openRecovery(client, signer)).list()
    const answered = named.filter(({ address }) => operators.some((one) => one.address === address && one.problem === null))
    if (answered.length >= quorumOfTerms(terms).q) return
  } catch (error) {
    if (!(error instanceof Fault || error instanceof ApiError)) throw error
  }
  console.error(
    'Warning: the installation could not ask a quorum of the nodes for this key’s newest action. If they refuse the next run because the owner has signed a newer or different action, run this command again.',
  )
}
