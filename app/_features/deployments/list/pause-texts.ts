import { formatCount } from '@/app/_ui/format'

const deployments = (count: number) => `${formatCount(count)} ${count === 1 ? 'deployment' : 'deployments'}`

/** The texts of the dialog that pauses several deployments. */
export const pauseTexts = {
  title: (count: number) => `Pause ${deployments(count)}`,
  role: 'Pause as',
  roles: [
    { value: 'owner', label: 'As their owner' },
    { value: 'operator', label: 'As an admin' },
  ],
  explanation: {
    owner: 'Each pause is a signed action, so your wallet prompts once per deployment. Runs in progress finish.',
    operator: 'This needs no signature. Runs that are not signed yet are cancelled, and only an admin can lift the pause.',
  },
  approvers: (count: number) =>
    `${deployments(count)} ${count === 1 ? 'has' : 'have'} approvers. You can pause alone, but resuming needs them, and your open proposals become outdated.`,
  reason: 'Reason',
  reasonHelp: 'The owners see it on the deployment’s page and in an alert.',
  noReason: 'Enter a reason for the owners.',
  list: 'Selected deployments',
  paused: 'Paused',
  notPaused: 'Not paused',
  foreign: 'Owned by another account',
  noAccount: 'Connect the owner’s wallet first.',
  noneOwned: 'The connected account owns none of the remaining deployments.',
  submit: { owner: (count: number) => `Sign and pause ${formatCount(count)}`, operator: (count: number) => `Pause ${formatCount(count)}` },
  progress: (paused: number, total: number) => `${formatCount(paused)} of ${deployments(total)} paused.`,
  stop: 'Stop',
  close: 'Close',
} as const
