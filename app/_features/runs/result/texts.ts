/** The texts of a run’s result. */
export const resultTexts = {
  label: 'Result',
  unsent: 'Waiting to write to the chain',
  feed: (name: string) => `Feed: ${name}`,
  payments: {
    caption: 'Payments',
    id: 'Id',
    recipient: 'Recipient',
    to: 'To',
    amount: 'Amount',
    token: 'Token',
    result: 'Result',
    states: { done: 'Paid', would: 'Would be paid', pending: 'Pending', failed: 'Not paid', would_fail: 'Would fail', skipped: 'Skipped' },
    totals: {
      done: 'Total paid',
      would: 'Total',
      pending: 'Total pending',
      failed: 'Total not paid',
      would_fail: 'Total that would fail',
      skipped: 'Total skipped',
    },
  },
} as const
