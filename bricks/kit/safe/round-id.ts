import { Fault } from '../fault'
import { truncate } from '../truncate'
import { foldId } from './spelling'

const MAX_ROUND_LENGTH = 60
const SEPARATOR = '@'

/**
 * Returns the name of a round as ids hold it, which all of its spellings share. The chain stores paid ids by their hash, so this rule can
 * never change.
 * @throws {Fault} `round_invalid`.
 *
 * @example
 * canonicalRound(' January  2027') // => 'january 2027'
 */
export function canonicalRound(name: string): string {
  const round = foldId(name, false)
  const refuse = (why: string) =>
    new Fault('round_invalid', `The round’s name ${why}.`, { remedy: 'Use a short name, such as “January 2027”.' })
  if (round === '') throw refuse('is empty')
  if (round.length > MAX_ROUND_LENGTH) throw refuse(`is longer than ${MAX_ROUND_LENGTH} characters`)
  if (round.includes(SEPARATOR)) throw refuse(`“${round}” contains “${SEPARATOR}”`)
  // A stored name is entered again to continue its round, so it must fold to itself.
  const isPlainText = round.isWellFormed() && ![...round].some(isControl) && foldId(round, false) === round
  if (!isPlainText) throw refuse(`${JSON.stringify(truncate(name, MAX_ROUND_LENGTH))} is not plain text`)
  return round
}

const isControl = (character: string): boolean => character < ' ' || (character >= '\u007f' && character <= '\u009f')

/**
 * Returns the id of a row in a round, which can never change either. A round’s name has no `@`, so no two pairs give the same text.
 *
 * @example
 * idInRound('0xAB', 'january 2027') // => '0xab @ january 2027'
 */
export const idInRound = (id: string, round: string): string => `${foldId(id, false)} ${SEPARATOR} ${round}`

/** Returns the round of an id that `idInRound` has made, or undefined if the id has none. */
export function roundOfId(id: string): string | undefined {
  const [, round] = new RegExp(` ${SEPARATOR} ([^${SEPARATOR}]+)$`).exec(id) ?? []
  return round
}
