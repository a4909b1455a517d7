import { is } from '../tokens/token'
import type { Reading } from './reading'

/**
 * Decides whether a sentence asks for a write to a chain; no other rule does. If in doubt it fills nothing, and the user is asked. It runs
 * after all other rules.
 */
export function readDestination(reading: Reading): void {
  const { slots } = reading
  const findWriteWord = (value: string) => reading.all('write').find((token) => token.value === value)
  const calls = reading.has('signature', 'contract') ? reading.all('call')[0] : undefined
  const verb = calls ?? findWriteWord('verb') ?? findWriteWord('weak')
  // The chain of a balance or a transfer is where it is read.
  const namesTarget = reading.has('chain') && !reading.has('transfer', 'balance')
  const onChain =
    findWriteWord('chain') !== undefined || calls !== undefined || reading.has('contract') || (verb !== undefined && namesTarget)
  const notifyTokens = reading.tokens.filter(
    (token) =>
      is(token, 'channel', 'unsent', 'mailbox') ||
      reading.slotOf.get(token) === 'hook' ||
      (is(token, 'tell') && !(token.value === 'send' && onChain && !token.correctedTo)),
  )
  const write = reading.has('signature', 'contract') ? 'contract' : 'feed'
  const fill = (value: string) => reading.fill('destination', value, [])
  reading.claim('destination', reading.free('write', 'tell', 'watch'))

  // In “never write when status is HALTED”, the negation belongs to the state. It stays unused, and so is asked about.
  const refusals = reading.has('state') ? [] : reading.free('not').filter((not) => reading.beside(not, 1, 'write'))
  if (refusals.length > 0) {
    reading.claim('destination', refusals)
    if (notifyTokens.length > 0) fill('notify')
    return
  }
  const [first] = notifyTokens
  if (first) {
    const joins = (from: number, to: number) => reading.all('and').some((and) => and.from > from && and.from < to)
    const isExplicit = onChain || findWriteWord('feed') !== undefined
    const writesFirst =
      verb && joins(verb.from, first.from) && (isExplicit || (verb.value === 'verb' && is(first, 'tell') && !reading.has('unknown')))
    const writesToo = verb && isExplicit && reading.beside(verb, -1, 'and') && notifyTokens.every(({ from }) => from < verb.from)
    if ((writesFirst || writesToo) && !reading.has('not')) fill(`${write} and notify`)
    else if (!isExplicit && !(findWriteWord('verb') && notifyTokens.some((token) => is(token, 'tell')))) fill('notify')
    return
  }
  if (reading.has('not', 'beyond')) return
  // An ignored word does not cancel a write that was asked for, but no write is assumed beside one.
  const isExplained = reading.free('unknown', 'number', 'city', 'chat').every(({ isAside }) => isAside && findWriteWord('verb'))
  const isWatched = reading.has('watch', 'transfer') || slots.get('what') === 'balance'
  const isConditional = reading.has('when') || slots.has('threshold')
  const isFeedLike = slots.has('heartbeat') || reading.has('deviation')
  // A move in one direction indicates an alert, as a threshold does: “the ETH feed is down 5 %”.
  const threshold = slots.get('threshold') ?? ''
  const hasAlertThreshold = (verb || isFeedLike ? /^(?!moves|rises|falls)./ : /^(?!moves)./).test(threshold)
  const isKeeper = reading.all('contract').some(({ text }) => /keep|automation/i.test(text))
  if (isKeeper || (onChain && (verb || reading.has('tell')))) fill(write)
  else if (!isExplained) return
  else if (findWriteWord('verb') || ((onChain || findWriteWord('feed')) && (verb || !(isWatched || hasAlertThreshold)))) fill(write)
  else if (!isWatched && !hasAlertThreshold && write === 'feed') {
    const hasCadence = slots.has('every') || slots.has('time') || slots.has('days') || slots.has('cron')
    if (!(isFeedLike || (hasCadence && !isConditional) || (verb && slots.has('threshold')))) return
    fill('feed')
    reading.guessed.add('destination')
  }
}
