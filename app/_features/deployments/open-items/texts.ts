import { formatCount } from '@/app/_ui/format'

const NOT_REVOKED = 'The engine stops retrying a dismissed write, but does not revoke its report'

/** The texts of a deployment’s open items. */
export const openItemTexts = {
  title: 'Open items',
  unfold: { view: 'Review items', resume: 'Resume calls…', pay: 'Pay now…', retry: 'Retry…' },
  failed: 'The open items could not be loaded',
  kinds: { trigger: 'Not handled', call: 'Call not delivered', feed: 'Feed not written' },
  missedPayday: 'Payday missed',
  unconfirmed: 'Call not confirmed',
  run: (number: number) => `Run ${formatCount(number)}`,
  target: (chain: string) => `on ${chain}`,
  newer: 'Newer',
  older: 'Older',
  resume: {
    badge: 'Calls on hold',
    button: 'Resume calls',
    title: 'Resume calls?',
    unknown: (shown: number, total: number) =>
      `Calls on the chain without a record here (${shown < total ? `the newest ${formatCount(shown)} of ` : ''}${formatCount(total)})`,
    reverted: (time: string) => `Reverted at ${time}`,
    reviewFailed: 'The next call could not be checked',
    done: 'Calls resumed',
    failed: 'The calls could not be resumed',
  },
  dismiss: {
    one: 'Dismiss',
    all: 'Dismiss all',
    oneTitle: (runNumber: number) => `Dismiss the item of run ${formatCount(runNumber)}?`,
    allTitle: (total: number) => `Dismiss ${formatCount(total)} open items?`,
    oneText: 'The work is not carried out, and the item cannot be reopened.',
    stillValid: (until: string) => `${NOT_REVOKED}: anyone can deliver it until ${until}.`,
    allText: `The work is not carried out, and the items cannot be reopened. ${NOT_REVOKED}: anyone can deliver it until it expires. Items that open from now on are kept.`,
    settingsTitle: 'Do without the missing settings?',
    settingsText: 'You can still add them later, but nothing reminds you.',
    done: 'Dismissed',
    failed: 'Nothing was dismissed',
  },
  retry: {
    label: 'Sign again',
    tooEarly: (until: string) => `The signed report can still be delivered until ${until}.`,
    notRunning: 'Only a running deployment can sign a call again.',
    done: 'A new run signs the call again',
    open: 'Open the run',
    failed: 'The call is not signed again',
    unpaid: {
      title: 'Declare this call unpaid?',
      text: 'The chain has already accepted a call under this run’s id. Its values differ, or cannot be read.',
      warning: 'Look the receiver up in a block explorer first. If that call has done this work, it is done twice.',
      submit: 'Declare unpaid and sign',
    },
  },
  shortfall: {
    headline: (amount: string) => `The Safe needs ${amount} more`,
    send: (chain: string) => `Send it to this address on ${chain}.`,
    thenRetry: 'Then retry the payments.',
    thenWait: 'The next run then pays.',
    thenDetails: 'Then see the items for the next step.',
    others: 'Some items have other causes.',
    retry: 'Retry',
    done: 'A new run pays the open items',
    failed: 'The payments are not retried',
    options: 'Other options',
  },
  payLate: { label: 'Pay now', done: 'A new run pays the missed payday', failed: 'The payday is not paid' },
  retryEvent: {
    label: 'Retry',
    notRunning: 'Resume the deployment first.',
    done: 'A new run retries the event',
    failed: 'The event is not retried',
  },
} as const
