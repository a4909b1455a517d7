import { formatCount } from '@/app/_ui/format'

const pluralize = (count: number, thing: string) => `${formatCount(count)} ${thing}${count === 1 ? '' : 's'}`

/** The texts of the Admin page. */
export const adminTexts = {
  title: 'Admin',
  lead: 'See resource usage and why runs did not settle. Stop any deployment without its owner’s key.',
  search: 'Name, id or owner’s address',
  period: 'Period',
  periods: [
    { value: '1', label: 'Today', title: 'Since 00:00 UTC' },
    { value: '7', label: '7 days' },
    { value: '30', label: '30 days' },
  ],
  state: 'State',
  states: [
    { value: 'all', label: 'All states' },
    { value: 'running', label: 'Running' },
    { value: 'paused', label: 'Paused' },
    { value: 'closed', label: 'Closed' },
    { value: 'stopped', label: 'Stopped by an admin' },
  ],
  usage: {
    title: 'Usage',
    hint: 'Runs, worker time and gas in the period; current storage and stake',
    failed: 'The usage did not load',
    by: 'Usage by',
    groups: [
      { value: 'deployment', label: 'Deployments' },
      { value: 'owner', label: 'Owners' },
    ],
    counting: 'Earlier runs are still being counted, so these figures are too low.',
    none: 'Nothing is deployed yet.',
    noMatch: 'No deployment matches. Shorten the search, or choose all states.',
    deployment: 'Deployment',
    owner: 'Owner',
    ofOwner: (address: string) => `Deployments of ${address}`,
    running: 'Running',
    of: (part: number, all: number) => `${formatCount(part)} of ${formatCount(all)}`,
    figures: { runs: 'Runs', failed: 'Failed or refused', workerMs: 'Worker time', bytes: 'Storage', stakePha: 'Stake, test PHA' },
    gas: (chain: string) => `Gas on ${chain}`,
    status: { paused: 'Paused by its owner', closed: 'Closed by its owner' },
    stopped: { paused: 'Paused by an admin', closed: 'Closed by an admin' },
    pausedByBoth: 'Paused by both',
    acts: 'Stop',
    sortBy: 'Sort by',
    reverse: { asc: 'Sort in descending order', desc: 'Sort in ascending order' },
    page: (first: number, last: number, total: number) => `${formatCount(first)}–${formatCount(last)} of ${formatCount(total)}`,
    previous: 'Previous',
    next: 'Next',
  },
  reasons: {
    title: 'Why runs did not settle',
    hint: 'and why webhook requests were rejected',
    failed: 'The reasons did not load',
    none: 'No run was refused, skipped or failed in this period, and no webhook request was rejected.',
    message: 'Webhook rejected',
    where: (deployments: number, times: number) =>
      deployments === 1 ? 'All in' : `In ${pluralize(deployments, 'deployment')}; ${formatCount(times)} in`,
    example: 'Example run',
  },
  order: {
    pause: {
      verb: 'Pause',
      title: (name: string) => `Pause “${name}”?`,
      text: 'No run starts until you resume the deployment, and its owner cannot override this. Runs in progress are cancelled, unless workers have already signed them.',
    },
    resume: {
      verb: 'Resume',
      title: (name: string) => `Resume “${name}”?`,
      text: 'The deployment runs again at its next due time, unless its owner has also paused it. Missed runs are skipped.',
    },
    close: {
      verb: 'Close',
      title: (name: string) => `Close “${name}” permanently?`,
      text: 'A closed deployment cannot be restarted, and its feeds are no longer updated. Its stake is returned to its owner.',
    },
    closeForGood: 'Close permanently',
    id: 'Id',
    pausedFor: 'Paused because',
    reason: 'Reason',
    reasonHelp: 'The reason is shown on the deployment’s page, and sent to the owner’s alert channels.',
    noReason: 'Enter a reason. The owner will see it.',
    failed: 'The action failed',
    done: {
      running: 'The deployment was resumed.',
      paused: 'The deployment was paused.',
      closed: 'The deployment was closed, and its stake was returned.',
    },
    staysPaused: 'You lifted your pause, but the owner has also paused this deployment.',
    cancelled: (runs: number) => (runs === 0 ? '' : ` ${pluralize(runs, 'run')} cancelled.`),
  },
} as const
