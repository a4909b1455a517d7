import { type ExecuteContext, Fault, medianOf, readDecimal, writeDecimal } from '../kit'
import { refuseOutside } from '../kit/sources/check-guards'
import { type Comparison, compareSources, countProviders, type Minimum, minimumOf, STILL_RANKED, type Vote } from '../kit/sources/compare'
import { defaultMinSources } from '../kit/sources/limits'
import { DISAGREE_REMEDY, describeSpread, findMajority, findOutliers, type Quote, tooFewSources } from '../kit/sources/majority'
import { APART_CODE, spreadKeyOf } from '../kit/sources/note-key'
import type { SourcesConfig } from '../kit/sources/schema'
import { asWarning } from '../kit/warning'
import type { Answer } from './read-source'

/** Returns how many sources must answer and agree. */
export const minSourcesOf = ({ minSources, sources }: SourcesConfig): number => minSources ?? defaultMinSources(sources.length)

/**
 * Returns the median of the sources that agree, or null while so many are closed or waiting that the others could not reach the minimum.
 * @throws {Fault} `too_few_sources`, `sources_disagree`, or the fault of the only source.
 */
export function aggregate(given: readonly Answer[], { config, explain, note }: ExecuteContext<SourcesConfig, 'http'>): string | null {
  const answers = applyProposedRanges(given, config)
  const minimum = minimumOf(answers, { ...config, minSources: minSourcesOf(config) })
  const excluded: { title: string; fault: Fault }[] = []
  const exclude = ({ title }: Quote['source'], fault: Fault) => {
    note(title, fault.code)
    if (answers.length === 1) throw fault
    excluded.push({ title, fault })
    explain(`${title} excluded: ${fault.message}`)
  }
  for (const answer of answers) {
    if (answer.state === 'failed') exclude(answer.source, answer.fault)
    else note(answer.source.title, answer.state === 'ok' ? answer.amount : answer.state)
  }
  const open = answers.filter(({ state }) => state === 'ok' || state === 'failed')
  if (minimum.count(open) < minimum.needed) return null

  const quotes = answers.filter((answer) => answer.state === 'ok')
  const { median, majority, outliers, dissenters, ranked, apart } = compare(quotes, config, minimum)
  const deviates = (message: string) => new Fault('source_deviates', message, { remedy: DISAGREE_REMEDY, retry: true })
  for (const { source, amount } of outliers)
    exclude(source, deviates(`${amount} is more than ${config.outliers} median deviations from the others.`))
  for (const quote of dissenters) {
    const message = `${quote.amount} is not within ${describeSpread(config)} of the other sources.`
    exclude(quote.source, deviates(ranked?.includes(quote) ? message.replace(/\.$/, `${STILL_RANKED}.`) : message))
  }
  if (!median || minimum.count(majority) < minimum.needed) throw tooFewFault(majority, minimum, excluded)
  if (apart) {
    note(spreadKeyOf(), APART_CODE)
    explain(asWarning(apart))
  }
  return writeDecimal(median)
}

/** Applies the proposed ranges if only one provider has answered. Otherwise any majority has two providers, which outrank those ranges. */
function applyProposedRanges(answers: readonly Answer[], { sources }: SourcesConfig): readonly Answer[] {
  if (countProviders(answers.filter(({ state }) => state === 'ok')) > 1) return answers
  return answers.map((answer, index) => {
    const fault = answer.state === 'ok' && refuseOutside(answer.amount, sources[index]?.guards.proposedRange)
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

function compare(quotes: readonly Vote[], config: SourcesConfig, minimum: Minimum): Comparison<Vote> {
  const { spreadLimit } = config
  if (spreadLimit !== undefined) return compareSources(quotes, { ...config, spreadLimit, minimum }, 'The sources')
  const found = findMajority(quotes, findOutliers(quotes, config.outliers), config, 'The sources')
  const amounts = found.majority.map(({ amount }) => readDecimal(amount))
  return { ...found, median: medianOf(amounts, 'mean-of-two') }
}
