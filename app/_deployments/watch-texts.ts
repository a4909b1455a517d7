/** What the page of a deployment says of the chain that wakes it. */
export const watchTexts = {
  title: 'Woken by a chain',
  contract: 'Contract',
  counts: 'A block counts',
  finality(finality: string | number) {
    if (typeof finality === 'string') return `once it is ${finality}`
    return finality === 0 ? 'at once' : `after ${finality} ${finality === 1 ? 'confirmation' : 'confirmations'}`
  },
  looked: 'Looked up to',
  block: (number: string) => `block ${number}, made`,
  notYet: 'no block yet',
  waiting: 'Waiting for a run',
  none: 'none',
  queue: (count: string, perMinute: number) => `${count}; it starts at most ${perMinute} a minute`,
  threshold: {
    armed: { title: 'Armed', tone: 'ok', text: 'The next crossing starts a run.' },
    crossed: { title: 'Crossed', tone: 'warn', text: 'No further run starts until the value has been back.' },
  },
} as const
