/** The texts of a run’s result and of the badge that holds its proof. */
export const resultTexts = {
  label: 'Result',
  feed: (name: string) => `Feed: ${name}`,
  payments: {
    caption: 'Payments',
    id: 'Id',
    recipient: 'Recipient',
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
  proof: {
    title: 'Proof',
    valid: 'Verified in this browser',
    warned: 'Verified, with warnings',
    invalid: 'A check failed',
    unchecked: 'Not verified yet',
    checking: 'Verifying',
    agreed: (count: number, of: number) => `${count} of ${of} agreed`,
    disagreed: (count: number) => `${count} disagreed`,
    notFinal: 'not final yet',
    refused: 'No agreement',
  },
} as const
