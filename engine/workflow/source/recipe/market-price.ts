import { isRateEntry, isUrlEntry, otherQuotesOf } from '../../../../bricks/kit/sources/entry-traits'
import { looksLikePrice } from '../../../../bricks/kit/sources/looks-like-price'
import { type SourceEntry, sourcesConfig } from '../../../../bricks/kit/sources/schema'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import type { GraphNode } from '../../graph/graph'
import { type FeedRecipe, MARKET_RECIPE, STEADY_RECIPE } from './feed-recipe'

type Settings = GraphNode['config']

/** What a confirmation says when it has turned on “Market price”. */
const MARKED_AS_PRICE =
  'The value seems to be a price, so “Market price” (isPrice) is now on in Sources, which then follows markets that are far apart in a crash. Turn it off if the value is not a price.'

/** Turns on “Market price” in the settings of Sources 3 if its URLs seem to give one. A value that the owner has set stays. */
export function withPriceGuess(settings: Settings): Settings {
  const config = settings.isPrice === undefined ? sourcesConfig.safeParse(settings).data : undefined
  return config && looksLikePrice(config) ? { ...settings, isPrice: true } : settings
}

/** Returns the note for an edit of a Sources brick that has turned on “Market price”. */
export const describePriceGuess = (before: Settings | undefined, after: Settings | undefined): string[] =>
  before?.isPrice === undefined && after?.isPrice === true ? [MARKED_AS_PRICE] : []

/** Another oracle’s feed also has a long max age, but it publishes whenever its price moves. */
const publishesSeldom = (entry: SourceEntry): boolean =>
  isUrlEntry(entry) && entry.guards.openingHours === undefined && (entry.guards.maxAgeMs ?? 0) >= DAY_MS

/** Whether a brick gives a price that can move at any minute. A rate does so only if a market price converts it. */
export function givesMarketPrice({ brick, config: settings }: Pick<GraphNode, 'brick' | 'config'>): boolean {
  if (brick !== 'sources') return brick === 'price-oracle'
  const config = sourcesConfig.safeParse(settings).data
  if (!config || (config.pair === undefined && !config.isPrice)) return false
  return otherQuotesOf(config).length > 0 || config.sources.some((entry) => !isRateEntry(entry) && !publishesSeldom(entry))
}

/** Returns the recipe for a feed of what these bricks read. */
export const recipeOf = (nodes: readonly Pick<GraphNode, 'brick' | 'config'>[]): FeedRecipe =>
  nodes.some(givesMarketPrice) ? MARKET_RECIPE : STEADY_RECIPE
