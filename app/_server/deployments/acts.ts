import type { RouteCall, RouteReply, routes } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { stateWarnings } from '@/engine/analysis/consequences'
import {
  actHash,
  type Bundle,
  deployedName,
  formerOwnerOf,
  loadBundle,
  type OwnerAct,
  type SignedAct,
  signedActSchema,
  withoutPins,
} from '@/engine/core'
import { type DeployRequest, dependsOnChangedStep } from '@/engine/server'
import { bundleToDeploy, requireBundle } from '../bundles/compile'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { addRequestFacts } from '../http/request-facts'
import { installation } from '../installation'
import { recordKeyOrigin } from '../owners/key-origin'
import { storedSealWarnings, unprotectedSealWarnings } from '../owners/seals'
import { otherJobWarnings } from '../safe-grants/other-jobs'
import { readChainFacts } from './chain-facts'
import { findDeployment, newestVersionOf } from './deployments'
import { runtimeWarnings } from './operator-views'
import { presentProposal } from './proposal-view'
import { findDeployedGraph, findRevisionOfBundle } from './version-graphs'
import { approverKeyWarnings } from './warnings/approver-key-warnings'
import { readFinalityWarnings } from './warnings/finality-warnings'
import { OWNER_REPLACED_WARNING, termsWarnings } from './warnings/terms-warnings'

type DeployBody = RouteCall<typeof routes.deploy>['body']
type ActCall = RouteCall<typeof routes.pauseDeployment>
type ActReply = RouteReply<typeof routes.pauseDeployment>

/** Starts a deployment. The graph is compiled here, so that no bundle runs that the compiler would refuse. */
export async function deploy({ body }: RouteCall<typeof routes.deploy>, request: Request): Promise<RouteReply<typeof routes.deploy>> {
  requireAction(body.signed.act, 'deploy')
  return sendTerms(body, request)
}

/** Upgrades a deployment to a new version. */
export async function upgradeDeployment(
  { params: { id }, body }: RouteCall<typeof routes.upgradeDeployment>,
  request: Request,
): Promise<RouteReply<typeof routes.deploy>> {
  requireAction(body.signed.act, 'upgrade', id)
  await checkProposedWorkflow(body)
  return sendTerms(body, request)
}

/** No signature covers `workflowId`, and others can read a proposed act, so only its proposer chooses the workflow. */
async function checkProposedWorkflow({ signed: { act, approvals }, workflowId }: DeployBody): Promise<void> {
  // Only an act with approvals can be a proposal’s.
  if (workflowId === undefined || !approvals) return
  const proposals = await database().proposal.findMany({
    where: { ownerKey: act.owner, nonce: act.nonce },
    select: { workflowId: true, signed: true },
  })
  if (proposals.some((one) => one.workflowId !== workflowId && actHash(signedActSchema.parse(one.signed).act) === actHash(act)))
    throw new Fault('act_unfit', 'This action was proposed without this workflowId.', { remedy: 'Send the approvals to its proposal.' })
}

/** Stops new runs. */
export const pauseDeployment = (call: ActCall): Promise<ActReply> => perform(call, 'pause', 'paused')
/** Lets runs start again. */
export const resumeDeployment = (call: ActCall): Promise<ActReply> => perform(call, 'resume', 'running')
/** Ends a deployment and returns its stake. */
export const closeDeployment = (call: ActCall): Promise<ActReply> => perform(call, 'close', 'closed')

/** Starts one run now, or one that signs an undelivered call again. */
export async function runDeployment({
  params: { id },
  body,
}: RouteCall<typeof routes.runDeployment>): Promise<RouteReply<typeof routes.runDeployment>> {
  const { run } = await send(body.signed, body.signed.act.action === 'retry' ? 'retry' : 'run', id)
  if (!run) throw new Error(`The signed action to run ${id} did not start a run.`)
  addRequestFacts({ run })
  return { id, runId: run }
}

/** Returns what a release of held values needs. */
export const planRelease = ({ params: { id } }: RouteCall<typeof routes.planRelease>): Promise<RouteReply<typeof routes.planRelease>> =>
  installation().planRelease(id)

/** Lets ranges of values through a deployment’s Jump limits. */
export async function releaseValues({ params: { id }, body }: ActCall): Promise<RouteReply<typeof routes.releaseValues>> {
  const { run } = await send(body.signed, 'release', id)
  return { id, ...(run && { runId: run }) }
}

/** Lists the deployments that an owner can recover from the operators’ nodes. */
export async function findRecoverableDeployments(
  { body }: RouteCall<typeof routes.findRecoverableDeployments>,
  request: Request,
): Promise<RouteReply<typeof routes.findRecoverableDeployments>> {
  const { deployments, operators } = await installation().findRecoverable(body)
  return {
    deployments: deployments.map(({ proposal, ...one }) => ({ ...one, ...(proposal && { proposal: presentProposal(proposal, request) }) })),
    operators,
  }
}

/** Moves a deployment to this installation. */
export async function transferDeployment({
  params: { id },
  body: { recovery, signed },
}: RouteCall<typeof routes.transferDeployment>): Promise<RouteReply<typeof routes.transferDeployment>> {
  requireAction(signed.act, 'transfer', id)
  const { version } = await installation().acceptTransfer({ request: recovery, signed })
  return { id, version }
}

async function perform({ params: { id }, body }: ActCall, action: OwnerAct['action'], status: ActReply['status']): Promise<ActReply> {
  await send(body.signed, action, id)
  return { id, status }
}

function send(signed: SignedAct, action: OwnerAct['action'], id: string) {
  requireAction(signed.act, action, id)
  return installation().act(signed)
}

async function sendTerms(body: DeployBody, request: Request): Promise<RouteReply<typeof routes.deploy>> {
  const prepared = await prepareVersion(body)
  const { deployment, version } = await installation().deploy({ ...prepared.version, signed: body.signed })
  await recordKeyOrigin(body.signed.act.owner, body.isThrowawayKey)
  const warnings = await prepared.listWarnings(request)
  return { id: deployment, version, ...(warnings.length > 0 && { warnings }) }
}

/** Compiles a request’s graph. Returns what the engine stores with the version, and a function that lists the version’s warnings. */
export async function prepareVersion({ graph, signed, workflowId, revision, ciphertexts, discardState }: DeployBody) {
  const bundle = bundleToDeploy(graph)
  if ('terms' in signed.act) requireBundle(bundle, signed.act.terms.bundleId)
  if (!discardState) await refuseRespelledIds(signed.act, bundle)
  if (workflowId !== undefined && (await database().workflow.count({ where: { id: workflowId } })) === 0)
    throw new Fault('workflow_unknown', `Workflow ${workflowId} was not found.`, {
      remedy: 'Save the workflow first, or deploy without a workflowId.',
    })
  const matchesRevision =
    revision !== undefined && (await findRevisionOfBundle(database(), bundle.id, workflowId ?? (await workflowOf(signed.act)), revision))
  const version: Omit<DeployRequest, 'signed'> = {
    bundleText: bundle.text,
    name: deployedName(graph),
    ...(workflowId === undefined ? {} : { workflowId }),
    revision: matchesRevision ? revision : null,
    drawing: withoutPins(graph),
    ciphertexts,
  }
  return withWarnings(signed.act, bundle, version)
}

/** Refuses an upgrade that may repeat calls because a brick has changed. No edit of the workflow shows that risk to the owner. */
async function refuseRespelledIds(act: OwnerAct, { content }: Bundle): Promise<void> {
  const running = await runningVersionOf(act)
  if (!running || act.action !== 'upgrade') return
  const losses = stateWarnings({ content, terms: act.terms }, running).filter(
    ({ needsConfirmation, node }) => needsConfirmation && node !== undefined && dependsOnChangedStep(running.content, node, content),
  )
  if (!losses[0]) return
  const messages = losses.map(({ message }) => message).join(' ')
  throw new Fault('state_discarded', `The upgrade was refused, because a brick has changed since the running version. ${messages}`, {
    remedy: `${losses[0].remedy} To upgrade anyway, send the request again with discardState set to true.`,
  })
}

/**
 * Prepares an upgrade that keeps the running version’s bundle, which this release may compile differently, and returns its graph too.
 * Returns undefined if the act names another bundle.
 */
export async function prepareKeptVersion({ signed: { act }, workflowId, ciphertexts }: Omit<DeployBody, 'graph'>) {
  if (act.action !== 'upgrade') return undefined
  const db = database()
  const running = await db.deploymentVersion.findFirst({
    where: { deploymentId: act.deployment },
    include: { bundle: true, deployment: { select: { name: true } } },
    orderBy: { n: 'desc' },
  })
  if (running?.bundleCid !== act.terms.bundleId) return undefined
  const { graph, source } = await findDeployedGraph(db, act.deployment, running.n)
  const version = {
    bundleText: running.bundle.text,
    name: running.deployment.name,
    ...(workflowId === undefined ? { revision: running.revision } : { workflowId }),
    ...(source !== 'bundle' && { drawing: graph }),
    ciphertexts,
  }
  return { ...(await withWarnings(act, loadBundle(version.bundleText, catalogue), version)), graph }
}

async function withWarnings(act: OwnerAct, bundle: Bundle, version: Omit<DeployRequest, 'signed'>) {
  const running = await runningVersionOf(act)
  const listWarnings = async (request: Request) =>
    'terms' in act
      ? [
          ...termsWarnings(
            { content: bundle.content, terms: act.terms },
            running,
            await readChainFacts({ content: bundle.content, terms: act.terms }),
          ),
          ...stateWarnings({ content: bundle.content, terms: act.terms }, running),
          ...(await otherJobWarnings(bundle.content, running?.content)).filter(({ needsConfirmation }) => needsConfirmation),
          ...(formerOwnerOf(act) ? [OWNER_REPLACED_WARNING] : []),
          ...(await approverKeyWarnings(act.terms, running?.terms.approvers, request)),
          ...(await readFinalityWarnings(bundle.content, act.terms)),
          ...(await runtimeWarnings(bundle.content, act.terms)),
          ...unprotectedSealWarnings(act.terms, running?.terms),
          ...(await storedSealWarnings(act.owner, act.terms)),
        ]
      : []
  return { version, listWarnings }
}

/** The version that an upgrade replaces. An unknown deployment is left for the engine to refuse, which checks the signature first. */
async function runningVersionOf(act: OwnerAct) {
  if (act.action !== 'upgrade' || (await database().deployment.count({ where: { id: act.deployment } })) === 0) return undefined
  const newest = newestVersionOf(await findDeployment(database(), act.deployment))
  return { content: loadBundle(newest.text, catalogue).content, terms: newest.act.terms }
}

/** Returns the workflow id of the deployment that a signed act names. */
async function workflowOf(act: OwnerAct): Promise<string | null> {
  if (!('deployment' in act)) return null
  const found = await database().deployment.findUnique({ where: { id: act.deployment }, select: { workflowId: true } })
  return found?.workflowId ?? null
}

/** Checks that a signed act has the same action and deployment as the request’s URL. */
function requireAction(act: OwnerAct, action: OwnerAct['action'], id?: string): void {
  if (act.action === action && (id === undefined || ('deployment' in act && act.deployment === id))) return
  throw new Fault(
    'act_unfit',
    `The signed action (${act.action}) does not match this request (${action}${id === undefined ? '' : ` ${id}`}).`,
    {
      remedy: 'Send it to the endpoint of the action and deployment that it names, or sign a new action.',
    },
  )
}
