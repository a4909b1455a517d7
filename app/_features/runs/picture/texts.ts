import { formatCount } from '@/app/_ui/format'

const countOf = (count: number, noun: string) => `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`

/** The texts of the picture that shows how a run’s result came about. */
export const pictureTexts = {
  label: 'How the result came about',
  trigger: { title: 'Trigger', summary: 'What started the run', manual: 'Started by hand', due: 'Due' },
  sources: {
    title: (count: number) => (count === 1 ? 'Source' : 'Sources'),
    summary: (usable: number, all: number) => `${usable} of ${all} usable`,
    states: { ok: 'Read', failed: 'Failed', disputed: 'No majority', closed: 'Closed', waiting: 'Waiting' },
    leftOut: 'Left out',
    unsigned: 'Workers’ claims, not signed',
    showAll: (count: number) => `Show all ${formatCount(count)}`,
    showFewer: 'Show fewer',
  },
  workers: {
    title: 'Workers',
    operators: 'Operators',
    outlier: 'Outlier',
    late: 'Late',
    agreed: 'agreed value',
    picked: 'picked value',
    reference: 'reference value',
    tolerance: (limit: string) => `within ${limit}\u00a0%`,
    outliers: (count: number) => countOf(count, 'outlier'),
  },
  hidden: { title: 'Sources and workers', pruned: 'Pruned', withheld: 'Hidden from you' },
  agreement: { title: 'Agreement', raw: 'Show the value' },
  chain: {
    title: 'Chain',
    unchanged: 'The feed kept',
    nothingDue: 'Nothing to write',
    notReached: 'Not reached',
    unknown: 'Unknown',
    eventsMissing: 'The events that say what this run wrote are missing.',
    nothingSent: 'This run sent nothing.',
    notSentYet: 'Nothing has been sent yet.',
  },
  items: (count: number) => countOf(count, 'item'),
  fields: (count: number) => countOf(count, 'field'),
  problems: 'Problems of sources and workers',
  moreProblems: (count: number) => `${formatCount(count)} more`,
} as const
