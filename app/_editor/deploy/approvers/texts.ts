import type { Approvers } from '@/engine/core'
import { countApprovers } from './proposal-texts'

/** Texts of the deploy sheet about approvers. */
export const approverTexts = {
  title: 'Approvers',
  hint: 'So that no single key can change the deployment',
  addresses: 'Approvers’ addresses',
  placeholder: 'One Polkadot or Ethereum address per line',
  help: 'They must approve every action except a pause, and can replace a lost or stolen owner key. For a multisig, such as a Safe, name its signers.',
  confirmations: {
    title: 'Confirmations',
    confirmed: 'Confirmed',
    unconfirmed: 'Not confirmed',
    link: 'Link',
    linkFor: (address: string) => `Link for ${address}`,
    copyFor: (address: string) => `Copy the link for ${address}`,
    copyAll: 'Copy all links',
    help: 'Send each approver their link. They sign once, and need no account. The links stay valid if you close this sheet.',
    awaited: (count: number) =>
      `${count === 1 ? '1 approver has' : `${count} approvers have`} not confirmed yet. Send them the links in the list of approvers.`,
  },
  threshold: 'Approvals needed',
  outOf: (threshold: number, count: number) => `${threshold} of ${count}`,
  errors: {
    address: (text: string) => `“${text}” is not a Polkadot or Ethereum address, or has a typo. Copy it from the wallet again.`,
    duplicate: (address: string) => `${address} is an account that is already in the list. Remove it.`,
    owner: (address: string) => `${address} is the owner, so a thief of that key would have an approval too. Remove it.`,
    tooMany: (max: number) => `A deployment can have at most ${max} approvers.`,
    controller: (chain: string) =>
      `The owner is the controller on ${chain}, so its key could take over without the approvers. Enter another controller for that chain.`,
    firstGeneration: 'Approvers need the second generation of contracts on every target chain.',
    staysFirst: 'This deployment uses the first generation of contracts, which has no approvers. Create a new deployment to have them.',
    threshold: (threshold: number, count: number) => `${threshold} approvals are needed, but the list has only ${count}. Choose fewer.`,
  },
  allNeeded: 'If one approver loses their key, the deployment can only be paused.',
  added: (address: string) => `Approver added: ${address}`,
  removed: (address: string) => `Approver removed: ${address}`,
  none: 'none',
  needed: (approvers: Approvers) => `Every later action except a pause needs ${countApprovers(approvers)}.`,
  noMore: 'It has no approvers afterwards, so your key alone can change it.',
} as const
