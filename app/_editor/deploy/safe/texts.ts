/** Texts about what a Safe has granted to a deployment. */
export const safeTexts = {
  title: 'Safe permissions',
  failed: 'The Safe’s permissions could not be loaded',
  experimental: 'Experimental, unaudited module',
  dedicated: 'A bug in the module could empty the Safe. Use a dedicated Safe with a small balance.',
  safe: 'Safe',
  job: 'Job',
  forwarder: 'Forwarder',
  paymentId: 'Id',
  balance: 'Balance',
  unknown: 'unknown',
  states: { granted: 'Granted', needs_review: 'Needs review', not_granted: 'Not granted', left: 'Still granted', unknown: 'Unknown' },
  exposure: 'What a dishonest quorum could do',
  files: {
    setup: 'Download setup file',
    move: 'Download move file',
    revoke: 'Download revoke file',
    approvals: 'Download file that zeroes approvals',
  },
  howTo: 'Import a file into the Transaction Builder of the Safe’s app.',
  onlyRevoking: 'Pausing or closing the deployment does not stop a dishonest quorum. Only revoking does.',
  reminder: (job: string, chain: string) =>
    `This does not revoke the job “${job}” on ${chain}, so the committee can still spend from its Safe. To stop that, execute the revoke file in Safe’s Transaction Builder.`,
  reminderUnknown: 'This does not revoke anything that a Safe has granted to the deployment. See “Safe permissions” on this page.',
  afterSigning: 'Execute it after you have signed. The deployment’s page has it too.',
} as const
