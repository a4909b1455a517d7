import { formatCount } from '@/app/_ui/format'

/** The texts of a deployment’s statistics. */
export const statisticsTexts = {
  failed: 'The statistics did not load',
  lastWrite: {
    title: 'Last write',
    heartbeat: 'Age compared with the heartbeat',
  },
  uptime: {
    title: 'Uptime, 30 days',
    unmeasured: 'Not measured yet',
    noWrite: 'Shown after the first write',
    method: (span: string) => `Share of time healthy or degraded, over ${span} of running time`,
    firstSample: 'Health is sampled once a minute',
    day: (date: string, percent: string, down: string) => `${date}: ${percent}, ${down} late or failing`,
    degraded: (span: string) => `${span} degraded`,
    noData: (date: string) => `${date}: not measured`,
  },
  gas: {
    title: 'Gas per day, 30 days',
    feesOn: (chain: string) => `Fees and deposits per day on ${chain}`,
    on: (chain: string) => `Gas per day on ${chain}`,
    today: 'today (UTC)',
    total: (amount: string) => `${amount} in 30 days`,
  },
  sources: {
    title: 'Sources',
    window: (runs: number, from: string, to: string) => `${runs === 1 ? 'last run' : `last ${formatCount(runs)} runs`}, ${from} to ${to}`,
    noWindow: 'no recent run of this version has details',
    columns: { name: 'Source', success: 'Success', latency: 'Latency, median / p95', distance: 'Distance, median / max' },
    attempts: (successes: number, attempts: number) => `${formatCount(successes)} of ${formatCount(attempts)}`,
    method: 'How these are measured',
  },
  incidents: {
    title: 'Incidents',
    hint: (count: number) => (count < 50 ? 'problems serious enough for an alert' : 'the newest 50'),
    columns: { started: 'Started', cause: 'Cause', duration: 'Duration' },
    ongoing: 'Ongoing',
    runs: (count: number) => `${formatCount(count)} ${count === 1 ? 'run' : 'runs'} did not succeed`,
  },
} as const
