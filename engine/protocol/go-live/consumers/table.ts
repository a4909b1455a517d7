const HOUR_MS = 3_600_000

export const CONSUMER_KINDS = ['aave', 'morpho', 'compound', 'euler', 'liquity-v1', 'liquity-v2', 'own'] as const

/** How a protocol’s oracle contract reads a feed. */
interface ConsumerFacts {
  /** Its name at the start of a sentence. */
  name: string
  /** The decimals that it needs, and whether it refuses others or misreads them. Absent if it scales by the feed’s `decimals()`. */
  decimals?: { count: number; isChecked: boolean }
  /** Absent if it never checks a value’s age. `defaultMs` applies unless the owner names a limit, and `result` follows “it”. */
  ageLimit?: { defaultMs?: number; result: string }
  /** How many of the newest rounds it reads. */
  rounds: number
  /** It calls `latestAnswer()`, which first-generation feeds lack. */
  usesLatestAnswer?: true
  /** What to do when its feed stops. */
  whenStopped: string
  caveat?: string
}

/** What each kind of consumer needs from a feed. The comments name the contracts that the facts come from. */
export const CONSUMERS: Readonly<Record<(typeof CONSUMER_KINDS)[number], ConsumerFacts>> = {
  // AaveOracle, in a market whose base currency is the dollar.
  aave: {
    name: 'Aave v3',
    decimals: { count: 8, isChecked: false },
    rounds: 1,
    usesLatestAnswer: true,
    whenStopped: 'Pause the market too, or it lends and liquidates at that price.',
    caveat: 'It takes every value as a price in its base currency, usually the dollar, whatever the feed’s name says.',
  },
  // MorphoChainlinkOracleV2 and ChainlinkDataFeedLib.
  morpho: {
    name: 'Morpho',
    rounds: 1,
    whenStopped: 'A Morpho market cannot be paused, so have its vaults and lenders withdraw.',
  },
  // Comet.
  compound: {
    name: 'Compound v3',
    decimals: { count: 8, isChecked: true },
    rounds: 1,
    whenStopped: 'Pause the market too, or it lends and liquidates at that price.',
  },
  // ChainlinkOracle, whose maxStaleness is at most 72 hours, and ChainlinkInfrequentOracle, which accepts any.
  euler: {
    name: 'Euler',
    ageLimit: { defaultMs: 72 * HOUR_MS, result: 'reverts, which also blocks liquidations' },
    rounds: 1,
    whenStopped: 'Pause the market too, if it has a governor.',
    caveat: 'Its age limit is chosen when its adapter is created. Unless you give that limit, 72 hours are assumed.',
  },
  // PriceFeed.
  'liquity-v1': {
    name: 'Liquity v1',
    ageLimit: { defaultMs: 4 * HOUR_MS, result: 'switches to its fallback oracle, or keeps the last price without one' },
    rounds: 2,
    whenStopped: 'It cannot be paused, so check that its fallback oracle works.',
    caveat: 'It distrusts a move of more than 50 % between two rounds, unless its fallback oracle agrees.',
  },
  // MainnetPriceFeedBase, with the limit and the decimals of its ETH / USD feed.
  'liquity-v2': {
    name: 'Liquity v2',
    decimals: { count: 8, isChecked: true },
    ageLimit: { defaultMs: 24 * HOUR_MS, result: 'shuts the collateral’s branch down for good' },
    rounds: 1,
    whenStopped: 'It cannot be paused, so the feed must be written again before then.',
  },
  own: {
    name: 'Your contract',
    ageLimit: { result: 'rejects the value' },
    rounds: 1,
    whenStopped: 'Pause it too, if an old value can do harm.',
  },
}
