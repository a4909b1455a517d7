import { JOINS_DIGITS, readsPageNumber } from '../kit/confirmed/describe'
import { announcedWaitOf } from '../kit/sources/announced'
import { countProviders, MIN_PROVIDERS_APART } from '../kit/sources/compare'
import { isUrlEntry, voterOf } from '../kit/sources/entry-traits'
import { loosenRanges } from '../kit/sources/loosen-ranges'
import type { SourcesConfig } from '../kit/sources/schema'
import { defineSources } from './definition'
import { describeUpgrade, upgrade } from './v2'

/** Version 1 applies every range before it compares the sources, has no spread limit, and gives each URL a vote. */
export default { ...defineSources(1), replaced: { differs, ask, upgrade } }

const ONE_PROVIDER = {
  question: 'Should a Jump limit hold such a value until you release it?',
  keep: 'Upgrade, keep the range',
  loosen: 'Upgrade, hold such a value',
}
const SEVERAL_PROVIDERS = {
  question: 'May sources that agree outrank the ranges? A range that you keep still refuses such a crash.',
  keep: 'Upgrade, keep the ranges',
  loosen: 'Upgrade, let sources outrank them',
}

const hasRange = (sources: SourcesConfig['sources']): boolean =>
  sources.filter(isUrlEntry).some(({ guards: { range } }) => range?.min || range?.max)

/** Version 1 does not record whether a range was proposed or typed. */
function ask({ sources }: SourcesConfig, settings: Readonly<Record<string, unknown>>) {
  if (!hasRange(sources)) return undefined
  const texts = countProviders(sources.map(voterOf)) < 2 ? ONE_PROVIDER : SEVERAL_PROVIDERS
  return { ...texts, settings: upgrade(loosenRanges(settings)) }
}

function differs(config: SourcesConfig): string | undefined {
  const { sources, maxSpread } = config
  const providers = countProviders(sources.map(voterOf))
  const urls = sources.filter(isUrlEntry)
  const refusesCrash = providers < 2 ? 'its range, and leaves nothing to release' : 'a range even if all sources show it'
  return describeUpgrade(config, [
    hasRange(sources) && `refuses a crash beyond ${refusesCrash}`,
    providers >= MIN_PROVIDERS_APART && maxSpread !== '0' && `gives no value while the sources are more than ${maxSpread}\u00a0% apart`,
    providers > 1 && providers < sources.length && 'counts several URLs of one provider as independent sources',
    urls.some((entry) => announcedWaitOf(entry) > 0) && 'can use a value before the day on which it takes effect',
    urls.some(({ confirmed }) => readsPageNumber(confirmed)) && JOINS_DIGITS,
  ])
}
