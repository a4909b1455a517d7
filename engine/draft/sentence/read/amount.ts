import { is, type Token } from '../tokens/token'
import type { Reading } from './reading'

/** A move without a unit that is smaller than this may also be meant in percent. */
export const LEAST_PLAIN_AMOUNT = 100

/** Reads a move by an amount, such as “falls by 200” or “gains more than $100”. `around` are the words beside the number. */
export function readAmount(reading: Reading, number: Token, around: readonly Token[]): void {
  const isSize = (token: Token) => is(token, 'by', 'least') || token.value === 'more'
  const words = around.filter((token) => !is(token, 'fiat', 'gauge', 'degrees', 'price'))
  const ways = new Set(words.filter((token) => is(token, 'move')).map(({ value }) => value))
  const isPrecipitation = ['rain', 'snow'].includes(reading.slots.get('measure') ?? '')
  if (isPrecipitation || ways.size === 0 || Number(number.value) <= 0) return
  if (!words.some(isSize) || !words.every((token) => isSize(token) || is(token, 'move', 'or'))) return
  if (reading.slots.has('threshold')) return
  ways.delete('moves')
  reading.fill('threshold', `${ways.size === 1 ? [...ways][0] : 'moves'} by ${number.value}`, [number, ...words])
  const hasUnit = [-1, 1].some((step) => reading.beside(number, step, 'fiat', 'gauge', 'degrees', 'coin'))
  if (!hasUnit && Number(number.value) < LEAST_PLAIN_AMOUNT) reading.guessed.add('threshold')
}
