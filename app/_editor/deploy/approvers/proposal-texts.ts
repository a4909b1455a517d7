import type { Approvers } from '@/engine/core'

/** Says how many approvers must sign, as in “2 of 3 approvers”. */
export const countApprovers = ({ threshold, keys }: Approvers): string =>
  `${threshold} of ${keys.length} ${keys.length === 1 ? 'approver' : 'approvers'}`

/** Texts for an owner whose action needs approvals. They are apart from `approverTexts`, because pages load them without the sheet. */
export const proposalTexts = {
  note: (approvers: Approvers) => `Your signature creates a proposal. Nothing changes until it is signed by ${countApprovers(approvers)}.`,
  propose: 'Sign and propose',
  proposing: 'Proposing…',
  failed: 'Not proposed',
  proposed: 'Proposed. Nothing has changed yet.',
  next: (approvers: Approvers, until: string) => `It needs ${countApprovers(approvers)} by ${until}. Send them the link.`,
  link: 'Link for the approvers',
  linkWarning: 'Anyone who has the link can read the proposal.',
  open: 'Open the proposal',
  pauseTitle: 'Pause this deployment?',
  pauseText: (approvers: Approvers) =>
    `You can pause it alone, but resuming needs ${countApprovers(approvers)}. Your open proposals become outdated.`,
  newOwner: {
    hint: 'Is the owner’s key lost or stolen?',
    open: 'Propose this account as the owner',
    title: 'Replace the owner',
    text: 'The workflow, the feeds and all terms stay as they are. Once the approvers agree, the current owner’s key can no longer sign.',
    former: 'Current owner',
    next: 'New owner',
    stake: (pha: string) => `This account stakes ${pha} test PHA, and the current owner’s stake is refunded.`,
    staysBehind: 'What does not move to the new owner',
    items: [
      'A secret or alert channel that the current key has changed since the last version. The others are copied.',
      'Publishing settings.',
      'The team account that signs in with the current key. Its sessions and API tokens end.',
      'Permission from operators who restrict owners. They must allow this account first.',
    ],
    isApprover: 'This account is an approver, and an owner cannot be one. Select another account.',
    close: 'Done',
  },
} as const
