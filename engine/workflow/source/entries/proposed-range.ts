import { isDecimal } from '../../../../bricks/kit'
import { isRateEntry, isUrlEntry, providerOfEntry } from '../../../../bricks/kit/sources/entry-traits'
import { providerOf } from '../../../../bricks/kit/sources/provider'
import { sourceEntrySchema } from '../../../../bricks/kit/sources/schema'
import type { Graph, GraphNode } from '../../graph/graph'
import { valueAt, withValueAt } from '../../graph/settings-path'
import type { ConfirmedSource } from '../draw-sources'
import { type Guards, rangeOf } from '../propose-guards'
import { withPriceGuess } from '../recipe/market-price'
import { sourcesIn, withSource } from '../sources-settings'
import { inverseOf } from './far-values'
import { heldRangeOf, withHold, withoutHold } from './proposed-hold'

type Settings = GraphNode['config']

/** Returns the settings of a Sources brick as they were confirmed: a proposed range that went into a Jump limit is back in its entries. */
export function confirmedSettings(graph: Graph, node: GraphNode): Settings {
  const held = heldRangeOf(graph, node.id)
  if (!held) return node.config
  return mapGuards(node.config, (guards, source) => {
    const proposedRange = convertRange(held, source)
    if (!proposedRange || rangeOf(guards)) return guards
    return { ...guards, proposedRange, ...(Number(proposedRange.min) > 0 && { positive: undefined }) }
  })
}

/** Converts a range between an entry’s own number and the brick’s value, in either direction. Another currency has no fixed ratio. */
export function convertRange(range: Guards['range'], { invert, quote }: Pick<ConfirmedSource, 'invert' | 'quote'>): Guards['range'] {
  if (quote !== undefined) return undefined
  if (!invert) return range
  const [min, max] = [inverseOf(range?.max), inverseOf(range?.min)]
  return min === undefined || max === undefined ? undefined : { min, max }
}

/** Adds a source to a Sources brick, or replaces the one at `index`, guesses “Market price”, and places the proposed ranges. */
export function storeSource(graph: Graph, node: GraphNode, source: ConfirmedSource & { name?: string }, index?: number): Graph {
  const settings = withSource(confirmedSettings(graph, node), source, index)
  return place(graph, node, withPriceGuess(settings), index)
}

/**
 * Puts the proposed ranges of a Sources brick where they cannot freeze a feed. Independent providers outrank the ranges in their entries.
 * Nothing can confirm a single provider’s move, so its range goes into a Jump limit, whose hold the owner can release.
 */
export function placeProposedRange(graph: Graph, id: string): Graph {
  const node = graph.nodes.find((each) => each.id === id && each.brick === 'sources')
  return node ? place(graph, node, confirmedSettings(graph, node)) : graph
}

/** Places the ranges that the owner has loosened. Returns undefined if a single provider’s range cannot become a hold. */
export function placeLoosenedRange(graph: Graph, id: string): Graph | undefined {
  const placed = placeProposedRange(graph, id)
  const settings = placed.nodes.find((node) => node.id === id)?.config ?? {}
  return providersOf(settings).size === 1 && sourcesIn(settings).some((source) => source?.guards.proposedRange) ? undefined : placed
}

/** A rate is compared apart from the URLs, so it confirms none of their moves. */
function providersOf(settings: Settings): Set<string> {
  const providers = sourcesIn(settings).flatMap((_, at) => {
    const entry = entryAt(settings, at)
    if (entry) return isRateEntry(entry) ? [] : providerOfEntry(entry)
    return providerOf(String(valueAt(settings, ['sources', at, 'request', 'url'])))
  })
  return new Set(providers)
}

const entryAt = (settings: Settings, at: number) => sourceEntrySchema.safeParse(valueAt(settings, ['sources', at])).data

/** A hold takes the range of the entry at `preferred`, if that has one. */
function place(graph: Graph, node: GraphNode, settings: Settings, preferred = 0): Graph {
  const withSettings = (edited: Graph, config: Settings) => ({
    ...edited,
    nodes: edited.nodes.map((each) => (each.id === node.id ? { ...each, config } : each)),
  })
  const sources = sourcesIn(settings)
  const providers = providersOf(settings)
  // An invalid entry cannot take the range back, so its hold stays.
  if (providers.size === 1 && sources.some((source, at) => !source && !entryAt(settings, at)) && heldRangeOf(graph, node.id))
    return withSettings(graph, withoutProposals(settings))
  const range = [sources[preferred], ...sources]
    .map((source) => source && convertRange(source.guards.proposedRange, source))
    .find((each) => isDecimal(each?.min) && isDecimal(each?.max) && Number(each.min) < Number(each.max))
  // The range is of the number as its source gives it, which a conversion or a rate would change.
  const isPlain = sources
    .map((_, at) => entryAt(settings, at))
    .every((entry) => !entry || (isUrlEntry(entry) && !entry.invert && !entry.quote))
  const held = providers.size === 1 && isPlain && range && withHold(graph, node.id, range)
  return held ? withSettings(held, withoutProposals(settings)) : withSettings(withoutHold(graph, node.id), settings)
}

/** The entries still refuse a price of 0, so that no release can let one through. */
const withoutProposals = (settings: Settings): Settings =>
  mapGuards(settings, ({ proposedRange, ...guards }) => (Number(proposedRange?.min) > 0 ? { ...guards, positive: true } : guards))

function mapGuards(settings: Settings, change: (guards: Guards, source: ConfirmedSource) => Guards): Settings {
  if (!Array.isArray(settings.sources)) return settings
  const parsed = sourcesIn(settings)
  const sources = settings.sources.map((entry, at) => {
    const source = parsed[at]
    // The round trip drops undefined fields, which a graph cannot hold.
    return (source && withValueAt(entry, ['guards'], JSON.parse(JSON.stringify(change(source.guards, source))))) ?? entry
  })
  return { ...settings, sources }
}
