/** The empty canvas. */
export const emptyTexts = {
  empty: {
    title: 'What should the chain know?',
    text: 'Say it in a sentence, or draw it from left to right.',
    when: 'When?',
    pick: 'Pick a trigger',
    look: ['Look it up', 'markets, any URL'] as const,
    agree: ['Agree on it', '5 of 7 workers'] as const,
    onlyIf: ['Only if', 'it moved, or time is up'] as const,
    write: ['Write it', 'feed or contract'] as const,
    notes: { worker: 'each looks alone', agreed: 'one value from many', chain: 'written once' },
    templates: 'Or start from one that works',
    allTemplates: 'All templates',
    paste: 'Paste a graph or job',
    link: 'Open a share link',
    drop: 'Drop a file anywhere',
    commands: 'Every command',
    missing: 'To deploy: a trigger, an agreement, a write',
  },
} as const
