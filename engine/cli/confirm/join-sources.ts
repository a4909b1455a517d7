import { isMixed } from '../../../bricks/kit/sources/entry-traits'
import { MAX_SOURCES } from '../../../bricks/kit/sources/limits'
import { minSourcesOfNode } from '../../../bricks/kit/sources/node-minimum'
import type { Graph, GraphNode } from '../../workflow/graph/graph'
import { syncParameters } from '../../workflow/graph/parameters/sync-parameters'
import { describePriceGuess, givesNumber, recipeOf, storeSource } from '../../workflow/source'
import { describeNewPair } from '../../workflow/source/entries/counted-currency'
import { type FeedRecipe, MARKET_RECIPE, STEADY_RECIPE } from '../../workflow/source/recipe/feed-recipe'
import { describeRecipeGap } from '../../workflow/source/recipe/recipe-warning'
import { UsageError } from '../command'
import { reviewAddresses, storeReviews } from './address/confirm-addresses'
import { type AddressSource, askAboutMix, type ProbeContext, pricesIn } from './address/review-address'
import { type Outcome, reviewUrls } from './confirm-sources'
import { entriesIn, NO_VALUES, readListValues } from './current-values'
import { drawFeed, FEED_SOURCES, type FeedOptions } from './draw-feed'
import type { SourceArgument } from './read-arguments'

/**
 * Where confirmed sources go: into a Sources brick of a workflow, or into a new feed, which is drawn only if `isDrawn`.
 * `recipeOption` is how the caller spells the option `recipe`.
 */
export type Destination = { graph: Graph; node: GraphNode } | { feed: FeedOptions; isDrawn: boolean; recipeOption: string }

/** Finds the Sources brick that takes new sources. `option` is what the caller names one with. @throws {UsageError} */
export function findSourcesBrick(graph: Graph, id: string | undefined, option: string): GraphNode {
  const lists = graph.nodes.filter(({ brick }) => brick === 'sources')
  const [only, other] = lists.filter((node) => id === undefined || node.id === id)
  if (lists.length === 0)
    throw new UsageError('The workflow has no Sources brick, outside its custom bricks, to which a source can be added.')
  if (!only || other) throw new UsageError(`Choose the Sources brick: ${lists.map((node) => `${option} ${node.id}`).join(', ')}.`)
  return only
}

/** Reviews addresses and URLs, and puts them into one list if nothing is open. @throws {Fault | UsageError} */
export async function joinSources(
  { addresses, urls }: { addresses: readonly AddressSource[]; urls: readonly SourceArgument[] },
  to: Destination,
  context: ProbeContext & { nowMs: number },
): Promise<Outcome> {
  const [before, isDrawn] = 'feed' in to ? [to.feed.settings, to.isDrawn] : [to.node.config, true]
  const listed = 'feed' in to ? NO_VALUES : await readListValues(to.graph, to.node, context)
  const probed = await reviewAddresses(addresses, before, listed, context)
  const { pair } = probed.settings
  if (probed.reviews.some(({ questions }) => questions.length > 0)) return { reviews: [], addresses: probed.reviews }
  if (pair === undefined && urls.some(({ quote }) => quote)) throw new UsageError('--quote needs a pair, to which it converts. Add --pair.')

  const peers = [...listed.of(false), ...pricesIn(probed.reviews, false)]
  const isJoining = 'graph' in to || pair !== undefined
  const { confirmed, ...reviewed } = await reviewUrls(urls, { ...context, settings: probed.settings, peers, isStored: isDrawn, isJoining })
  const outcome = { ...reviewed, addresses: probed.reviews, notes: [...listed.notes, ...(reviewed.notes ?? [])] }
  if (!confirmed) return outcome
  if (entriesIn(probed.settings).length + confirmed.length > MAX_SOURCES)
    throw new UsageError(`Sources holds at most ${MAX_SOURCES} sources.`)
  const [question] = askAboutMix(probed.settings, confirmed.length > 0)
  const last = probed.reviews.at(-1)
  if (question && last) return { ...outcome, addresses: probed.reviews.with(-1, { ...last, questions: [question] }) }
  if (question) return { ...outcome, objection: `${question.text} For the lower of both, add --lower-of-both.` }
  if (!isDrawn) return outcome
  if (!confirmed.every(givesNumber))
    throw new UsageError('A feed holds a number. Choose one with --value, or leave out --out and take the settings from --json.')
  const isFinal = reviewed.reviews.some(({ proposal }) => proposal.isFinal)
  if (isFinal && (isJoining || confirmed.length > 1)) throw new UsageError('A final result needs a single source.')
  if (isFinal && confirmed[0]?.invert) throw new UsageError('--invert does not apply to a final result.')

  if ('feed' in to) {
    const feed = { ...to.feed, settings: { ...before, ...(pair !== undefined && { pair }) }, isFinal }
    const draw = (recipe: FeedRecipe) => storeReviews(drawFeed(confirmed, feed, recipe, context.catalogue), FEED_SOURCES, probed, context)
    const steady = draw(STEADY_RECIPE)
    const graph = feed.recipe ? draw(recipeOf(steady.nodes)) : steady
    const notes = [...describePriceGuess(before, settingsOf(graph, FEED_SOURCES)), ...outcome.notes]
    return { ...outcome, graph, notes, warnings: warnAboutFeed(graph, to) }
  }
  const { id } = to.node
  const withUrls = confirmed.reduce((graph, source) => storeSource(graph, graph.nodes.find((node) => node.id === id) ?? to.node, source), {
    ...to.graph,
    nodes: to.graph.nodes.map((node) => (node.id === id ? to.node : node)),
  })
  const graph = syncParameters(to.graph, storeReviews(withUrls, id, probed, context))
  // A pair that an address gives is already among its assumptions.
  const ofUrls = [...describeNewPair(settingsOf(to.graph, id) ?? {}, before.pair), ...describePriceGuess(before, settingsOf(graph, id))]
  return { ...outcome, graph, notes: [`“${id}” now has ${describeList(graph, id)}.`, ...ofUrls, ...outcome.notes] }
}

const settingsOf = (graph: Graph, id: string) => graph.nodes.find((node) => node.id === id)?.config

function warnAboutFeed(graph: Graph, { feed, recipeOption }: Extract<Destination, { feed: FeedOptions }>): string[] {
  const gap = describeRecipeGap(graph)
  if (!gap) return []
  const isTypedSlow = (feed.everyMs ?? 0) > MARKET_RECIPE.everyMs
  const steps = [...(feed.recipe ? [] : [`add ${recipeOption}`]), ...(isTypedSlow ? ['leave out --every'] : [])]
  return [`${gap} To build the feed that way, ${steps.join(' and ')}.`]
}

/** Returns how many entries a Sources brick has, and how many of them a run needs. */
export function countSources(graph: Graph, id: string): { count: number; min: number; isMixed: boolean } {
  const { config = {} } = graph.nodes.find((node) => node.id === id) ?? {}
  const sources = entriesIn(config).filter((entry) => entry !== undefined)
  return {
    count: sources.length,
    isMixed: isMixed(sources),
    min: minSourcesOfNode({ config }, sources),
  }
}

function describeList(graph: Graph, id: string): string {
  const { count, min } = countSources(graph, id)
  return count === 1 ? '1 source' : `${count} sources, of which ${min} must answer and agree`
}
