/** The words for what a proposed version changes. */
export const changeTexts = {
  owner: 'The owner is replaced. The former owner’s key can no longer sign.',
  threshold: 'The number of approvals needed changes',
  noApprovers: 'All approvers are removed. The owner’s key alone can then change the deployment.',
  approver: (address: string, sign: string) => `Approver ${sign}: ${address}`,
  operator: (address: string, sign: string) => `Operator ${sign === 'changed' ? 'renamed' : sign}: ${address}`,
  changeover: 'Named operators replace the simulated workers, and the state starts again from empty.',
  changeoverWithState: 'Named operators replace the simulated workers.',
  carriesState: 'The operators take over the state from the installation, which they cannot verify.',
  stateFrom: (version: unknown) =>
    `The state ${version === 0 ? 'starts again from empty' : `goes back to version ${version}`}, so earlier actions may be repeated.`,
  seal: (name: string, sign: string) =>
    sign === 'removed'
      ? `The sealed secret ${name} is removed.`
      : `The sealed secret ${name} is ${sign === 'added' ? 'added' : 'replaced'}. You cannot see its value, so confirm its hash with the owner.`,
  controller: (chain: string) => `The controller on ${chain} changes. A controller can act without the approvers.`,
  otherTerm: (term: string) => (term === 'enclave' ? 'The enclave policy changes' : `The term “${term}” changes`),
  groups: {
    name: 'Name',
    committee: 'Committee',
    targets: 'Targets',
    chains: 'Settings by chain',
    stakePha: 'Stake, test PHA',
    validityMs: 'Report valid for',
    permissions: 'Permissions',
    bundleId: 'Bundle',
    order: 'Order of the bricks',
    types: 'Types of the ports',
    limits: 'Limits',
    settlements: 'Writes',
  },
  brick: (title: string, id: string, sign: string) => `${title} (${id}) ${sign}`,
  wire: (port: string) => `Wire into ${port}`,
} as const
