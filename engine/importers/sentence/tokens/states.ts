import { fold } from '../words/lexicon'
import { is, type Token } from './token'

const ARTICLE = '(?:the|its|der|die|das|le|la|el|il|lo|de|het|o|a) '
const FIELD = String.raw`(?<article>${ARTICLE})?(?:(?:field|feld|champ|campo|veld) )?(?<field>\$(?:[.\w-]|\[[^\]]+\])+|[\p{L}_][\p{L}\d_.]*)`
const PLACE = String.raw`(?: (?:at|from|in|of|on|von|bei|de|di|van) https?:\/\/\S+)?`
const TEXT = String.raw`(?:["“„'«] ?(?<quoted>[^"“”'»]{1,100}?) ?["”“'»]|(?<word>[\p{L}_][\p{L}\d_-]*))`
const END = String.raw`(?![\p{L}\d_-])`
const IS = '(?: ?(?<sign>==?) ?| (?:is equal to|equals|is|becomes|has|ist|est|es|sea|está|esté|è|é|for|estiver) )'
/** The clause after “when”. German and Dutch put its verb last. */
const CLAUSES = [
  `^ ${FIELD}${PLACE}${IS}${TEXT}${END}`,
  `^ ${FIELD}${PLACE} ${TEXT} (?:ist|is)${END}`,
  `^ ${FIELD}${PLACE} (?<word>ends|finishes|endet|termine|termina|terminar|finisce|eindigt)${END}`,
].map((pattern) => new RegExp(pattern, 'iu'))

const FINISHED =
  /^(?:finish(?:ed|es)|final|ended|ends|over|completed?|done|beendet|endet|vorbei|finie?|termin(?:ee?|ar?|a[dt][oa])|finalizad[oa]|finit[oa]|finisce|afgelopen|eindigt)$/
const STATE_FIELD = /^(?:status|state|zustand|statut|etat|estado|stato)$/
const ONCE =
  /(?<!\p{L})(?:(?:only|just|exactly|nur|genau|seulement|s[oó]lo|soltanto|slechts|só|somente) )?(?:once|one time|a single time|einmal(?:ig)?|une (?:seule )?fois|una (?:sola )?(?:vez|volta)|eenma(?:al|lig)|(?:één|een) keer|uma (?:só |única )?vez)(?!\p{L})/giu
/** Words that make “once” mean a single time for good. */
const SINGLE = /only|just|exactly|single|nur|genau|malig|seule|s[oó]l|slechts|só|somente|única/i
/** A preposition that makes it mean “immediately” or “all together”, as in “at once”. */
const AT = /(?<!\p{L})(?:at|auf|en|de|in) $/iu

/** Whether a `once` token says “only once”. */
export const saysOnlyOnce = ({ text }: Token): boolean => SINGLE.test(text)

/** Whether the text of a state says that something is over for good, such as “FINISHED”. */
export const isFinalState = (text: string): boolean => FINISHED.test(fold(text))

/** Returns the text that a `state` token waits for. */
export const textOfState = ({ value }: Token): string => value.slice(value.indexOf('=') + 1)

/** Replaces the tokens of a passage with one token. A URL inside the passage stays, and the token ends before it. */
function joinPassage(tokens: readonly Token[], joined: Token): Token[] {
  const isInside = (token: Token) => token.from >= joined.from && token.from < joined.to && !is(token, 'url')
  const url = tokens.find((token) => is(token, 'url') && token.from > joined.from && token.from < joined.to)
  return [...tokens.filter((token) => !isInside(token)), { ...joined, to: url?.from ?? joined.to }].sort((a, b) => a.from - b.from)
}

/**
 * Marks the words that make a URL’s value wait for a state, as in “when status is FINISHED”, and those that ask for a single write. The
 * value of a `state` token is `FIELD=TEXT`, or only `=TEXT` if the words merely describe the state, as “when the match is over” does.
 */
export function markStates(tokens: readonly Token[], sentence: string): readonly Token[] {
  if (!tokens.some((token) => is(token, 'url')) || tokens.some((token) => is(token, 'coin', 'outage'))) return tokens
  const [state] = tokens.flatMap((token) => (is(token, 'when') ? (readState(token, tokens, sentence) ?? []) : []))
  const marked = state ? joinPassage(tokens, state) : tokens
  // Beside a threshold, “once” already means once for each crossing.
  if (!state && marked.some((token) => is(token, 'above', 'below', 'least', 'most', 'reach', 'move', 'outside'))) return marked
  for (const { 0: text, index: from } of sentence.matchAll(ONCE)) {
    const to = from + text.length
    const last = marked.find((token) => token.from < to && token.to >= to)
    const next = marked.find((token) => token.from >= to && !is(token, 'filler'))
    const isRate = is(next, 'unit', 'often', 'per', 'every', 'one', 'number', 'in', 'by') && !/^[,;.]/.test(sentence.slice(to))
    // A leading “once” is the conjunction, as in “once the auction closes”.
    const opensClause = is(last, 'when') && /^ (?:the|it|a|an|my|our|\$)(?!\p{L})/iu.test(sentence.slice(to))
    if (AT.test(sentence.slice(0, from))) continue
    if (last?.to === to && !is(last, 'state', 'url', 'path') && (!isRate || (state && !is(next, 'unit', 'often', 'per'))) && !opensClause)
      return joinPassage(marked, { kind: 'once', value: 'once', text, from, to })
  }
  return marked
}

function readState(when: Token, tokens: readonly Token[], sentence: string): Token | undefined {
  for (const clause of CLAUSES) {
    const found = clause.exec(sentence.slice(when.to))
    if (!found) continue
    const { article, field = '', sign, quoted, word = '' } = found.groups ?? {}
    const to = when.to + found[0].length
    const wordAt = when.to + found[0].lastIndexOf(word)
    const own = tokens.find((token) => token.from <= wordAt && token.to > wordAt)
    const next = tokens.find((token) => token.from >= to && !is(token, 'filler'))
    // “Over” is a comparison unless the clause ends with it.
    const endsClause = !next || is(next, 'write', 'call', 'tell', 'channel', 'watch') || /^[,;]/.test(sentence.slice(to))
    const isComparison = is(own, 'above') && !endsClause
    const namesField = field.startsWith('$') || STATE_FIELD.test(fold(field))
    const isLiteral = quoted !== undefined || /^(?:true|false)$/.test(word)
    const isCode = /^[\p{Lu}\d_-]+$/u.test(word) && (own?.correctedTo !== undefined || is(own, 'unknown', 'filler', 'other', 'beyond'))
    const isWord = is(own, 'unknown') && (sign !== undefined || STATE_FIELD.test(fold(field)))
    if (!isLiteral && (isComparison || !(isCode || isWord || isFinalState(word)))) continue
    const isExact = (namesField || !article) && (isLiteral || isCode || sign !== undefined)
    // A further word may belong to the text, as in “status is FULL TIME” or “status is FT or AET”.
    const continues = is(next, 'or') || (!isLiteral && is(next, 'unknown') && next?.from === to + 1)
    const text = sentence.slice(when.from, to)
    return { kind: 'state', value: `${isExact && !continues ? field : ''}=${quoted ?? word}`, text, from: when.from, to }
  }
  return undefined
}

const FALLBACK = /(?<!\p{L})(?:(?:fall(?:s|ing)?[ -]?back|fail[ -]?over|switch) (?:to|on))(?= https?:)/giu

/** Rereads “fall back to URL” as “or URL”, so that the URL is not taken for a destination. */
export const markFallbacks = (tokens: readonly Token[], sentence: string): readonly Token[] =>
  [...sentence.matchAll(FALLBACK)].reduce(
    (marked, { 0: text, index: from }) => joinPassage(marked, { kind: 'or', value: '', text, from, to: from + text.length }),
    tokens,
  )
