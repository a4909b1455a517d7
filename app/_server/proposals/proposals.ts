import { titleOfAct } from '@/app/_format/act-title'
import type { OperationName } from '@/app/_schemas'
import { listRehearsedConsequences } from '@/engine/analysis/consequences'
import { addressOf, formerOwnerOf, type OwnerAct, ownerKeyOf } from '@/engine/core'
import type { ProposalView } from '@/engine/server'
import { callerOf } from '../access/caller'
import { ownersOf, requireRole, roleOn, workflowRoles } from '../access/roles'
import { database } from '../database'
import { prepareKeptVersion, prepareVersion } from '../deployments/acts'
import { viewDeployment } from '../deployments/deployments'
import { presentProposal } from '../deployments/proposal-view'
import { describeProposedRetry } from '../deployments/retries'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { recordKeyOrigin } from '../owners/key-origin'
import { writeApproverEntry } from '../team/audit'
import { withinLinkLimit } from './link-limit'
import { consequencesOf, safeConsequencesOf } from './proposal-consequences'
import { startRehearsal, viewRehearsal } from './proposal-rehearsal'

const unsignedKeysOf = ({ approvers, signed }: Pick<ProposalView, 'approvers' | 'signed'>) =>
  approvers.keys.filter((key) => !signed.approvals?.some((approval) => approval.key === key))

/** The plain operation of each act, under which the audit log records it. */
const OPERATIONS: Record<OwnerAct['action'], OperationName> = {
  deploy: 'deploy',
  upgrade: 'upgradeDeployment',
  pause: 'pauseDeployment',
  resume: 'resumeDeployment',
  close: 'closeDeployment',
  run: 'runDeployment',
  retry: 'runDeployment',
  release: 'releaseValues',
  transfer: 'transferDeployment',
}

/** Stores an act that needs approvals. The caller needs the roles of the act’s plain request. */
export async function createProposal(
  { body: { graph, recovery, ...body } }: Call<'createProposal'>,
  request: Request,
): Reply<'createProposal'> {
  const { signed, workflowId } = body
  if ('deployment' in signed.act) await requireRole(request, 'editor', `deployment:${signed.act.deployment}`)
  if (workflowId !== undefined) await requireRole(request, 'editor', `workflow:${workflowId}`)
  const prepared =
    graph && signed.act.action === 'upgrade' ? { ...(await prepareVersion({ ...body, graph })), graph } : await prepareKeptVersion(body)
  const proposer = (await callerOf(request)).member?.id ?? null
  const proposal = await installation().propose({ signed, proposer, recovery, version: prepared?.version })
  if (prepared) await recordKeyOrigin(signed.act.owner, body.isThrowawayKey)
  if (prepared && proposal.status === 'pending') await startRehearsal(proposal, prepared.graph, request)
  const warnings = (await prepared?.listWarnings(request)) ?? []
  return { ...presentProposal(proposal, request), ...(warnings.length > 0 && { warnings }) }
}

/** Lists a deployment’s open proposals. */
export async function listProposals({ params: { id } }: Call<'listProposals'>, request: Request): Reply<'listProposals'> {
  return { proposals: (await keepVisible(await installation().listProposals(id), request)).map((one) => presentProposal(one, request)) }
}

/** Lists the proposals that wait for approvals. A member who has signed in with an approver’s key also sees those of hidden workflows. */
export async function listWaitingProposals({ query }: Call<'listWaitingProposals'>, request: Request): Reply<'listWaitingProposals'> {
  const approver = query.approver === undefined ? undefined : ownerKeyOf(query.approver)
  const waiting = (await installation().listProposals()).filter(
    (one) => one.status === 'pending' && (!approver || unsignedKeysOf(one).includes(approver)),
  )
  const [visible, ownKeys] = await Promise.all([keepVisible(waiting, request), ownersOf(request)])
  const proposals = []
  for (const one of waiting) {
    const isApprover = one.approvers.keys.some((key) => ownKeys.includes(key))
    if (isApprover || (visible.includes(one) && (await roleOn(request, `deployment:${one.deployment}`))))
      proposals.push({
        ...presentProposal(one, request),
        title: titleOfAct(one.signed.act),
        waitingFor: unsignedKeysOf(one).map((key) => addressOf(key)),
      })
  }
  return { proposals }
}

/**
 * A link shows the proposed workflow, so the proposals of workflows that the caller may not see are left out. A replacement of the owner is
 * always kept, because any key can sign one.
 */
async function keepVisible(proposals: ProposalView[], request: Request): Promise<ProposalView[]> {
  const [caller, owners] = await Promise.all([callerOf(request), ownersOf(request)])
  const workflows = proposals.flatMap(({ workflowId }) => workflowId ?? [])
  const roles = await workflowRoles(caller, workflows)
  return proposals.filter(
    ({ workflowId, signed }) => formerOwnerOf(signed.act) || roles.get(workflowId ?? '') !== null || owners.includes(signed.act.owner),
  )
}

/** Returns a proposal with the versions that it compares. */
export async function getProposal({ params: { id } }: Call<'getProposal'>, request: Request): Reply<'getProposal'> {
  const proposal = await findWithinLimit('read', id, request)
  const { termsAct, keyChanges = [], version } = await installation().getProposalContent(id)
  const { act } = proposal.signed
  const attested = 'terms' in act && act.terms.enclave && 'operators' in act.terms.committee && act.terms.committee.operators
  const quotes = attested && { enclaves: await installation().newestEnclaveClaims(attested.map(({ address }) => address)) }
  const isOpen = proposal.status === 'pending' || proposal.status === 'approved'
  const unapprovedActions = isOpen ? await installation().listUnapprovedActions(proposal.deployment) : []
  const shown = { ...presentProposal(proposal, request), signedAct: termsAct, keyChanges: [...keyChanges], unapprovedActions, ...quotes }
  const currentValues = isOpen && 'values' in act ? (await viewDeployment(proposal.deployment)).currentValues : undefined
  const isCallRetry = isOpen && act.action === 'retry' && act.slot >= 0
  const retry = isCallRetry ? await describeProposedRetry(act, request) : undefined
  if (!version) return { ...shown, currentValues, retry, comparison: null, rehearsal: null, noRehearsal: null }
  const { bundle } = await database().deploymentVersion.findUniqueOrThrow({
    where: { deploymentId_n: { deploymentId: proposal.deployment, n: proposal.baseVersion } },
    select: { bundle: { select: { text: true } } },
  })
  const comparison = { before: { bundle: bundle.text }, after: { bundle: version.bundleText } }
  const { rehearsal, noRehearsal } = await viewRehearsal(proposal, request)
  const consequences = [
    ...(await consequencesOf(proposal, termsAct.act, comparison)),
    ...(isOpen ? await safeConsequencesOf(proposal, comparison) : []),
    ...(rehearsal ? listRehearsedConsequences(rehearsal) : []),
  ]
  return { ...shown, comparison, consequences, rehearsal, noRehearsal }
}

/** Returns the nodes’ signed statements of the version that they have. */
export async function getProposalStatements(
  { params: { id }, query }: Call<'getProposalStatements'>,
  request: Request,
): Reply<'getProposalStatements'> {
  const { deployment, status } = await findWithinLimit('challenge', id, request)
  return ['pending', 'approved', 'applied'].includes(status) ? installation().collectStatements(deployment, query.challenge) : { nodes: [] }
}

/** Adds an approval, and applies the act if that was the last one needed. */
export async function approveProposal({ params: { id }, body }: Call<'approveProposal'>, request: Request): Reply<'approveProposal'> {
  await findWithinLimit('approve', id, request)
  const key = ownerKeyOf(body.key)
  const proposal = await installation().approveProposal(id, { key, signature: body.signature }, (step, { deployment, name, signed }) => {
    const { act, approvals = [] } = signed
    const subject = `deployment:${deployment}`
    if (step === 'approved') {
      const detail = `${act.action}, number ${act.nonce}, approved by ${key}`
      return writeApproverEntry({ action: 'approveProposal', request, subject }, { title: 'Approve a proposal', name, detail })
    }
    const detail = `signed by ${act.owner}, approved by ${approvals.map((approval) => approval.key).join(', ')}`
    const details = {
      detail,
      ...(act.action === 'retry' && {
        title: act.paydayMs ? 'Pay a missed payday' : act.slot < 0 ? 'Retry an event' : 'Sign a call again',
      }),
    }
    return writeApproverEntry({ action: OPERATIONS[act.action], request, subject }, details)
  })
  return presentProposal(proposal, request)
}

/**
 * Withdraws a proposal. A stolen key must not withdraw its own replacement. It may sign in to the proposer’s account and unlink itself
 * there, so a replacement needs its new owner or an admin.
 */
export async function withdrawProposal({ params: { id } }: Call<'withdrawProposal'>, request: Request): Reply<'withdrawProposal'> {
  const { proposer, signed } = await installation().getProposal(id)
  const { role, member } = await callerOf(request)
  const formerOwner = formerOwnerOf(signed.act)
  if (formerOwner && member?.wallet === formerOwner)
    throw new Refusal(
      'role_missing',
      'Your account signs in with the key that this proposal replaces, so it cannot withdraw the proposal.',
      'Ask an admin who signs in with another key.',
    )
  const isProposer = member?.id === proposer && !formerOwner
  if (role !== 'admin' && !isProposer && !(await ownersOf(request)).includes(signed.act.owner))
    throw new Refusal(
      'role_missing',
      `Only ${formerOwner ? 'the new owner' : 'its proposer, the owner who signed it'} or an admin can withdraw this proposal.`,
      'Sign in as that owner under Settings, or ask an admin.',
    )
  return presentProposal(await installation().withdrawProposal(id), request)
}

const findWithinLimit = (kind: Parameters<typeof withinLinkLimit>[0], id: string, request: Request): Promise<ProposalView> =>
  withinLinkLimit(kind, id, request, installation().getProposal)
