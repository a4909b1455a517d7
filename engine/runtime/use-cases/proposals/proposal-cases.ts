import type { Hex } from 'viem'
import type { NodeStatements } from '../../../protocol/attest/version-statement'
import type { Approval } from '../../../protocol/deploy/act'
import { approvalMessage } from '../../../protocol/deploy/approvers/approval'
import { listUnapprovedActions } from '../../alerts/unapproved-actions'
import {
  type ApplyAct,
  applyIfApproved,
  loadContent,
  type OnProposalStep,
  requireProposal,
  storeApproval,
  verifyApproval,
  withdraw,
} from './approve'
import { type ApproverKeyCases, confirmIfSigned, createApproverKeyCases } from './approver-keys'
import { collectStatements, type StatementDeps } from './collect-statements'
import { listOpenProposals, type ProposalView, viewProposal } from './proposal-status'
import { type ProposalContent, type ProposalDeps, type ProposalRequest, propose } from './propose'

/** The use cases that collect approvals for an owner’s act. */
export interface ProposalCases extends ApproverKeyCases {
  /**
   * Makes all checks of an act except for its approvals, and stores it. The same act gives the same proposal, and is refused once that is withdrawn.
   * @throws {Fault} `proposal_unnecessary`, `too_many_proposals`, `proposal_ended`, and those of the act.
   */
  propose(request: ProposalRequest): Promise<ProposalView>
  /** @throws {Fault} `proposal_unknown`. */
  getProposal(id: string): Promise<ProposalView>
  getProposalContent(id: string): Promise<ProposalContent>
  /** Returns the open proposals of a deployment, or of all, oldest first. */
  listProposals(deployment?: Hex): Promise<ProposalView[]>
  /** Asks a deployment’s nodes to sign which version they have. */
  collectStatements(deployment: Hex, challenge: Hex): Promise<NodeStatements>
  /** Returns what the owner’s key has recently done without the approvers, newest first. */
  listUnapprovedActions(deployment: Hex): Promise<{ atMs: number; text: string }[]>
  /**
   * Verifies and stores an approval, and applies the act if it has enough. If the act is refused, the proposal’s `problem` says why, and
   * repeating any approval tries again.
   * @throws {Fault} `proposal_unknown`, `proposal_ended`, `approval_invalid`, `operators_not_ready`.
   */
  approveProposal(id: string, approval: Approval, onStep?: OnProposalStep): Promise<ProposalView>
  /** @throws {Fault} `proposal_unknown`, `proposal_ended`. */
  withdrawProposal(id: string): Promise<ProposalView>
  /** Returns the JSON text that `saveProposalRehearsal` stored. */
  getProposalRehearsal(id: string): Promise<string | null>
  saveProposalRehearsal(id: string, text: string): Promise<void>
}

export function createProposalCases(deps: StatementDeps & ProposalDeps, apply: ApplyAct): ProposalCases {
  const { store } = deps
  const getProposal = async (id: string) => viewProposal(deps, await requireProposal(deps, id))
  const queues = new Map<string, Promise<unknown>>()

  /** Approvals of one proposal queue up here, because each one that waited for the database’s lock would hold a connection. */
  function enqueue(id: string, work: () => Promise<void>): Promise<void> {
    const done = (queues.get(id) ?? Promise.resolve()).then(work, work).finally(() => queues.get(id) === done && queues.delete(id))
    queues.set(id, done)
    return done
  }

  return {
    ...createApproverKeyCases(deps),
    propose: async (request) => getProposal(await propose(deps, request)),
    getProposal,
    getProposalContent: (id) => loadContent(deps, id),
    listProposals: (deployment) => listOpenProposals(deps, deployment),
    collectStatements: (deployment, challenge) => collectStatements(deps, deployment, challenge),
    listUnapprovedActions: async (deployment) => listUnapprovedActions(await store.alerts(deployment)),
    async approveProposal(id, approval, onStep = async () => {}) {
      const record = await requireProposal(deps, id)
      await verifyApproval(record, approval)
      await confirmIfSigned(deps, approvalMessage(record.signed.act), approval)
      await enqueue(id, async () => {
        await storeApproval(deps, id, approval, onStep)
        await applyIfApproved(deps, id, apply, onStep)
      })
      return getProposal(id)
    },
    withdrawProposal: (id) => withdraw(deps, id).then(() => getProposal(id)),
    getProposalRehearsal: async (id) => (await store.proposalTexts(id)).rehearsal,
    saveProposalRehearsal: (id, rehearsal) => store.updateActProposal(id, { rehearsal }),
  }
}
