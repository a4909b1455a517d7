import { Fault } from '../../../../bricks/kit'
import type { ActProposalRecord } from '../../../adapters/prisma/store'
import type { Approval, SignedAct } from '../../../protocol/deploy/act'
import { isApproval } from '../../../protocol/deploy/approvers/approval'
import { addressOf } from '../../../protocol/deploy/owner-key'
import type { CaseDeps } from '../deps'
import { endedFault, isOpen, statusOf } from './proposal-status'
import type { ProposalContent } from './propose'

type StoreDeps = Pick<CaseDeps, 'store' | 'clock'>

/** Applies an act as its plain request would. */
export type ApplyAct = (signed: SignedAct, content: ProposalContent) => Promise<unknown>

/** Is called inside the transaction that stores an approval or applies the act, so that an audit entry commits together with it. */
export type OnProposalStep = (
  step: 'approved' | 'applied',
  proposal: Pick<ActProposalRecord, 'deployment' | 'name' | 'signed'>,
) => Promise<void>

/** @throws {Fault} `proposal_unknown`. */
export async function requireProposal({ store }: StoreDeps, id: string): Promise<ActProposalRecord> {
  const record = await store.findActProposal(id)
  if (record) return record
  throw new Fault('proposal_unknown', 'There is no such proposal.', {
    remedy: 'Check that the link is complete. A proposal is deleted a week after it expires.',
  })
}

/** Returns what was stored with a proposal. The text is not validated, because `propose` wrote it from checked values. */
export const loadContent = async ({ store }: StoreDeps, id: string): Promise<ProposalContent> =>
  JSON.parse((await store.proposalTexts(id)).content)

/** Checks that an approval is one of the proposal’s approvers’, and is for its act. @throws {Fault} `approval_invalid`. */
export async function verifyApproval({ signed, approvers }: ActProposalRecord, approval: Approval): Promise<void> {
  const address = addressOf(approval.key)
  if (!approvers.keys.includes(approval.key))
    throw new Fault('approval_invalid', `${address} is not an approver of this deployment.`, {
      remedy: 'Approve with one of the keys that the proposal lists.',
    })
  if (await isApproval(signed.act, approval)) return
  throw new Fault('approval_invalid', `The signature is not that of ${address} over this proposal’s approval text.`, {
    remedy: 'Sign the approval text with that key. The text is not the same as the owner’s.',
  })
}

/** Stores a verified approval, unless its approver has approved before. @throws {Fault} `proposal_ended`. */
export const storeApproval = (deps: StoreDeps, id: string, approval: Approval, onStep: OnProposalStep): Promise<void> =>
  deps.store.withTransactionLock(`proposal/${id}`, async () => {
    const record = await requireProposal(deps, id)
    const status = statusOf(record, deps.clock.nowMs())
    // An approval that arrives just after the last one needed is no mistake.
    if (!isOpen(status) && status !== 'applied') throw endedFault(status)
    if (record.approvals.some(({ key }) => key === approval.key)) return
    await deps.store.updateActProposal(id, { approvals: [...record.approvals, approval] })
    await onStep('approved', record)
  })

/** Applies a proposal’s act if it has its approvals, or stores why it was refused. A transfer waits for its owner to send it. */
export async function applyIfApproved(deps: StoreDeps, id: string, apply: ApplyAct, onStep: OnProposalStep): Promise<void> {
  const { store, clock } = deps
  try {
    await store.withTransactionLock(`proposal/${id}`, async () => {
      const record = await requireProposal(deps, id)
      if (statusOf(record, clock.nowMs()) !== 'approved' || record.signed.act.action === 'transfer') return
      const signed = { ...record.signed, approvals: record.approvals }
      await apply(signed, await loadContent(deps, id))
      await onStep('applied', { ...record, signed })
    })
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    await store.updateActProposal(id, { problem: { code: error.code, message: error.message, remedy: error.remedy } })
  }
}

/** Withdraws a proposal, and deletes its workflow. Its nonce stays reserved until it expires, so its act cannot be sent again. @throws {Fault} `proposal_unknown`, `proposal_ended`. */
export const withdraw = (deps: StoreDeps, id: string): Promise<void> =>
  deps.store.withTransactionLock(`proposal/${id}`, async () => {
    const nowMs = deps.clock.nowMs()
    const status = statusOf(await requireProposal(deps, id), nowMs)
    if (status === 'applied') throw endedFault(status)
    if (status === 'withdrawn') return
    const { version: _, ...content } = await loadContent(deps, id)
    await deps.store.withdrawActProposal(id, nowMs, JSON.stringify(content))
  })
