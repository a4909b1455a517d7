/** The empty canvas. */
export const emptyTexts = {
  empty: {
    title: 'What should the chain know?',
    stepByStep: 'Build step by step',
    template: 'Start from a template',
    firstBrick: {
      title: 'Or add the first brick',
      text: 'Start with any brick. The editor adds the trigger.',
      sources: { 'http-fetch': 'a value from a URL', 'price-oracle': 'a coin’s price', 'evm-read': 'a value from a contract' },
      other: { title: 'Another brick', note: 'search the palette' },
    },
    pasteOrDrop: 'You can also paste or drop a workflow or job here.',
    triggers: {
      cron: 'At set times',
      interval: 'At an interval',
      'price-move': 'A price moved',
      webhook: 'A request arrives',
      manual: 'I run it manually',
      form: 'I enter a value',
      'chain-event': 'A contract emits an event',
      'chain-threshold': 'A value crosses a threshold',
      'new-block': 'Every N blocks',
      'substrate-event': 'A Polkadot chain emits an event',
    },
    consumers: {
      upkeep: ['When a contract needs upkeep', 'Chainlink Automation'],
      request: ['A contract sends a request', 'Chainlink Functions'],
      'random-request': ['A contract requests randomness', 'Chainlink VRF'],
    },
    payList: ['Pay a list', 'each row once, from a Safe'],
    onChain: ['When something happens on a chain', 'an event, a value, a block'],
    otherTriggers: ['Back', 'other triggers'],
    allTemplates: 'All templates',
    commands: 'All commands',
    missing: 'No bricks yet',
  },
} as const
