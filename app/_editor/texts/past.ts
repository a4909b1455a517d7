/** Trying a dry run with what happened on a chain. */
export const pastTexts = {
  open: { event: 'Try a past event', state: 'Try the value now', block: 'Try the newest block' },
  transaction: 'Transaction',
  hashOrLink: 'Its hash, or a link to it',
  noHash: 'A transaction’s hash is 0x and 64 hex digits.',
  asking: 'Asking the chain.',
  again: 'Ask again',
  block: (number: number) => `Block ${number}`,
  run: 'Dry run',
  runAnyway: 'Dry run anyway',
  sample: 'Use the made-up sample',
} as const
