import { minSourcesOf } from './entry-traits'
import { type SourceEntry, sourcesConfig } from './schema'

const ruleSettings = sourcesConfig.pick({ pair: true, isPrice: true, minSources: true, maxSpread: true, maxSpreadAbs: true })

/** Returns how many of `sources` a Sources brick needs, from its settings as a graph or a bundle holds them. */
export function minSourcesOfNode({ config }: { config: unknown }, sources: SourceEntry[]): number {
  return minSourcesOf({ ...(ruleSettings.safeParse(config).data ?? ruleSettings.parse({})), sources })
}
