import { formatDuration } from '../../../../bricks/kit'
import { isMixed, isRateEntry } from '../../../../bricks/kit/sources/entry-traits'
import type { PriceEntry } from '../../../../bricks/kit/sources/price-entries'
import { sourcesConfig } from '../../../../bricks/kit/sources/schema'
import { chainOverHttp } from '../../../protocol/observe/chain-reads'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import type { GraphNode } from '../../../workflow/graph/graph'
import { type AddressQuery, type AddressResult, type Candidate, probeAddress } from '../../../workflow/source/address'
import { describeOutlier, type NamedValue } from '../../../workflow/source/entries/far-values'
import { UsageError } from '../../command'
import { entriesIn } from '../current-values'
import type { Network } from '../fetch-response'
import { type AddressChoices, applyChoices, readGuards, selectorOf } from './choices'

/** A question about an address. One with `assumed` does not prevent confirming. Without options, the answer is typed. */
export interface AddressQuestion {
  choice: 'token' | 'quote' | 'decimals' | 'pair' | 'select' | 'lowerOfBoth'
  text: string
  options: { label: string; choices: AddressChoices }[]
  assumed?: string | undefined
}

/** What the command found out about one address. The selected candidates have the chosen name and guards. */
export interface AddressReview extends Omit<AddressResult, 'questions'> {
  name: string
  questions: AddressQuestion[]
  optionalQuestions: AddressQuestion[]
  doubts: string[]
  departure?: { code: string; message: string } | undefined
}

export interface AddressSource extends Pick<AddressQuery, 'chain' | 'address'> {
  choices: AddressChoices
}

export interface ProbeContext {
  network: Network
  catalogue: Catalogue
}

export const selectedIn = ({ candidates }: Pick<AddressResult, 'candidates'>): Candidate[] => candidates.filter((each) => each.isSelected)

/** Probes an address for a Sources brick with these settings. @throws {Fault | UsageError} */
export function probe({ chain, address, choices }: AddressSource, settings: GraphNode['config'], { network, catalogue }: ProbeContext) {
  const { pair, token, quote, call, argument, decimals } = choices
  const guards = readGuards(choices)
  return network({ catalogue }, ({ clock, httpOf }) => {
    const http = httpOf()
    const host = { http, chain: chainOverHttp(http) }
    const query = { chain, address, pair, token, quote, call, argument, decimals, ...guards }
    return probeAddress(query, { host, nowMs: clock.nowMs(), settings })
  })
}

/** Applies choices to what a probe has found, and asks what is still open. @throws {UsageError} */
export function reviewAddress({ chain, address, choices }: AddressSource, result: AddressResult): AddressReview {
  const known = result.candidates.map(({ entry }) => selectorOf(entry))
  const wanted = choices.select?.map((each) => each.toLowerCase())
  const unknown = wanted?.find((each) => !known.some((selector) => selector.toLowerCase() === each))
  const isOpen = ({ answer, isOptional }: AddressResult['questions'][number]) =>
    answer === undefined && (wanted ? unknown !== undefined : !isOptional)
  const questions = result.questions.filter(isOpen).map(toQuestion)
  if (unknown !== undefined && questions.length === 0)
    throw new UsageError(`“${unknown}” cannot be selected. Choose among ${known.join(', ')}.`)
  const chosen = result.candidates.filter(({ entry, isSelected }) => wanted?.includes(selectorOf(entry).toLowerCase()) ?? isSelected)
  const entries = applyChoices(
    chosen.map(({ entry }) => entry),
    choices,
  )
  const candidates = result.candidates.map((each) => {
    const entry = entries[chosen.indexOf(each)]
    return { ...each, entry: entry ?? each.entry, isSelected: entry !== undefined }
  })
  if (entries.length === 0 && questions.length === 0) {
    const options = candidates.map(({ title, entry }) => ({ label: title, choices: { select: [selectorOf(entry)] } }))
    questions.push({ choice: 'select', text: 'No source is proposed. Which of them should be used?', options })
  }
  const optionalQuestions = result.questions.filter((each) => !isOpen(each) && choices[each.field] === undefined).map(toQuestion)
  return { ...result, name: `${chain}:${address}`, candidates, questions, optionalQuestions, doubts: [] }
}

const toQuestion = ({ field, text, options, answer }: AddressResult['questions'][number]): AddressQuestion => ({
  choice: field,
  text,
  options: options.map(({ value, title }) => ({ label: title, choices: { [field]: field === 'decimals' ? Number(value) : value } })),
  assumed: answer,
})

/** Returns the prices of the selected rates, or those of the selected market prices. A run compares the two groups apart. */
export const pricesIn = (reviews: readonly AddressReview[], areRates: boolean): NamedValue[] =>
  reviews.flatMap(selectedIn).flatMap(({ entry, price }) => (isRateEntry(entry) === areRates ? { name: entry.name, value: price } : []))

/** Adds a doubt for each selected source that a run would leave out. `listed` has the current values of the list that they join. */
export function withDistanceDoubts(
  reviews: readonly AddressReview[],
  listed: (areRates: boolean) => readonly NamedValue[],
  settings: GraphNode['config'],
): AddressReview[] {
  const spread = sourcesConfig.safeParse({ ...settings, sources: [] }).data
  return reviews.map((review, at) => {
    const doubts = [true, false].flatMap((areRates) => {
      const [prices, others] = [pricesIn([review], areRates), [...listed(areRates), ...pricesIn(reviews.toSpliced(at, 1), areRates)]]
      return prices.flatMap((own) => {
        const peers = [...others, ...prices.filter((each) => each !== own)]
        return describeOutlier(own, peers, spread) ?? []
      })
    })
    return { ...review, doubts: [...review.doubts, ...doubts] }
  })
}

/** Asks about a list that would have both rates and market prices. `addsUrls` is set if it gets URLs besides these settings. */
export function askAboutMix(settings: GraphNode['config'], addsUrls = false): AddressQuestion[] {
  const entries = entriesIn(settings).filter((entry) => entry !== undefined)
  if (settings.lowerOfBoth === true || !(addsUrls ? entries.some(isRateEntry) : isMixed(entries))) return []
  const text = 'A rate stays up when its token loses its peg, so it cannot share a median with market prices. Use one kind, or both apart?'
  return [{ choice: 'lowerOfBoth', text, options: [{ label: 'Use the lower of both', choices: { lowerOfBoth: true } }] }]
}

/** Says what an entry’s guards do. */
export function describeLimits(entry: PriceEntry): string {
  if (entry.kind === 'market' || entry.kind === 'feed') return `A price older than ${formatDuration(entry.maxAgeMs)} is refused`
  const growth =
    entry.kind === 'pool'
      ? ''
      : `A rate more than ${entry.margin} % above ${entry.confirmed.rate}, plus ${entry.yearlyGrowth} % a year, is cut to that limit`
  if (entry.kind === 'rate') return growth
  const average = entry.kind === 'pool' ? `the average of ${formatDuration(entry.windowMs)}` : 'the pool’s moving average'
  return `It gives ${average}, and is too thin if less than ${entry.minDepth} ${entry.quoteToken.symbol} moves it by 2 %${growth && `. ${growth}`}`
}

/** Returns the warnings of the selected sources, each after its source’s name. */
export const selectedWarningsIn = (review: Parameters<typeof selectedIn>[0]): string[] =>
  selectedIn(review).flatMap(({ entry, warnings }) => warnings.map((each) => `${entry.name}: ${each}`))
