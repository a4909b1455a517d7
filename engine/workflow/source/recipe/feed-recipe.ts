/** The schedule of a feed, and the settings of its Median and Deviation. Without `deviation`, every run writes. */
export interface FeedRecipe {
  everyMs: number
  median: { maxDispersion?: string }
  deviation?: { percent: string; heartbeatMs: number }
}

/**
 * The recipe for a market price: it is read often, and written only if it has moved. Rate limits make workers reach different markets, so
 * in a depeg their prices differ by more than Median’s default tolerance.
 */
export const MARKET_RECIPE = {
  everyMs: 60_000,
  median: { maxDispersion: '10' },
  deviation: { percent: '0.5', heartbeatMs: 3_600_000 },
} as const satisfies FeedRecipe

/**
 * The recipe for any other number, such as a rate or a daily figure. Its steps may be smaller than any threshold, so every run writes. A
 * released call without the option `recipe` also draws a market price this way.
 */
export const STEADY_RECIPE: FeedRecipe = { everyMs: 3_600_000, median: {} }
