import { isChainEntry, isPoolEntry, mainEntriesOf, minimumOfList, voterOf } from '../../../../bricks/kit/sources/entry-traits'
import type { PriceEntry } from '../../../../bricks/kit/sources/price-entries'
import { sourcesConfig } from '../../../../bricks/kit/sources/schema'
import type { GraphNode } from '../../graph/graph'

/** Says if a Sources brick, with the proposed entries added, could not write without its pools, or without them and one exchange. */
export function describeDependence(settings: GraphNode['config'], proposed: readonly PriceEntry[]): string[] {
  const listed = Array.isArray(settings.sources) ? settings.sources : []
  const config = sourcesConfig.safeParse({ ...settings, sources: [...listed, ...proposed] }).data
  if (proposed.length === 0 || !config?.sources.some(isPoolEntry)) return []
  const { needed, count } = minimumOfList(config)
  const offChain = count(
    mainEntriesOf(config.sources)
      .filter((entry) => !isChainEntry(entry))
      .map(voterOf),
  )
  if (offChain > needed) return []
  const finding =
    offChain === needed
      ? 'the feed goes on while the pools’ chain is down or all pools are thin, but stops if an exchange fails too'
      : 'the feed can stop while the pools’ chain is down or all pools are thin'
  const counts = `A run needs ${needed} of the ${mainEntriesOf(config.sources).length} sources, and ${offChain} ${offChain === 1 ? 'is' : 'are'} off chain.`
  return [`With the proposed sources, ${finding}. ${counts} Add another exchange or API by its URL.`]
}
