import { countProviders, MIN_PROVIDERS_APART } from '../kit/sources/compare'
import type { SourcesConfig } from '../kit/sources/schema'
import { defineSources } from './definition'
import { voterOf } from './read-source'

/** Version 1 applies every range before it compares the sources, has no spread limit, and gives each URL a vote. */
export default { ...defineSources(1), replaced: { differs } }

function differs({ sources, maxSpread }: SourcesConfig): string | undefined {
  const providers = countProviders(sources.map(voterOf))
  if (providers < 2) return undefined
  const faults = [
    sources.some(({ guards: { range } }) => range?.min || range?.max) && 'refuses a crash beyond a range even if all sources show it',
    providers >= MIN_PROVIDERS_APART && maxSpread !== '0' && `gives no value while the sources are more than ${maxSpread}\u00a0% apart`,
    providers < sources.length && 'counts several URLs of one provider as independent sources',
  ].filter(Boolean)
  return faults.length > 0 ? `This version ${faults.join(', and ')}.` : undefined
}
