import type { Migrate } from '../kit/definition/migration'
import { announcedWaitOf } from '../kit/sources/announced'
import { followsPriceRule, isPoolEntry, isUrlEntry, mainEntriesOf, minSourcesOf } from '../kit/sources/entry-traits'
import { defaultMinSources } from '../kit/sources/limits'
import { type SourcesConfig, sourcesConfig } from '../kit/sources/schema'

/** Every guard stays as it was: the ranges, the spreads, the outlier threshold and the minimum. */
export const migrate: Migrate = ({ version, settings: stored }) => {
  const config = sourcesConfig.safeParse(stored).data
  if (!config) return { verdict: 'same', settings: stored }
  const settings = { ...stored }
  // Version 1 had no spread limit. Version 2 had the same default for prices as for other numbers, and always needed more than half.
  if (version === 1 && config.sources.length > 1) settings.spreadLimit = '0'
  if (followsPriceRule(config)) settings.spreadLimit ??= '25'
  const majority = defaultMinSources(mainEntriesOf(config.sources).length)
  if (minSourcesOf(config) < majority) settings.minSources ??= majority
  const change = listChanges(version, config).join(' ')
  return change === '' ? { verdict: 'same', settings } : { verdict: 'corrected', change, settings }
}

function listChanges(version: number, config: SourcesConfig): string[] {
  const urls = config.sources.filter(isUrlEntry)
  const isCompared = config.sources.length > 1
  const changes = []
  if (version === 1 && isCompared)
    changes.push('The URLs of one provider share one vote, and a source near the median counts even if it is outside the majority.')
  if (version === 1 && urls.some((entry) => announcedWaitOf(entry) > 0))
    changes.push('A value that is dated ahead is only used once its day has begun.')
  if (isCompared && followsPriceRule(config)) changes.push('A price is the median of all providers, without leaving out outliers.')
  if (config.sources.some(isPoolEntry))
    changes.push('A pool votes only for prices that it has shown, and a thin pool no longer votes for a fall beside other sources.')
  if (urls.some(({ confirmed }) => confirmed.html && confirmed.value.as === 'decimal'))
    changes.push('Raised digits and footnote links in a web page are read differently, so confirm such a number again.')
  return changes
}
