import { parsePath, ROW } from '../../../../bricks/kit/confirmed/path'
import { exchanges } from '../../../../bricks/kit/exchanges'
import { marketSourceOf } from '../../../../bricks/kit/sources/entry-traits'
import { identityOfUrl } from '../../../../bricks/kit/sources/identity'
import { MAX_SOURCES } from '../../../../bricks/kit/sources/limits'
import { chosenMinimum } from '../../../workflow/compile/min-sources'
import type { ConfirmedSource } from '../../../workflow/source/draw-sources'
import { drawSources } from '../../../workflow/source/sources-settings'
import type { Ledger } from '../ledger'
import { isClosed } from '../tickers'
import { partsOf, type Term } from './term'

/** Whether the terms of an average seem to be sources of one number. A mean needs more evidence, because it often averages several things. */
export function areSources(how: 'median' | 'mean', terms: readonly Term[]): boolean {
  const isKnown = (each: readonly unknown[]) => each.every((value) => value !== undefined)
  const isSame = (each: readonly unknown[]) => isKnown(each) && new Set(each).size === 1
  const places = terms.map(({ selected }) => selected?.of.request && identityOfUrl(selected.of.request.url))
  const coins = new Set(terms.flatMap(({ ticker }) => ticker?.base ?? []))
  if (terms.length < 2 || coins.size > 1 || terms.some(({ literal }) => literal !== undefined)) return false
  if (how === 'mean') {
    const providers = terms.map(({ ticker }, at) => ticker?.exchange ?? places[at]?.provider)
    return isKnown(providers) && !isSame(providers)
  }
  // One response with several fields, or one API that is asked about several subjects, is one source.
  const isOneApi = isSame(places.map((place) => place && `${place.provider}${place.path}`))
  const replies = terms.map(({ selected }) => (selected?.of.request ? JSON.stringify(selected.of.request) : selected?.of.draw))
  return !isSame(replies) && !(isOneApi && isSame(terms.map(({ selected }) => selected?.path)))
}

/** Whether the user leaves the comparison of sources on. */
export const confirmComparison = (ledger: Ledger): boolean =>
  ledger.assume(
    {
      id: 'compare-sources',
      about: 'source',
      text: 'The job combines its sources however far apart they are. Should a run fail unless most of them agree?',
      choices: [
        { label: 'compare the sources', value: 'yes' },
        { label: 'do not compare the sources', value: 'no' },
      ],
    },
    'yes',
  ) === 'yes'

/** Returns the entry of Sources that reads a term, if the term is one field in the reply to a fixed request. */
function entryOf({ selected }: Term): ConfirmedSource | undefined {
  const path = selected?.path.replace(/\['([^'"\\]*)'\]/g, '["$1"]') ?? ''
  const request = selected?.of.request
  if (!request || parsePath(path)?.includes(ROW) !== false) return undefined
  return { request, format: 'json', confirmed: { value: { path, as: 'decimal' } }, guards: {} }
}

/** Returns the entry of Sources for the last trade at an exchange. */
function marketEntryOf({ ticker }: Term) {
  if (ticker?.side !== 'last' || isClosed(ticker.exchange)) return undefined
  const market = { exchange: ticker.exchange, pair: `${ticker.base}/${ticker.quote}` }
  return marketSourceOf(market) && { kind: 'market', name: exchanges[market.exchange].title, ...market }
}

/** Replaces the median of several terms with one Sources brick. Returns undefined unless that can read them all. */
export function medianOfSources(terms: readonly Term[], minRequired: number): Term | undefined {
  const urls = terms.flatMap((term) => entryOf(term) ?? [])
  const markets = terms.flatMap((term) => marketEntryOf(term) ?? [])
  const [pair, otherPair] = new Set(markets.map((market) => market.pair))
  const count = urls.length + new Set(markets.map(({ name }) => name)).size
  if (count < terms.length || count > MAX_SOURCES || otherPair) return undefined
  const minSources = Math.min(minRequired, count)
  return {
    parts: partsOf(terms),
    type: 'decimal',
    draw({ ledger, trigger }) {
      const settings = { ...(pair && { pair }), sources: markets, ...chosenMinimum(minSources, count) }
      const { value, reader } = drawSources(ledger.add, trigger.run, urls, settings)
      const became = 'Sources. Unlike the job, it needs most values to agree. Confirm each URL to add age and range guards.'
      ledger.converted(`The median of ${count} sources`, became, [reader])
      return { port: value, type: pair ? 'price' : 'decimal', agreed: false }
    },
  }
}
