import { compareDecimals, type Exact, Fault, lowerMedian, readDecimal } from '../kit'
import { refuseOutside } from '../kit/sources/check-guards'
import { attempt, type Comparison, countProviders, type Minimum, STILL_RANKED, type Vote } from '../kit/sources/compare'
import { followsPriceRule, isMixed, isRateEntry, isUrlEntry, mainEntriesOf, minimumOfList, RATE_GROUP } from '../kit/sources/entry-traits'
import { DISAGREE_REMEDY, describeSpread, isWithinSpread, type Quote, tooFewSources } from '../kit/sources/majority'
import { APART_CODE, noteKeyOf, spreadKeyOf } from '../kit/sources/note-key'
import type { SourcesConfig } from '../kit/sources/schema'
import { asWarning } from '../kit/warning'
import type { SourcesContext } from './read-price'
import type { Answer, PricedAnswer } from './read-source'
import { compareWithThinPools, readLonePool } from './thin-pools'

type Reporter = Pick<SourcesContext, 'config' | 'explain' | 'note'>

/** A value, with the time and the names of the sources that support it. */
interface Aggregate {
  amount: Exact
  timeMs: number
  sources: string[]
}

/**
 * Returns the median of the sources that agree, or null while so many are closed or waiting that the others could not reach the minimum.
 * Rates and market prices have a median each, and the lower one is returned.
 * @throws {Fault} `too_few_sources`, `sources_disagree`, or the fault of the only source.
 */
export function aggregate(answers: readonly Answer[], reporter: Reporter): Aggregate | null {
  const { config, explain, note } = reporter
  if (!isMixed(config.sources)) return aggregateGroup(answers, reporter)
  const rates = answers.filter(({ entry }) => isRateEntry(entry))
  const ofRates = { ...config, sources: rates.map(({ entry }) => entry), minSources: undefined }
  const rate = attempt(() => aggregateGroup(rates, { config: ofRates, explain, note }, RATE_GROUP))
  const market = aggregateGroup(
    answers.filter((answer) => !rates.includes(answer)),
    reporter,
  )
  // A vault can be emptied or paused in the very crash that the markets show. A rate alone would hide that crash.
  if (rate instanceof Fault) explain(asWarning(`The market price is used without a rate to limit it. ${rate.message}`))
  return market && rate && !(rate instanceof Fault) && compareDecimals(rate.amount, market.amount) < 0 ? rate : market
}

function aggregateGroup(given: readonly Answer[], { config, explain, note }: Reporter, group?: string): Aggregate | null {
  const answers = applyProposedRanges(given)
  const minimum = minimumOfList(config)
  const noteOn = ({ title }: Quote['source'], text: string) => note(noteKeyOf({ id: title, group }), text)
  const excluded: { title: string; fault: Fault }[] = []
  const exclude = (source: Quote['source'], fault: Fault) => {
    noteOn(source, fault.code)
    excluded.push({ title: source.title, fault })
    if (answers.length > 1) explain(`${source.title} excluded: ${fault.message}`)
  }
  for (const answer of answers) {
    const fault = answer.state === 'failed' ? answer.fault : answer.state === 'ok' && answer.weakness
    if (fault) exclude(answer.source, fault)
    else noteOn(answer.source, answer.state === 'ok' ? (answer.limited?.code ?? answer.amount) : answer.state)
  }
  const open = answers.filter(({ state }) => state === 'ok' || state === 'failed')
  if (minimum.count(open) < minimum.needed) return null

  const quotes = answers.filter((answer) => answer.state === 'ok')
  const { median, majority, counted = majority, outliers, dissenters, ranked, apart } = compare(quotes, config, minimum)
  const deviates = (message: string) => new Fault('source_deviates', message, { remedy: DISAGREE_REMEDY, retry: true })
  for (const { source, amount } of outliers.filter(({ weakness }) => !weakness))
    exclude(source, deviates(`${amount} is more than ${config.outliers} median deviations from the others.`))
  for (const quote of dissenters.filter(({ weakness }) => !weakness)) {
    const message = `${quote.amount} is not within ${describeSpread(config)} of the other sources.`
    exclude(quote.source, deviates(ranked?.includes(quote) ? message.replace(/\.$/, `${STILL_RANKED}.`) : message))
  }
  if (!median || minimum.count(counted) < minimum.needed)
    throw (answers.length === 1 && excluded[0]?.fault) || tooFewFault(counted, minimum, excluded)
  for (const { source, limited, weakness } of majority) {
    if (limited) explain(asWarning(`${source.title}: ${limited.message}`))
    if (weakness) explain(asWarning(`${source.title} counts, because too few other sources give a value. ${weakness.message}`))
  }
  if (majority.every(isDistorted))
    explain(
      asWarning(
        'The price is a pool’s average times today’s price of its currency. A move of that currency shows until the average has caught up.',
      ),
    )
  if (apart) {
    note(spreadKeyOf(group), APART_CODE)
    explain(asWarning(apart))
  }
  const timeMs = lowerMedian(majority.map((answer) => answer.timeMs)) ?? 0
  return { amount: median, timeMs, sources: majority.map(({ source }) => source.title).sort() }
}

/** Applies the proposed ranges if only one provider has answered. Otherwise any majority has two providers, which outrank those ranges. */
function applyProposedRanges(answers: readonly Answer[]): readonly Answer[] {
  if (countProviders(answers.filter(({ state }) => state === 'ok')) > 1) return answers
  return answers.map((answer) => {
    const range = isUrlEntry(answer.entry) ? answer.entry.guards.proposedRange : undefined
    const fault = answer.state === 'ok' && refuseOutside(answer.unconverted ?? answer.amount, range)
    return fault ? { ...answer, state: 'failed', fault } : answer
  })
}

function tooFewFault(
  majority: readonly Vote[],
  { needed, countsProviders, count }: Minimum,
  excluded: Parameters<typeof tooFewSources>[1],
): Fault {
  const shortfall = countsProviders
    ? `${count(majority)} of ${needed} needed providers gave a value.`
    : `${majority.length} of ${needed} needed sources gave a value.`
  return tooFewSources(shortfall, excluded, 'Add another source.')
}

function compare(quotes: readonly PricedAnswer[], config: SourcesConfig, minimum: Minimum): Comparison<PricedAnswer> {
  const fallen = mainEntriesOf(config.sources).length === 1 ? readLonePool(quotes) : undefined
  return fallen ?? compareWithThinPools(quotes, { ...config, isPrice: followsPriceRule(config), minimum })
}

/** An average that is this close to its latest price has caught up. */
const AT_REST = { maxSpread: '1' }

/** Whether an answer is an old average times today’s price of its currency. If only that currency has moved, the token never had this price. */
function isDistorted({ amount, latest, unconverted }: PricedAnswer): boolean {
  return unconverted !== undefined && latest !== undefined && !isWithinSpread(readDecimal(amount), readDecimal(latest), AT_REST)
}
