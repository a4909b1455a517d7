import { isChainEntry, isPoolEntry, mainEntriesOf, minimumOfList, versionOf, voterOf } from '../../../../bricks/kit/sources/entry-traits'
import { minSourcesOfNode } from '../../../../bricks/kit/sources/node-minimum'
import type { PriceEntry } from '../../../../bricks/kit/sources/price-entries'
import { sourcesConfig } from '../../../../bricks/kit/sources/schema'
import type { GraphNode } from '../../graph/graph'

/**
 * Says if a Sources brick, with the proposed entries added, could not write without its pools, or without them and one exchange. Without
 * `version`, the brick is of the newest one.
 */
export function describeDependence(settings: GraphNode['config'], proposed: readonly PriceEntry[], version?: number): string[] {
  const listed = Array.isArray(settings.sources) ? settings.sources : []
  const config = sourcesConfig.safeParse({ ...settings, sources: [...listed, ...proposed] }).data
  if (proposed.length === 0 || !config?.sources.some(isPoolEntry)) return []
  const minSources = minSourcesOfNode({ config, version: version ?? versionOf(config) }, config.sources)
  const { needed, count } = minimumOfList({ ...config, minSources })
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
