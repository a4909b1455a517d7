import type { Graph } from '../workflow/graph/graph'
import { downstreamOf } from '../workflow/source/find-reader'
import { MARKET_RECIPE } from '../workflow/source/recipe/feed-recipe'
import { givesMarketPrice } from '../workflow/source/recipe/market-price'
import { describeRecipeGap, findPriceFeeds } from '../workflow/source/recipe/recipe-warning'
import type { Draft } from './draft'

/**
 * Drafts a workflow, and warns if it is a feed of a market price that departs from the recipe. If `isWanted` is true, such a feed follows
 * the recipe where the text allows it. Only a finished draft shows whether it is such a feed, so `draft` is called a second time for one.
 */
export function withRecipe(isWanted: boolean, draft: (followsRecipe: boolean) => Draft): Draft {
  const plain = draft(false)
  if (!plain.graph || findPriceFeeds(plain.graph).length === 0) return plain
  const followed = draft(true)
  const result = isWanted ? { ...followed, graph: followed.graph && withTolerance(followed.graph) } : plain
  const gap = result.graph && describeRecipeGap(result.graph)
  if (!gap) return result
  const optionHelps = followed.graph !== null && describeRecipeGap(followed.graph) === undefined
  const remedy = optionHelps
    ? 'To build the feed that way, add the option “recipe” (--recipe).'
    : 'To build the feed that way, state that interval and that move as the schedule and the condition of the write, or edit the workflow’s trigger and put a Deviation before Feed write.'
  return { ...result, warnings: [`${gap} ${remedy}`] }
}

/** Gives the recipe’s tolerance to each Median of a market price that has none of its own. */
function withTolerance(graph: Graph): Graph {
  const afterPrices = graph.nodes.filter(givesMarketPrice).flatMap(({ id }) => downstreamOf(graph, id))
  const nodes = graph.nodes.map((node) =>
    node.brick === 'median' && afterPrices.includes(node) ? { ...node, config: { ...MARKET_RECIPE.median, ...node.config } } : node,
  )
  return { ...graph, nodes }
}
