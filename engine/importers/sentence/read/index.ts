import { is, type Token } from '../tokens/token'
import { tokenize } from '../tokens/tokenize'
import { readReceivers, readTarget } from './action'
import { readCalendar } from './calendar'
import { readCondition } from './condition'
import { readDestination } from './destination'
import { readDurations } from './durations'
import { Reading } from './reading'
import { readSubject, subjectsIn } from './subject'

/**
 * Runs the rules, most reliable first. Each sees only the tokens that earlier ones left unused. `chosen` selects one of several subjects.
 */
export function readSlots(tokens: readonly Token[], chosen?: string): Reading {
  const reading = new Reading(tokens)
  const subjects = subjectsIn(reading)
  const at = Math.max(
    0,
    subjects.findIndex(({ value }) => value === chosen),
  )
  const [start, end] = [at === 0 ? 0 : (subjects[at]?.from ?? 0), subjects[at + 1]?.from ?? Number.POSITIVE_INFINITY]
  readCalendar(reading)
  readDurations(reading)
  readReceivers(reading)
  readSubject(reading, subjects[at])
  readTarget(reading)
  readCondition(
    reading,
    tokens.filter(({ from }) => from >= start && from < end),
  )
  readDestination(reading)
  return reading
}

/**
 * Tokenizes a whole sentence. Only the rules can tell a source of values from a message’s destination or a watched site, so a sentence with
 * one such source is tokenized a second time.
 */
export function tokenizeSentence(sentence: string): Token[] {
  const tokens = tokenize(sentence)
  if (!tokens.some((token) => is(token, 'url'))) return tokens
  const { slots, sources } = readSlots(tokens)
  const readsOneSource = slots.get('what') === 'json' && slots.has('source') && sources.length === 0
  return readsOneSource ? tokenize(sentence, { readsOneSource }) : tokens
}
