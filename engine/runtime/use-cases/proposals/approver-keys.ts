import { Fault } from '../../../../bricks/kit'
import type { ApproverKeyRecord } from '../../../adapters/prisma/store'
import type { Approval } from '../../../protocol/deploy/act'
import { approvalMessage, approverKeyKind } from '../../../protocol/deploy/approvers/approval'
import { confirmationMessage } from '../../../protocol/deploy/approvers/confirmation'
import { addressOf, type OwnerKey } from '../../../protocol/deploy/owner-key'
import type { CaseDeps } from '../deps'

type StoreDeps = Pick<CaseDeps, 'store'>

/** The use cases with which approvers show that their keys can sign. */
export interface ApproverKeyCases {
  /** Says which keys have confirmed, and gives each a confirmation link. A key that has approved an action counts as confirmed. */
  checkApproverKeys(keys: readonly OwnerKey[]): Promise<ApproverKeyRecord[]>
  /** @throws {Fault} `proposal_unknown`. */
  getApproverKey(linkId: string): Promise<ApproverKeyRecord>
  /** Verifies and stores a key’s signature of its `confirmationMessage`. @throws {Fault} `proposal_unknown`, `approval_invalid`. */
  confirmApproverKey(linkId: string, signature: string): Promise<ApproverKeyRecord>
}

/** Marks a key as confirmed if it has signed the text, and returns whether it has. */
export async function confirmIfSigned({ store }: StoreDeps, text: string, signed: Approval): Promise<boolean> {
  const kind = await approverKeyKind(text, signed)
  if (kind) await store.saveApproverSignature(signed)
  return kind !== undefined
}

export function createApproverKeyCases(deps: StoreDeps): ApproverKeyCases {
  const { store } = deps

  async function getApproverKey(linkId: string) {
    const record = await store.findApproverKey(linkId)
    if (record) return record
    throw new Fault('proposal_unknown', 'There is no such confirmation link.', {
      remedy: 'Check that the link is complete, or ask the deployment’s owner to send it again.',
    })
  }

  async function withPastApprovals(record: ApproverKeyRecord) {
    if (record.isConfirmed) return record
    for (const { act, approvals } of await store.findActsApprovedBy(record.key)) {
      const approval = approvals?.find(({ key }) => key === record.key)
      if (approval && (await confirmIfSigned(deps, approvalMessage(act), approval))) return getApproverKey(record.linkId)
    }
    return record
  }

  return {
    checkApproverKeys: async (keys) => Promise.all((await store.ensureApproverKeys(keys)).map(withPastApprovals)),
    getApproverKey,
    async confirmApproverKey(linkId, signature) {
      const { key } = await getApproverKey(linkId)
      if (await confirmIfSigned(deps, confirmationMessage(key, linkId), { key, signature })) return getApproverKey(linkId)
      throw new Fault('approval_invalid', `The signature is not that of ${addressOf(key)} over the confirmation text.`, {
        remedy: 'Sign exactly that text with that key. A multisig has no key, so ask the owner to name its signers instead.',
      })
    },
  }
}
