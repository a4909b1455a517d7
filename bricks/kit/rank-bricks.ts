import type { Brick } from './brick'
import { sortByRarity, stemOf, TITLE_WEIGHT } from './rank-by-rarity'

type Searchable = Pick<Brick, 'title' | 'id' | 'summary' | 'keywords'> & { kind: string }

/**
 * How well an item matches a search. A number ranks a match of every word, and lower is better. An array has the weight of each word in an
 * item that matches only some. Undefined is no match.
 */
export type Rank = number | readonly number[] | undefined

/** The words that a search ignores. */
export const STOP_WORDS = new Set(['a', 'an', 'the', 'to', 'of', 'from', 'in', 'on', 'my', 'is', 'brick', 'node', 'data'])

/** Splits text into lower-case words in the singular, so that `eth_call` equals “eth call” and “events” equals “event”. */
export const wordsOf = (text: string): string[] =>
  // biome-ignore lint/plugin: The search for bricks decides no result.
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) =>
    word.replace(/(?<=..)ies$/, 'y').replace(/(?<=..[^s])s$|(?<=ch|sh|x|ss)es$/, ''),
  )

/** Words that say nothing about a subject. They would count as rare in short summaries. */
const FILLERS = /^(?:.|..|the|and|for|from|with|when|that|our|who|out|into|than|each|are|can|how|such|all)$/

/** Weighs each of a search's words in an item. Returns undefined if the item has none of them. */
export function weighWords(search: readonly string[], title: string, otherText: string): number[] | undefined {
  const [inTitle, elsewhere] = [title, otherText].map((text) => wordsOf(text).map(stemOf))
  const stems = search.filter((word) => !FILLERS.test(word)).map(stemOf)
  const weights = stems.map((stem) => (inTitle?.includes(stem) ? TITLE_WEIGHT : Number(elsewhere?.includes(stem))))
  return weights.some(Boolean) ? weights : undefined
}

/**
 * Ranks a brick for a search. The order is: the whole title, its start, the start of its words, a whole keyword, any part of the title,
 * the start of keywords, id and kind, the summary, and last a match of some of the words.
 */
export function rankBrick({ title, id, kind, summary, keywords = [] }: Searchable, search: string): Rank {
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
  // A brick lists its most typical keywords first, so the position breaks ties.
  const position = keywords.findIndex((keyword) => [phrase, words.join('')].includes(wordsOf(keyword).join('')))
  if (joinedTitle === phrase) return 0
  // Of the titles that start alike, the one whose brick also has the search as a keyword comes first.
  if (joinedTitle.startsWith(phrase)) return position >= 0 ? 0.5 : 1
  if (countPrefixMatches(name) === words.length) return 2
  if (position >= 0) return 3 + position / (position + 1)
  if (containsAllWords(name)) return 4
  if (countPrefixMatches(titleAndKeywords) === words.length) return 5
  if (containsAllWords(`${titleAndKeywords} ${id} ${kind}`)) return 6
  if (containsAllWords(`${titleAndKeywords} ${id} ${kind}${toSearchText(summary)}`)) return 7
  return weighWords(words, title, `${keywords} ${summary}`)
}

/** The items that match a search, best first. Partial matches are listed only if nothing matches every word, the rarest words first. */
export function rankedBy<Item>(items: readonly Item[], rankOf: (item: Item) => Rank): Item[] {
  const ranked = items.map((item) => ({ item, rank: rankOf(item) }))
  const full = ranked.flatMap(({ item, rank }) => (typeof rank === 'number' ? [{ item, rank }] : []))
  const partial = ranked.flatMap(({ item, rank }) => (typeof rank === 'object' ? [{ item, rank }] : []))
  const best = full.length > 0 ? full.sort((a, b) => a.rank - b.rank) : sortByRarity(partial, ({ rank }) => rank)
  return best.map(({ item }) => item)
}
