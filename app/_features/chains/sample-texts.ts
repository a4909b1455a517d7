/** The texts of the sample contracts’ buttons. */
export const sampleTexts = {
  title: 'Sample contracts',
  hint: 'Each click sends one transaction.',
  foldedHint: 'Send a test event or request.',
  show: 'Show samples',
  hide: 'Hide samples',
  fields: {
    amount: { label: 'Tokens to mint', first: '1000', optional: false },
    to: { label: 'Recipient', first: '', optional: true },
    price: { label: 'Price', first: '2000', optional: false },
  },
  accepts: 'A workflow can call setPrice(uint256 price) on it.',
  emit: (event: string) => `Emit ${event}`,
  emitted: (block: string) => `Emitted in block ${block}:`,
} as const

const times = (count: number): string => (count === 1 ? 'once' : `${count} times`)

/** Labels and messages of the sample consumers. */
export const consumerTexts = {
  failed: 'The sample consumers did not load',
  actions: {
    upkeep: {
      send: 'Make upkeep due',
      sent: (block: string) => `The upkeep is due since block ${block}`,
      notSent: 'The upkeep was not changed',
    },
    request: {
      send: 'Send sample request',
      sent: (block: string) => `Request sent in block ${block}`,
      notSent: 'The request was not sent',
    },
  },
  symbol: 'Symbol',
  router: 'Router',
  noRouter: 'Deploy a workflow that answers Functions requests, or enter a router’s address.',
  operator: 'Operator',
  failing: 'Callback reverts',
  notChanged: 'The callback was not changed',
  upkeep: (isDue: boolean, dueCount: number, performCount: number) =>
    `${isDue ? 'Due' : 'Not due'}. Became due ${times(dueCount)}, performed ${times(performCount)}.`,
  answered: (answerCount: number, requestCount: number) =>
    requestCount === 0 ? 'No requests yet.' : `${answerCount} of ${requestCount} answered.`,
  payouts: (count: number) => (count === 0 ? 'payout() has not been called yet.' : `payout() was called ${times(count)}.`),
  reports: (count: number) => (count === 0 ? 'No reports yet.' : count === 1 ? '1 report.' : `${count} reports.`),
  results: { price: 'Last price', response: 'Last response', error: 'Last error', words: 'Last words', report: 'Last report' },
} as const
