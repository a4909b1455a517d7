import { AGGREGATES } from '../words/aggregates'
import { fold } from '../words/lexicon'
import { is, type Token } from './token'

/** Words that can only mean a list. The others may also describe one number, as in “the total $.supply”. */
const NEEDS_LIST = /^(?:add|sum|highest|lowest)/
const OF = /^(?:of|von|der|aller|de|des|di|dei|van|dos|das)$/i

/** Whether a JSON path can match several values, because it has a wildcard, a filter, a slice, a union or a descent. */
export const isListPath = (path: string): boolean => /[*?:,]|\.\./.test(path.replace(/'[^']*'|"[^"]*"/g, ''))

/** Whether the words may only describe the one number at the path, as in “the total of $.supply” or “the count $.a[?@.id==1].count”. */
export const mayBeOneNumber = (operation: string | undefined, path = ''): boolean =>
  operation !== undefined && (!isListPath(path) || (operation === 'count' && !path.includes('*') && !path.endsWith(']')))

/** Marks the words that reduce a list in a JSON response to one number, such as “add up” or “the highest”. */
export function markAggregates(tokens: readonly Token[], readsOneSource: boolean): readonly Token[] {
  const path = tokens.find((token) => is(token, 'path'))
  if (!path && !tokens.some((token) => is(token, 'url'))) return tokens
  const marked: Token[] = []
  for (const [at, token] of tokens.entries()) {
    if (token.from < (marked.at(-1)?.to ?? 0)) continue
    const second = tokens[/^(?:them|it)$/i.test(tokens[at + 1]?.text ?? '') ? at + 2 : at + 1]
    const last = second && AGGREGATES.has(fold(`${token.text} ${second.text}`)) ? second : token
    const text = last === token ? token.text : `${token.text} ${last.text}`
    const value = AGGREGATES.get(fold(text))
    const rest = tokens.slice(tokens.indexOf(last) + 1)
    const next = rest.find((other) => !is(other, 'filler') && !OF.test(other.text))
    const isCountVerb = /^count$/i.test(text) && !/^(?:the|my|our)$/i.test(tokens[at - 1]?.text ?? '')
    const namesList = isCountVerb || NEEDS_LIST.test(fold(text)) || (!/ of$/i.test(text) && OF.test(rest[0]?.text ?? ''))
    const hasList = path ? isListPath(path.value) || (namesList && next === path) : namesList && !is(token, 'average')
    const isAggregate = value && hasList && !hasOtherMeaning(tokens, at, next)
    marked.push(isAggregate ? { kind: 'aggregate', value, text, from: token.from, to: last.to } : token)
  }
  return readsOneSource && !path && !marked.some((token) => is(token, 'aggregate')) ? marked.map(markDoubtful) : marked
}

/** “Total supply” and “total value locked” are names of single numbers. */
const NAME_AFTER_TOTAL = /^(?:supply|value)\b/i

/**
 * Marks a word such as “total” in “the total Balance from URL”. It is an aggregate if the value turns out to be in a list, and otherwise part
 * of the field’s name. A filler that cannot be applied, such as “aggregated”, becomes an unknown word, so that it is reported.
 */
function markDoubtful(token: Token, at: number, all: readonly Token[]): Token {
  const value = AGGREGATES.get(fold(token.text))
  if (/^aggregated$/i.test(token.text)) return { ...token, kind: 'unknown' }
  const isName = !value || value === 'count' || !is(token, 'unknown', 'filler') || NAME_AFTER_TOTAL.test(all[at + 1]?.text ?? '')
  return isName ? token : { ...token, kind: 'aggregate', value, mayNameField: true }
}

/** Whether the word is a unit (“5 min”), a half (“media hora”), a bound (“maximum 50”) or an average over time (“the average over 1 h”). */
function hasOtherMeaning(tokens: readonly Token[], at: number, next: Token | undefined): boolean {
  const [token, before] = [tokens[at], tokens[at - 1]]
  if (is(token, 'unit')) return is(before, 'number', 'every', 'per', 'one', 'times', 'slash')
  if (token?.text.toLowerCase() === 'media' && (is(tokens[at + 1], 'unit') || is(before, 'and'))) return true
  if (is(token, 'least', 'most'))
    return is(before, 'number', 'at') || is(next, 'number', 'minus', 'fiat', 'times', 'one', 'every', 'often', 'when')
  const isPeriod = (other: Token, index: number) =>
    is(other, 'unit') &&
    !is(tokens[index + 1], 'heartbeat') &&
    !is(
      tokens.slice(0, index).findLast((lead) => !is(lead, 'number', 'one', 'filler')),
      'every',
      'per',
      'times',
    )
  // A period after a move is the move’s window: “the average of … moves 5 % in 1 h”.
  const moveAt = tokens.findIndex((other, index) => index > at && is(other, 'move', 'percent', 'heartbeat'))
  return is(token, 'average') && tokens.slice(0, moveAt < 0 ? undefined : moveAt).some(isPeriod)
}
