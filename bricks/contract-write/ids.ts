import type { Field } from '../kit/codec/shape'

const ID_WORDS = new Set(['id', 'ids', 'count', 'index', 'nonce', 'outcome', 'round', 'epoch'])

const lastWordOf = (name: string): string =>
  name
    .match(/[A-Z]?[a-z]+|[A-Z]+/g)
    ?.at(-1)
    ?.toLowerCase() ?? ''

/** Whether an integer’s name says that it is an id, a count or a code. An index may be a measurement, such as the UV index. */
export function isNeverScaled(path: string): boolean {
  const word = lastWordOf(path)
  return word === 'code' || (word !== 'index' && ID_WORDS.has(word))
}

/**
 * Whether an integer has decimals although it is not an amount, judging by its name, such as `gameId`, or by a type too small to hold 1
 * with those decimals.
 */
export function isScaledId(path: string, { bits, signed }: { bits: number; signed: boolean }, decimals: number): boolean {
  if (decimals === 0) return false
  return ID_WORDS.has(lastWordOf(path)) || 10n ** BigInt(decimals) >= 1n << BigInt(signed ? bits - 1 : bits)
}

/** Functions of ERC-20 and its usual extensions that take an amount. ERC-721 has some of the same names, with the id of a token instead. */
const TOKEN_CALL = /^\s*(?:function\s+)?(?:transfer|transferFrom|approve|mint|burn|burnFrom)\s*\(/

/** Whether an integer is a token amount, judging by the names of the function and the parameter. */
export const isTokenAmount = (signature: string, path: string): boolean =>
  TOKEN_CALL.test(signature) && /^_?(?:value|amount|wad|tokens)_?$/i.test(path)

const AMOUNT_WORDS = new Set(['amount', 'amounts', 'wad', 'tokens', 'shares', 'assets', 'payout', 'payment', 'reward', 'refund', 'wei'])

/** Functions that move funds, in which a parameter named “value” is the amount. */
const PAYING_CALL = /^\s*(?:function\s+)?(?:pay|transfer|send|approve|mint|burn|withdraw|deposit|claim|refund|release)/

/** Whether a parameter, or a field of it, is an id or an amount to pay, judging by its name and that of the function. */
export function isIdOrAmount(signature: string, { name, shape }: Field): boolean {
  const word = lastWordOf(name)
  if (ID_WORDS.has(word) || AMOUNT_WORDS.has(word) || (PAYING_CALL.test(signature) && (word === 'value' || word === 'arg'))) return true
  return shape.kind === 'record' && shape.fields.some((field) => isIdOrAmount(signature, field))
}
