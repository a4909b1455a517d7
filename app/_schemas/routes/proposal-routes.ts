import { nodeStatementsSchema } from '@/engine/core'
import * as allow from '../access'
import type { AuditDetails } from '../audit'
import { proposalRequestSchema, proposedSchema } from '../deployment-acts'
import { deploymentParams } from '../deployments'
import * as proposals from '../proposals'
import { defineRoute } from '../route'

const tag = 'Proposals'

/** The size limit of an approval’s request, which needs no sign-in. */
export const MAX_APPROVAL_BYTES = 2_000

const describe = (_: unknown, { deployment, name, signed: { act } }: proposals.Proposal): AuditDetails => ({
  subject: `deployment:${deployment}`,
  name,
  detail: `${act.action}, number ${act.nonce}, signed by ${act.owner}`,
})

/** Owners’ actions that wait for approvers. */
export const proposalRoutes = {
  createProposal: defineRoute('POST', 'proposals', {
    tag,
    summary: 'Checks an action that needs approvals, and returns the link for its approvers. Signed by the owner.',
    description:
      'The body is that of the action’s own route, and the caller needs the same role. It can fail with that route’s errors. The same action gives the same proposal. An upgrade that keeps the running bundle needs no `graph`.',
    body: proposalRequestSchema,
    reply: proposedSchema,
    status: 201,
    problems: [
      'safe_setting_wrong',
      'chain_unreachable',
      'state_discarded',
      'proposal_unnecessary',
      'too_many_proposals',
      'proposal_ended',
      'act_unfit',
      'act_replayed',
      'act_expired',
      'deployment_unknown',
    ],
    // The handler requires an editor of the deployment that the signed action names.
    access: allow.builders,
    // A transfer is checked by asking the nodes, which must not happen inside a transaction.
    audit: { title: 'Propose an action', isExternal: true, describe },
  }),
  listProposals: defineRoute('GET', 'deployments/{id}/proposals', {
    tag,
    summary: 'Lists a deployment’s open proposals, oldest first.',
    params: deploymentParams,
    reply: proposals.proposalListSchema,
    access: allow.deployment.viewers,
  }),
  listWaitingProposals: defineRoute('GET', 'proposals', {
    tag,
    summary: 'Lists the proposals that wait for approvals, oldest first.',
    query: proposals.waitingProposalsQuery,
    reply: proposals.waitingProposalsSchema,
    problems: ['bad_address'],
    access: allow.viewers,
  }),
  getProposal: defineRoute('GET', 'proposals/{id}', {
    tag,
    summary: 'Returns a proposal with what an approver needs to judge it; needs no session.',
    params: proposals.proposalParams,
    reply: proposals.proposalDetailsSchema,
    problems: ['proposal_unknown', 'proposal_busy'],
    access: allow.anybody,
  }),
  getProposalStatements: defineRoute('GET', 'proposals/{id}/statements', {
    tag,
    summary: 'Asks the deployment’s nodes to sign which version they have; needs no session.',
    params: proposals.proposalParams,
    query: proposals.challengeQuery,
    reply: nodeStatementsSchema,
    problems: ['proposal_unknown', 'proposal_busy'],
    access: allow.anybody,
  }),
  approveProposal: defineRoute('POST', 'proposals/{id}/approvals', {
    tag,
    summary: 'Adds an approver’s signature, and applies the action once it has enough; needs no session.',
    params: proposals.proposalParams,
    body: proposals.approvalRequestSchema,
    maxBodyBytes: MAX_APPROVAL_BYTES,
    reply: proposals.proposalSchema,
    problems: ['proposal_unknown', 'proposal_busy', 'proposal_ended', 'approval_invalid', 'bad_address', 'operators_not_ready'],
    access: allow.anybody,
    // The handler writes the entries, because an approver need not be a member.
    audit: null,
  }),
  withdrawProposal: defineRoute('DELETE', 'proposals/{id}', {
    tag,
    summary: 'Withdraws a proposal. The caller must be its proposer, its signed-in owner, or an admin of the installation.',
    description: 'Only the new owner or an admin can withdraw a replacement of the owner.',
    params: proposals.proposalParams,
    reply: proposals.proposalSchema,
    problems: ['proposal_unknown', 'proposal_ended'],
    access: allow.builders,
    audit: { title: 'Withdraw a proposal', describe },
  }),
  listApproverKeys: defineRoute('GET', 'approvers', {
    tag,
    summary: 'Says which keys have confirmed that they can sign as approvers, and returns each one’s confirmation link.',
    query: proposals.approverKeysQuery,
    reply: proposals.approverKeyListSchema,
    problems: ['bad_address'],
    access: allow.builders,
  }),
  // The next two are below `proposals/`, which proxies with their own sign-in already open to approvers.
  getApproverKey: defineRoute('GET', 'proposals/keys/{id}', {
    tag,
    summary: 'Returns the key that a confirmation link is for; needs no session.',
    params: proposals.approverKeyParams,
    reply: proposals.approverKeySchema,
    problems: ['proposal_unknown', 'proposal_busy'],
    access: allow.anybody,
  }),
  confirmApproverKey: defineRoute('POST', 'proposals/keys/{id}', {
    tag,
    summary: 'Stores the signature with which an approver confirms a key; needs no session.',
    params: proposals.approverKeyParams,
    body: proposals.confirmationRequestSchema,
    maxBodyBytes: MAX_APPROVAL_BYTES,
    reply: proposals.approverKeySchema,
    problems: ['proposal_unknown', 'proposal_busy', 'approval_invalid'],
    access: allow.anybody,
    // A confirmation grants nothing, and belongs to no deployment.
    audit: null,
  }),
} as const
