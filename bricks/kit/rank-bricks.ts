import type { Brick } from './brick'

type Searchable = Pick<Brick, 'title' | 'id' | 'summary' | 'keywords'> & { kind: string }

/** The best rank of a brick that matches only some words of a search. */
const PARTIAL_MATCH = 8

/** The words that a search ignores. */
export const STOP_WORDS = new Set(['a', 'an', 'the', 'to', 'of', 'from', 'in', 'on', 'my', 'is', 'brick', 'node', 'data'])

/** Splits text into lower-case words in the singular, so that `eth_call` equals “eth call” and “events” equals “event”. */
export const wordsOf = (text: string): string[] =>
  // biome-ignore lint/plugin: The search for bricks decides no result.
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) =>
    word.replace(/(?<=..)ies$/, 'y').replace(/(?<=..[^s])s$|(?<=ch|sh|x|ss)es$/, ''),
  )

/**
 * Ranks a brick for a search; lower is better, and undefined is no match. The order is: the whole title, its start, the start of its words,
 * a whole keyword, any part of the title, the start of keywords, id and kind, the summary, and last a match of at least half of the words.
 */
export function rankBrick({ title, id, kind, summary, keywords = [] }: Searchable, search: string): number | undefined {
  if (search.trim() === '') return 0
  const all = wordsOf(search)
  const significant = all.filter((word) => !STOP_WORDS.has(word))
  const words = significant.length > 0 ? significant : all
  const phrase = all.join('')
  if (phrase === '') return keywords.includes(search.trim()) ? 3 : undefined
  // Both spellings are searched, because a half-typed word such as “hysteres” is not a plural.
  const toSearchText = (text: string) => ` ${text.toLowerCase()} ${wordsOf(text).join(' ')}`
  const name = toSearchText(title)
  const titleAndKeywords = `${name}${toSearchText(keywords.join(' '))}`
  const countPrefixMatches = (text: string) => words.filter((word) => text.includes(` ${word}`)).length
  const containsAllWords = (text: string) => words.every((word) => text.includes(word))
  const joinedTitle = wordsOf(title).join('')
  if (joinedTitle === phrase) return 0
  if (joinedTitle.startsWith(phrase)) return 1
  if (countPrefixMatches(name) === words.length) return 2
  // A brick lists its most typical keywords first, so the position breaks ties.
  const position = keywords.findIndex((keyword) => [phrase, words.join('')].includes(wordsOf(keyword).join('')))
  if (position >= 0) return 3 + position / (position + 1)
  if (containsAllWords(name)) return 4
  const matched = countPrefixMatches(titleAndKeywords)
  if (matched === words.length) return 5
  if (containsAllWords(`${titleAndKeywords} ${id} ${kind}`)) return 6
  if (containsAllWords(`${titleAndKeywords} ${id} ${kind}${toSearchText(summary)}`)) return 7
  return 2 * matched >= words.length ? PARTIAL_MATCH + words.length - matched - 1 : undefined
}

/** The items that match a search, best first. Partial matches are listed only if nothing matches every word. */
export function rankedBy<Item>(items: readonly Item[], rank: (item: Item) => number | undefined): Item[] {
  const matches = items.flatMap((item) => {
    const score = rank(item)
    return score === undefined ? [] : [{ item, score }]
  })
  const fullMatches = matches.filter(({ score }) => score < PARTIAL_MATCH)
  return (fullMatches.length > 0 ? fullMatches : matches).sort((a, b) => a.score - b.score).map(({ item }) => item)
}
