import { isListPath } from '../tokens/aggregates'
import { is, type Token } from '../tokens/token'
import { AGGREGATES } from '../words/aggregates'
import { fold } from '../words/lexicon'
import type { Reading } from './reading'

/** Words after a count that show that it counts sources, as in “at least 2 must answer”. */
const ANSWER =
  /^(?:must|answers?|answering|respond|responses|reply|replies|required|available|antworten|mussen|doivent|deben|devono|moeten|devem)$/

/** Reads the URLs that a value is read from, each with its path. Several URLs fill `across`, if they are a plain list of sources. */
export function readSources(reading: Reading): void {
  const tokens = reading.all('url').filter((url) => !reading.hooks.includes(url))
  const urls = tokens.filter((url, at) => tokens.findIndex(({ value }) => value === url.value) === at)
  if (urls.length < 2) return
  const paths = pairPaths(urls, reading.all('path'))
  reading.sources.push(...urls.map(({ value }, at) => ({ url: value, path: paths[at] })))
  reading.claim('path', paths)
  reading.claim('across', tokens)
  readMinSources(reading, urls.length)

  // An aggregate applies within each source if its path is a list, or is not known yet. “Median” is across sources, unless it is the only
  // word that could reduce such a list.
  const aggregates = reading.free('aggregate')
  const hasList = paths.some((path) => path && isListPath(path.value))
  const medians = reading.free('aggregate', 'unknown').filter(({ text }) => AGGREGATES.get(fold(text)) === 'median')
  const averages = reading.free('average').filter(({ value }) => value !== 'time' && !reading.slots.has('average'))
  const others = aggregates.filter((token) => !medians.includes(token))
  if (!hasList || others.length > 0) reading.claim('across', medians)
  const rivals = [...averages, ...(!hasList && paths.some(Boolean) ? others : [])]
  reading.claim('across', rivals)

  const [first, last] = [urls[0]?.to ?? 0, urls.at(-1)?.from ?? 0]
  const between = reading.tokens.filter(({ from }) => from >= first && from < last)
  const isList = between.every((token) => is(token, 'url', 'path', 'and', 'at', 'in', 'on') && !reading.hooks.includes(token))
  if (isList && rivals.length === 0) reading.slots.set('across', 'median')
  // Different paths may be different quantities, such as a price and a volume.
  if (hasSeveralPaths(reading) || others.length > 0 || reading.free('unknown', 'or').length > 0) reading.guessed.add('across')
}

/** Whether the sentence has paths that differ. */
export const hasSeveralPaths = (reading: Reading): boolean => new Set(reading.all('path').map(({ value }) => value)).size > 1

/**
 * Gives each URL its path: in order if there is one for each, and otherwise the nearest on the side where the sentence puts them. A path
 * after a URL also applies to earlier URLs only if it is the only path.
 */
function pairPaths(urls: readonly Token[], paths: readonly Token[]): (Token | undefined)[] {
  if (paths.length === urls.length) return [...paths]
  const leads = (paths[0]?.from ?? 0) < (urls[0]?.from ?? 0)
  const trails = (paths.at(-1)?.from ?? 0) > (urls.at(-1)?.from ?? 0)
  if (leads) return urls.map((url) => paths.findLast(({ from }) => from < url.from))
  if (paths.length === 1) return urls.map(() => (trails ? paths[0] : undefined))
  return urls.map((url, at) => paths.find(({ from }) => from > url.from && from < (urls[at + 1]?.from ?? Number.POSITIVE_INFINITY)))
}

/** Reads “at least 2 sources”, “at least 2 of 3” and “at least 2 must answer”, and accounts for “3 sources”. */
function readMinSources(reading: Reading, count: number): void {
  for (const least of reading.free('least')) {
    const number = reading.beside(least, 1, 'number')
    const total = [reading.beside(number, 1, 'number')].find((token) => Number(token?.value) === count)
    const words = number
      ? reading.run(total ?? number, 1, 'unknown', 'markets').filter((token) => is(token, 'markets') || ANSWER.test(fold(token.text)))
      : []
    if (number && (total || words.length > 0)) reading.fill('minSources', number.value, [least, number, total, ...words])
  }
  reading.claim(
    'across',
    reading.free('number').filter((number) => Number(number.value) === count && reading.beside(number, 1, 'markets')),
  )
}
