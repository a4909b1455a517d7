import { type Lexicon, languageOf, NAMES } from '../words/lexicon'
import { CHAINS } from '../words/names'
import { markAggregates } from './aggregates'
import { joinReason, markAsides, markOpening } from './asides'
import { markCheck } from './checks'
import { markCounts } from './counts'
import { joinEquals } from './equals'
import { joinHalves } from './halves'
import { resolveNegations } from './negations'
import { joinNumbers, readDigits } from './numbers'
import { markOutage } from './outages'
import { isForecast, isHarmlessAgain, markHeartbeat } from './phrasing'
import { markProvider } from './providers'
import { disambiguateByRole } from './roles'
import { scan } from './scan'
import { markFallbacks, markStates } from './states'
import { is, type Token } from './token'
import { markTransfer } from './transfers'
import { fixTypo, splitCompound } from './unknown-words'

const LONGEST_PHRASE = 4
/** A negated auxiliary verb, with or without its apostrophe. */
const NEGATED = /^(?:is|are|was|were|ha[sd]|have|do|does|did|ca|wo|[cw]ould|should)n['’]?t(?!\p{L})/iu

/** Converts a sentence to tokens with meanings, and drops filler words. With `readsOneSource`, a word such as “total” may be an aggregate. */
export function tokenize(sentence: string, { readsOneSource = false } = {}): Token[] {
  const pieces = scan(sentence)
  const { lexicon, thousands } = languageOf(pieces.map(({ value }) => value))
  const tokens: Token[] = []
  for (const [at, piece] of pieces.entries()) {
    if (piece.from < (tokens.at(-1)?.to ?? 0)) continue
    if (is(piece, 'number')) tokens.push(readDigits(piece, thousands))
    else if (!is(piece, 'unknown')) tokens.push(piece)
    else {
      const known = lookUp(pieces.slice(at, at + LONGEST_PHRASE), lexicon, sentence)
      const [negated] = NEGATED.exec(sentence.slice(piece.from)) ?? []
      if (negated && !known?.text.includes(negated)) tokens.push({ ...piece, kind: 'not', text: negated, to: piece.from + negated.length })
      else tokens.push(...(known ? [known] : (splitCompound(piece, lexicon) ?? [fixTypo(piece, lexicon)])))
    }
  }
  const classified = [
    (all: readonly Token[]) => markAggregates(all, readsOneSource),
    resolveNegations,
    markProvider,
    markOutage,
    markTransfer,
    markCheck,
  ]
    .reduce<readonly Token[]>(
      (marked, mark) => mark(marked),
      [markStates, markFallbacks, joinEquals, markOpening, joinReason]
        .reduce<readonly Token[]>((marked, mark) => mark(marked, sentence), tokens)
        .map(disambiguateByNeighbours),
    )
    .map(markCounts)
    .map(disambiguateByRole)
    .filter((token) => !is(token, 'filler'))
    .filter((token, at, all) => !isHarmlessAgain(token, at, all))
  return markAsides(joinHalves(joinNumbers(classified, sentence), sentence).map(markHeartbeat), sentence)
}

/** The longest known phrase that the pieces begin with. */
function lookUp(pieces: readonly Token[], lexicon: Lexicon, sentence: string): Token | undefined {
  const [first, last] = [pieces[0], pieces.at(-1)]
  if (!first || !last) return undefined
  const phrase = pieces.map(({ value }) => value).join(' ')
  const text = sentence.slice(first.from, last.to)
  const meaning = (/^[A-Z]+$/.test(text) ? NAMES.get(phrase) : undefined) ?? lexicon.get(phrase)
  return meaning ? { ...meaning, text, from: first.from, to: last.to } : lookUp(pieces.slice(0, -1), lexicon, sentence)
}

const isRepeatedWord = (all: readonly Token[], at: number) =>
  is(all[at], 'number') &&
  /^de e[mn]$/i.test(`${all[at - 1]?.text} ${all[at + 1]?.text}`) &&
  all[at]?.value === all[at + 2]?.value &&
  is(all[at + 3], 'unit')

/** Disambiguates words whose meaning depends on their neighbours. */
function disambiguateByNeighbours(token: Token, at: number, all: readonly Token[]): Token {
  const [before, after] = [all[at - 1], all[at + 1]]
  const word = token.text.toLowerCase()
  if (word === 'm' && is(before, 'number')) {
    const isAmount =
      is(all[at - 2], 'above', 'below', 'least', 'reach', 'to') ||
      (is(after, 'coin') && /^M$/.test(token.text)) ||
      /\p{Sc}/u.test(all[at - 2]?.text ?? '') ||
      is(after, 'fiat')
    const isSpan = is(all[at - 2], 'every') || is(all[at - 3], 'percent', 'average')
    return isAmount && !isSpan ? { ...token, kind: 'scale', value: '1000000' } : { ...token, kind: 'unit', value: '60000' }
  }
  if (word === 's' && is(before, 'number')) return { ...token, kind: 'unit', value: '1000' }
  if (['s', 'd', 'w', 'am'].includes(word) && !is(before, 'number', 'clock')) return { ...token, kind: 'filler' }
  if (word === 'second' && is(before, 'every') && is(after, 'day')) return { ...token, kind: 'beyond' }
  if (is(token, 'dash') && is(before, 'above', 'below') && is(after, 'number')) return { ...token, kind: 'minus' }
  if (['other', 'second'].includes(word) && is(before, 'every') && is(after, 'unit')) return { ...token, kind: 'number', value: '2' }
  // “De 15 em 15 minutos” says its number twice.
  if (isRepeatedWord(all, at)) return { ...token, kind: 'filler' }
  if (isRepeatedWord(all, at - 1)) return { ...token, kind: 'every' }
  if (isForecast(token, at, all)) return { ...token, kind: 'beyond' }
  // “On-call” is a team, not a contract call.
  if (word === 'call' && is(before, 'on')) return { ...token, kind: 'filler' }
  if (word === 'once' && (is(after, 'often') || (is(before, 'at') && all.some((other) => is(other, 'url')))))
    return { ...token, kind: 'filler' }
  if (word === '$' && is(after, 'coin', 'unknown') && after?.from === token.to) return { ...token, kind: 'filler' }
  if (word === 'outside' && all.some((other) => is(other, 'measure')) && !is(after, 'number')) return { ...token, kind: 'filler' }
  // In “über Telegram” or “over Slack”, the preposition means “via” and is not a comparison.
  if (is(token, 'above', 'through') && is(after, 'channel', 'unsent')) return { ...token, kind: 'filler' }
  if (is(token, 'unknown') && /^[a-z]{2,8}$/.test(word)) {
    const inPair = (is(after, 'slash') && is(all[at + 2], 'coin', 'fiat')) || (is(before, 'slash') && is(all[at - 2], 'coin', 'fiat'))
    if (inPair || (before?.text === '$' && before.to === token.from)) return { ...token, kind: 'coin', value: word.toUpperCase() }
  }
  const chain = CHAINS.find(({ name }) => name.toLowerCase() === word)
  if (
    chain &&
    is(before, 'on', 'to') &&
    all.some((other) => other !== token && is(other, 'coin', 'slash', 'balance', 'measure', 'signature', 'path', 'transfer'))
  )
    return { ...token, kind: 'chain', value: chain.id }
  return token
}
