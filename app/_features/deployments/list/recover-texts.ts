import { formatCount } from '@/app/_ui/format'

/** The texts of the dialog that recovers deployments from their nodes. */
export const recoverTexts = {
  title: 'Recover from nodes',
  explanation:
    'If an installation was lost, or restored from a backup, your deployments with named operators can continue here with the same addresses and state.',
  findHelp: 'Your first signature only lets the nodes list them.',
  recoverHelp: 'You sign once for each deployment. Its operators then serve no other installation.',
  find: 'Sign and find deployments',
  findAgain: 'Search again',
  recover: (direct: number, proposed: number) =>
    `Sign and ${[direct > 0 && `recover ${formatCount(direct)}`, proposed > 0 && `propose ${formatCount(proposed)}`].filter(Boolean).join(', ')}`,
  needsApprovers: 'It has approvers, so your signature only creates a proposal.',
  afterApproval: 'Once they have approved, search again and recover it.',
  approved: 'The approvers have approved this move.',
  noAccount: 'Connect the owner’s wallet first.',
  notListed: 'The nodes were not asked',
  list: 'Deployments on nodes',
  nothing: 'The nodes have no deployment of this account that is missing or outdated here.',
  noAnswer: 'No node returned a list of deployments.',
  noOperators: 'This installation has no operators. An admin must add them first.',
  missing: (name: string, problem: string, remedy: string) => `The list may be incomplete without ${name}. ${problem} ${remedy}`,
  paused: 'Paused. ',
  lastRun: 'Last run ',
  recovered: 'Recovered',
  done: (count: number) => `Recovered ${formatCount(count)} ${count === 1 ? 'deployment' : 'deployments'}`,
  close: 'Close',
} as const
