import type { CodeGroup } from '../entry'

/** Errors and warnings of approvers and their proposals. */
export const proposalCodes: CodeGroup = {
  id: 'proposals',
  title: 'Approvers and proposals',
  text: 'If a deployment has approvers, its owner’s actions wait in proposals until enough of them have signed.',
  codes: {
    proposal_unknown: {
      title: 'No such proposal',
      cause: 'The link is incomplete, or the proposal expired more than a week ago and was deleted.',
      remedy: 'Ask the deployment’s owner for the current link.',
    },
    proposal_unnecessary: {
      title: 'The action needs no approvals',
      cause: 'A pause needs no approvals. Neither does any action of a deployment that has no approvers yet.',
      remedy: 'Send the action to its own route, with an expiry within an hour.',
    },
    proposal_ended: {
      title: 'The proposal has ended',
      cause: 'The proposal was applied, refused or withdrawn, it has expired, or the deployment has changed since it was made.',
      remedy: 'For a further change, the owner must make a new proposal.',
    },
    proposal_unapplied: {
      title: 'An approved action has not been applied',
      cause: 'The action is being applied, or the server stopped between storing the last approval and applying the action.',
      remedy: 'Send one of the approvals again.',
    },
    proposal_busy: {
      title: 'Too many requests for a proposal',
      cause: 'A web process limits the requests for one proposal from each client that has not signed in.',
      remedy: 'Try again in the next minute, or sign in.',
    },
    too_many_proposals: {
      title: 'Too many open proposals',
      cause:
        'You have reached the limit of open or of withdrawn proposals for this deployment. Replacements of the owner are counted separately.',
      remedy: 'Withdraw an open proposal, or wait until a withdrawn one expires.',
    },
    approval_invalid: {
      title: 'The approval is not valid',
      cause: 'The key is not one of the deployment’s approvers, or it has signed another text than the proposal’s approval text.',
      remedy: 'Open the proposal’s link, and approve with one of the keys that it lists.',
    },
    proposal_invalid: {
      title: 'The proposal does not verify',
      cause:
        'The command line checked a proposal’s signatures, versions and bundles, and found one that is missing or does not match, or the proposal does not have the hash given with --yes.',
      remedy: 'Do not approve it. Tell the owner and the other approvers.',
    },
    approvers_unconfirmed: {
      title: 'Approvers have not confirmed their keys',
      cause:
        'An approver has never signed on this installation. If too few approvers can sign, the deployment can only be paused, permanently.',
      remedy: 'Send each approver their confirmation link, and deploy once they have signed. For a multisig, name its signers.',
    },
    approver_contract: {
      title: 'An approver is a contract',
      cause: 'The address has code on one of the installation’s chains. A contract, such as a Safe, has no key to approve with.',
      remedy: 'Name the multisig’s signers as the approvers, with the same threshold.',
    },
    approvers_simulated: {
      title: 'Simulated workers cannot enforce approvers',
      cause: 'The installation holds the keys of simulated workers, so whoever controls it can sign any report without approvals.',
      remedy: 'Name operators to run the deployment.',
    },
    approvers_shared_secret: {
      title: 'Approvers do not protect this webhook',
      cause: 'Only the installation checks a webhook’s shared secret, so whoever controls it can invent messages without approvals.',
      remedy: 'Have the sender sign its messages with a private key, which every worker can check.',
    },
    owner_replaced: {
      title: 'What a new owner gets',
      cause:
        'The deployment’s secrets, alert channel and gas budgets are copied, except those that the former key has changed since the running version. Publishing settings are not.',
      remedy: 'Set up the rest for the new owner. If the former key was stolen, rotate the secrets at their providers.',
    },
    unapproved_action: {
      title: 'The owner’s key acted without the approvers',
      cause: 'The owner’s key has cancelled runs, dismissed open items or changed the alert channel of a deployment with approvers.',
      remedy: 'Ask the owner. If the owner did not do it, have the approvers replace the key.',
    },
    version_mismatch: {
      title: 'The nodes have another version',
      cause:
        'More nodes than may be faulty have another version than the one that the proposal replaces, or the chain has other operators.',
      remedy: 'Do not approve it. Tell the owner and the other approvers. After a restore, the owner must run “phat recover” first.',
    },
    version_unchecked: {
      title: 'The running version was not checked',
      cause: 'The check was required, but too few nodes signed which version they have, or the chain could not be read.',
      remedy: 'Have the operators start or upgrade their nodes, check the URL of --rpc, and try again.',
    },
  },
}
