import type { Consumer } from './consumer'
import { CONSUMERS } from './table'

/** `MOVE_DELAY_S` of the contracts. */
const MOVE_DELAY_MS = 48 * 3_600_000

/** Formats an age as hours and minutes, rounded up, or as seconds if it is short. */
export function formatAgeLimit(ms: number): string {
  if (ms < 120_000) return `${Math.ceil(ms / 1000)}\u00a0s`
  const minutes = Math.ceil(ms / 60_000)
  return [minutes >= 60 && `${Math.floor(minutes / 60)}\u00a0h`, minutes % 60 > 0 && `${minutes % 60}\u00a0min`].filter(Boolean).join(' ')
}

const MAX_NAMED = 3

/** Lists the first few names, and counts the rest. */
export const listSome = (names: readonly string[]): string =>
  names.slice(0, MAX_NAMED).join(', ') + (names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '')

/** Returns the age from which a consumer rejects a value, and what it does then. Undefined if it accepts any age. */
export function ageLimitOf({ kind, maxAgeMs }: Consumer): { ms: number; text: string; result: string } | undefined {
  const { ageLimit } = CONSUMERS[kind]
  const ms = maxAgeMs ?? ageLimit?.defaultMs
  if (!ageLimit || ms === undefined) return undefined
  return { ms, text: formatAgeLimit(ms), result: ageLimit.result }
}

/** Says what a consumer does while its feed is not written. */
export function describeOldValue(consumer: Consumer): string {
  const { name } = CONSUMERS[consumer.kind]
  const limit = ageLimitOf(consumer)
  return limit
    ? `${name} uses the last value until that is ${limit.text} old. Then it ${limit.result}.`
    : `${name} goes on using the last value, however old it is.`
}

/** Says what a hold, a pause or a freeze does to a consumer, and what to do about it. Without a known consumer, it assumes a lender. */
export const describeStop = (consumer: Consumer | undefined): string =>
  consumer
    ? `${describeOldValue(consumer)} ${CONSUMERS[consumer.kind].whenStopped}`
    : 'Lending markets such as Aave and Compound go on using the last value, however old it is. If one reads a feed, pause the market too.'

/** Says what moving a feed to another writer does to a consumer. */
export function describeMove(consumer: Consumer | undefined): string {
  const gap = 'A planned move leaves no gap, but a move after a freeze or the loss of the committee leaves one of at least 48\u00a0h.'
  if (!consumer) return gap
  const { name } = CONSUMERS[consumer.kind]
  const limit = ageLimitOf(consumer)
  if (!limit) return `${gap} ${name} uses the old value all that time.`
  return `${gap} ${limit.ms <= MOVE_DELAY_MS ? 'That is too long:' : 'If the value reaches its age limit,'} ${consumer.kind === 'own' ? 'your contract' : name} ${limit.result}.`
}

/** Lists what an owner must know before a consumer depends on a feed. */
export function listConsumerNotes(consumer: Consumer): string[] {
  const { rounds, caveat } = CONSUMERS[consumer.kind]
  return [
    `A hold, a pause or a freeze stops the writes. ${describeStop(consumer)}`,
    describeMove(consumer),
    `Connect it only after the feed’s first ${rounds === 1 ? 'write' : `${rounds} writes`}.${caveat ? ` ${caveat}` : ''}`,
  ]
}
