import type { Sequence } from './sequences.fixture'

/** The second job only puts the operators into every backup, without which nothing can be recovered from their nodes. */
const CHANGE_TO_KNOWN_OPERATORS: Sequence['jobs'] = [
  ['webhookWithDedupe', 'simulated workers, then nodes'],
  ['webhookWithDedupe', 'nodes'],
]

/** Sequences that once broke the rule. */
export const REGRESSIONS: (Sequence & { name: string })[] = [
  {
    name: 'a restore loses payments and an unpaid order, after a missed payday and before the change to operators',
    finalityLag: 20,
    jobs: [
      ['form', 'simulated workers'],
      ['webhookToSafe', 'simulated workers'],
      ['newestByInterval', 'simulated workers'],
      ['newestByInterval', 'simulated workers'],
      ['payday', 'simulated workers'],
      ['instalments', 'simulated workers, then nodes'],
    ],
    rounds: [
      { customers: ['order', 'order', 'order', 'order', 'outage', 'order'] },
      {},
      { customers: ['order', 'order', 'order', 'none', 'none', 'none'] },
      { restore: { round: 2 }, customers: ['none', 'none', 'order', 'none', 'none', 'none'] },
      { customers: ['none', 'none', 'none', 'order', 'none', 'none'] },
      { customers: ['none', 'order', 'none', 'none', 'none', 'none'], disruption: 'refusals' },
      { restore: { round: 4 }, owners: ['nameOperators'] },
    ],
  },
  {
    name: 'a restore brings back the item of an order that another run has paid, and loses that of an order which its source drops',
    finalityLag: 20,
    jobs: [
      ['webhookWithDedupe', 'simulated workers'],
      ['newestByInterval', 'simulated workers'],
    ],
    rounds: [
      { customers: ['order', 'none'], disruption: 'refusals' },
      { disruption: 'refusals' },
      { disruption: 'refusals' },
      { disruption: 'refusals' },
      { restore: { round: 0 } },
      { owners: ['attend'] },
      { restore: { round: 4 }, customers: ['none', 'order'], disruption: 'refusals' },
      { disruption: 'refusals' },
      { disruption: 'refusals' },
      { disruption: 'refusals' },
      { restore: { round: 4 }, customers: ['none', 'order'] },
    ],
  },
  {
    name: 'a dropped report ends after a later run has paid its row as corrected, and again after a restore has lost that run',
    finalityLag: 20,
    jobs: [
      ['listByThreshold', 'nodes'],
      ['listByInterval', 'simulated workers'],
    ],
    rounds: [
      {},
      {},
      { customers: ['order'], disruption: 'drop', endsWhen: 'pending' },
      { followsDowntime: true, edits: ['amount'] },
      {},
      { restore: { round: 3 }, customers: ['outage'] },
    ],
  },
  {
    name: 'a second copy replaces the committee that the installation has registered for the day',
    finalityLag: 20,
    jobs: [['event', 'simulated workers']],
    rounds: [{ customers: ['order'] }, { secondCopy: { round: 0 }, customers: ['order'] }],
  },
  {
    name: 'the owner retries a list’s expired report after its row has been corrected or cancelled',
    finalityLag: 20,
    jobs: [
      ['listByInterval', 'simulated workers'],
      ['listByInterval', 'nodes'],
      ['listByThreshold', 'simulated workers'],
      ['listByThreshold', 'simulated workers'],
    ],
    rounds: [
      { customers: ['order'], disruption: 'refusals' },
      { disruption: 'refusals' },
      { customers: ['outage', 'outage', 'none', 'none'], disruption: 'refusals' },
      { disruption: 'refusals' },
      { customers: ['outage', 'outage', 'outage', 'none'], edits: ['recipient', 'cancel', 'cancel', 'amount'] },
      { owners: ['attendOldest'], customers: ['none', 'none', 'none', 'change'] },
    ],
  },
  {
    name: 'a restore loses the last payment of simulated workers and the change to operators, and the sender repeats its message',
    finalityLag: 20,
    jobs: CHANGE_TO_KNOWN_OPERATORS,
    rounds: [
      { customers: ['order', 'none'], endsWhen: 'pending' },
      { owners: ['nameOperators'] },
      { restore: { round: 0 }, customers: ['change'] },
    ],
  },
  {
    name: 'the admin restores a backup from before the change to operators, and then a newer one whose state they have not taken over',
    finalityLag: 20,
    jobs: CHANGE_TO_KNOWN_OPERATORS,
    rounds: [
      { customers: ['order', 'none'] },
      { customers: ['order', 'none'], endsWhen: 'pending' },
      { owners: ['nameOperators'] },
      { restore: { round: 1 } },
      { restore: { round: 3 }, customers: ['change'] },
    ],
  },
]
