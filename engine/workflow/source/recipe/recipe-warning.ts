import { formatDuration } from '../../../../bricks/kit'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import type { Graph, GraphNode } from '../../graph/graph'
import { downstreamOf } from '../find-reader'
import { MARKET_RECIPE } from './feed-recipe'
import { givesMarketPrice } from './market-price'

const { everyMs: RECIPE_EVERY_MS, deviation } = MARKET_RECIPE
const RECIPE = `A market price should be read every ${formatDuration(RECIPE_EVERY_MS)}, and written when it moves by ${deviation.percent}\u00a0% or after ${formatDuration(deviation.heartbeatMs)}.`

/** Returns the Feed write bricks that depend on a market price. */
export const findPriceFeeds = (graph: Graph): GraphNode[] =>
  graph.nodes
    .filter(givesMarketPrice)
    .flatMap(({ id }) => downstreamOf(graph, id))
    .filter(({ brick }) => brick === 'feed-write')

/** Says what a drawn feed of a market price loses by a slow schedule, or pays without Deviation. Returns undefined if it has neither. */
export function describeRecipeGap(graph: Graph): string | undefined {
  const feeds = findPriceFeeds(graph)
  const trigger = graph.nodes.find(({ brick }) => brick === 'interval' || brick === 'cron')
  if (feeds.length === 0 || !trigger) return undefined
  const { everyMs = RECIPE_EVERY_MS, expression } = trigger.config
  const isSlowCron = typeof expression === 'string' && !/^\*(?:\/1)? |^(?:\S+ ){5}\S/.test(expression)
  if (isSlowCron) return `This feed does not run every minute, so in a crash contracts read the old price until its next run. ${RECIPE}`
  const intervalMs = Number(everyMs)
  if (intervalMs > RECIPE_EVERY_MS)
    return `This feed runs every ${formatDuration(intervalMs)}, so in a crash contracts read the old price for up to that long. ${RECIPE}`
  const isGated = ({ id }: GraphNode) => graph.wires.some(({ to }) => to.node === id && to.port === 'run')
  if (feeds.every(isGated)) return undefined
  const writes = trigger.brick === 'cron' ? 'at every run' : `${Math.round(DAY_MS / intervalMs).toLocaleString('en-US')} times a day`
  return `This feed has no Deviation, so it pays for a write ${writes}, even if the price has not moved. ${RECIPE}`
}
