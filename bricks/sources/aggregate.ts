import { type ExecuteContext, Fault, medianOf, readDecimal, writeDecimal } from '../kit'
import { defaultMinSources } from '../kit/sources/limits'
import { DISAGREE_REMEDY, describeSpread, findMajority, findOutliers, type Quote, tooFewSources } from '../kit/sources/majority'
import type { SourcesConfig } from '../kit/sources/schema'
import type { Answer } from './read-source'

/** Returns how many sources must answer and agree. */
export const minSourcesOf = ({ minSources, sources }: SourcesConfig): number => minSources ?? defaultMinSources(sources.length)

/**
 * Returns the median of the sources that agree, or null while so many are closed or waiting that the others could not reach the minimum.
 * @throws {Fault} `too_few_sources`, `sources_disagree`, or the fault of the only source.
 */
export function aggregate(answers: readonly Answer[], { config, explain, note }: ExecuteContext<SourcesConfig, 'http'>): string | null {
  const minSources = minSourcesOf(config)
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
  if (answers.filter(({ state }) => state === 'ok' || state === 'failed').length < minSources) return null

  const quotes = answers.filter((answer) => answer.state === 'ok')
  const { majority, outliers, dissenters } = findMajority(quotes, findOutliers(quotes, config.outliers), config, 'The sources')
  const deviates = (message: string) => new Fault('source_deviates', message, { remedy: DISAGREE_REMEDY, retry: true })
  for (const { source, amount } of outliers)
    exclude(source, deviates(`${amount} is more than ${config.outliers} median deviations from the others.`))
  for (const { source, amount } of dissenters)
    exclude(source, deviates(`${amount} is not within ${describeSpread(config)} of the other sources.`))
  const amounts = majority.map(({ amount }) => readDecimal(amount))
  const median = medianOf(amounts, 'mean-of-two')
  if (median && majority.length >= minSources) return writeDecimal(median)
  throw tooFewSources(`${majority.length} of ${minSources} needed sources gave a value.`, excluded, 'Add another source.')
}
