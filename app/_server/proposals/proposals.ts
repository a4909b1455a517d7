import type { OperationName } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type OwnerAct, ownerKeyOf } from '@/engine/core'
import { createMinuteCounts, type ProposalView, restOfMinuteMs } from '@/engine/server'
import { callerOf } from '../access/caller'
import { ownersOf, requireRole, workflowRoles } from '../access/roles'
import { database } from '../database'
import { prepareVersion } from '../deployments/acts'
import { presentProposal } from '../deployments/proposal-view'
import { findVersionGraph } from '../deployments/version-graphs'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { writeApproverEntry } from '../team/audit'
import { startRehearsal, viewRehearsal } from './proposal-rehearsal'

/** How often a web process lets callers who have not signed in read one proposal in a minute, and how often they may send it approvals. */
export const PROPOSAL_REQUESTS_PER_MINUTE = { read: 300, approve: 60 }

const requestCounts = createMinuteCounts()

/** The plain operation of each act, under which the audit log records it. */
const OPERATIONS: Record<OwnerAct['action'], OperationName> = {
  deploy: 'deploy',
  upgrade: 'upgradeDeployment',
  pause: 'pauseDeployment',
  resume: 'resumeDeployment',
  close: 'closeDeployment',
  run: 'runDeployment',
  retry: 'runDeployment',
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
  const prepared = graph && signed.act.action === 'upgrade' ? await prepareVersion({ ...body, graph }) : undefined
  const proposer = (await callerOf(request)).member?.id ?? null
  const proposal = await installation().propose({ signed, proposer, recovery, version: prepared?.version })
  if (graph && proposal.status === 'pending') await startRehearsal(proposal, graph, request)
  const warnings = (await prepared?.listWarnings()) ?? []
  return { ...presentProposal(proposal, request), ...(warnings.length > 0 && { warnings }) }
}

/** Lists a deployment’s open proposals. A link shows the proposed workflow, so those of workflows that the caller may not see are left out. */
export async function listProposals({ params: { id } }: Call<'listProposals'>, request: Request): Reply<'listProposals'> {
  const [proposals, caller, owners] = await Promise.all([installation().listProposals(id), callerOf(request), ownersOf(request)])
  const workflows = proposals.flatMap(({ workflowId }) => workflowId ?? [])
  const roles = await workflowRoles(caller, workflows)
  const visible = proposals.filter(({ workflowId, signed }) => roles.get(workflowId ?? '') !== null || owners.includes(signed.act.owner))
  return { proposals: visible.map((proposal) => presentProposal(proposal, request)) }
}

/** Returns a proposal with the versions that it compares. */
export async function getProposal({ params: { id } }: Call<'getProposal'>, request: Request): Reply<'getProposal'> {
  const proposal = await findWithinLimit('read', id, request)
  const { termsAct, keyChanges = [], version } = await installation().getProposalContent(id)
  const { act } = proposal.signed
  const attested = 'terms' in act && act.terms.enclave && 'operators' in act.terms.committee && act.terms.committee.operators
  const quotes = attested && { enclaves: await installation().newestEnclaveClaims(attested.map(({ address }) => address)) }
  const shown = { ...presentProposal(proposal, request), signedAct: termsAct, keyChanges: [...keyChanges], ...quotes }
  if (!version?.drawing) return { ...shown, comparison: null, rehearsal: null, noRehearsal: null }
  const db = database()
  const { graph, bundleId } = await findVersionGraph(db, proposal.deployment, proposal.baseVersion)
  const { text } = await db.bundle.findUniqueOrThrow({ where: { cid: bundleId } })
  const comparison = { before: { bundle: text, graph }, after: { bundle: version.bundleText, graph: version.drawing } }
  return { ...shown, comparison, ...(await viewRehearsal(proposal, request)) }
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
    const details = { detail, ...(act.action === 'retry' && { title: 'Sign a call again' }) }
    return writeApproverEntry({ action: OPERATIONS[act.action], request, subject }, details)
  })
  return presentProposal(proposal, request)
}

/** Withdraws a proposal. An owner can only withdraw what its own key signed, so a thief cannot withdraw that key’s replacement. */
export async function withdrawProposal({ params: { id } }: Call<'withdrawProposal'>, request: Request): Reply<'withdrawProposal'> {
  const { proposer, signed } = await installation().getProposal(id)
  const { role, member } = await callerOf(request)
  if (role !== 'admin' && member?.id !== proposer && !(await ownersOf(request)).includes(signed.act.owner))
    throw new Refusal(
      'role_missing',
      'Only its proposer, the owner who signed it or an admin can withdraw a proposal.',
      'Sign in as that owner under Settings, or ask an admin.',
    )
  return presentProposal(await installation().withdrawProposal(id), request)
}

/**
 * Finds a proposal, and counts the request. Members are not limited, so that somebody who has the link cannot lock everyone out. Unknown
 * ids are not counted, which keeps the counters few.
 */
async function findWithinLimit(kind: keyof typeof PROPOSAL_REQUESTS_PER_MINUTE, id: string, request: Request): Promise<ProposalView> {
  if ((await callerOf(request)).role !== null) return installation().getProposal(id)
  const [key, max] = [`${kind}/${id}`, PROPOSAL_REQUESTS_PER_MINUTE[kind]]
  const checkLimit = () => {
    if (requestCounts.of(key, Date.now()) < max) return
    throw new Fault('proposal_busy', `This proposal has had ${max} such requests in this minute, which is the rate limit.`, {
      remedy: 'Try again in the next minute, or sign in.',
      retry: true,
      retryAfterMs: restOfMinuteMs(Date.now()),
    })
  }
  checkLimit()
  const proposal = await installation().getProposal(id)
  checkLimit()
  requestCounts.add(key, Date.now())
  return proposal
}
