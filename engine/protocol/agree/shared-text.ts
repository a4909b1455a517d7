import { unicodePattern } from '../../../bricks/kit/standards/unicode/pattern'
import { groupBy } from './group-by'

/** A word with any digits, dots and dashes inside it, or one other character. Each token includes the white space that follows it. */
const TOKEN = unicodePattern(/(?:[\p{L}\p{N}]+(?:[._-][\p{L}\p{N}]+)*|\S)\s*/gu)
const GAP = '…'

/** Returns the most frequent text if more than `f` workers reported exactly that text. At least one of them is then honest. */
export function identicalText(texts: readonly string[], f: number): string | undefined {
  const [most] = [...groupBy(texts, (text) => text)].sort(([, a], [, b]) => b.length - a.length)
  return most && most[1].length > f ? most[0] : undefined
}

/**
 * Reduces the workers’ error messages to the wording that more than `f` of them share, so that `f` liars cannot add a word. Parts that
 * differ between workers, such as request ids and ages, become an ellipsis. Returns undefined if no word is shared.
 *
 * @example
 * sharedText(['Request a1 has an expired key.', 'Request b2 has an expired key.'], 1) // => 'Request … has an expired key.'
 */
export function sharedText(texts: readonly string[], f: number): string | undefined {
  const identical = identicalText(texts, f)
  if (identical !== undefined) return identical
  const messages = texts.map((text) => text.match(TOKEN.for(text)) ?? [])
  const support = groupBy(
    messages.flatMap((tokens) => [...new Set(bigramsOf(tokens))]),
    (bigram) => bigram,
  )
  const isShared = (bigram = '') => (support.get(bigram)?.length ?? 0) > f
  // The most typical message has the most distinct shared bigrams. Repeated and unshared bigrams count against it.
  const scoreOf = (bigrams: string[]) => 2 * new Set(bigrams.filter((bigram) => isShared(bigram))).size - bigrams.length
  const [typical] = messages
    .map((tokens) => ({ tokens, bigrams: bigramsOf(tokens) }))
    .filter(({ bigrams }) => bigrams.some((bigram) => isShared(bigram)))
    .sort((a, b) => scoreOf(b.bigrams) - scoreOf(a.bigrams))
  if (!typical) return undefined
  const { tokens, bigrams } = typical
  const text = tokens
    .map((token, at) => (isShared(bigrams[at]) || isShared(bigrams[at + 1]) ? token : token.replace(/\S+/, GAP)))
    .join('')
    .replace(/…(?:\s*…)+/g, GAP)
  return unicodePattern(/[\p{L}\p{N}]/u).test(text) ? text : undefined
}

/** Returns each pair of adjacent tokens. The start and the end of the text count as tokens, so token `i` is in pairs `i` and `i + 1`. */
const bigramsOf = (tokens: readonly string[]): string[] => [...tokens, ''].map((token, at) => `${tokens[at - 1] ?? ''}\n${token}`)
