import {
  absolute,
  compareDecimals,
  type DecimalString,
  type Exact,
  multiply,
  type Rounding,
  readDecimal,
  rescale,
  subtract,
} from './decimal'
import { Fault } from './fault'
import { formatType, type WireType } from './types'
import { isPrice, type Value } from './values'

/** A decimal or price with another amount; a price keeps its pair, time and sources. */
export const withAmount = (value: Value, amount: string): Value => (isPrice(value) ? { ...value, amount } : amount)

/** The type of what is worked out from a decimal or price: it keeps the unit or the pair, but not the number of digits. */
export const workedOutType = (type: WireType | undefined): string =>
  type === undefined
    ? 'decimal'
    : formatType(type.kind === 'decimal' && type.unit !== undefined ? { kind: 'decimal', unit: type.unit } : type)

/** Says that rounding left nothing of a number, which no later brick can tell from a true 0; undefined where it did not. */
export const sayRoundedAway = (exact: DecimalString, rounded: DecimalString): string | undefined =>
  rounded === '0' && exact !== '0' ? `${exact} is rounded to 0` : undefined

/** The most digits after the point that a target can be set to. */
export const MAX_DECIMALS = 36

/** A hundredth: the most of a number that may be lost when it is written as an integer. */
const MAX_LOST: Exact = { coefficient: 1n, scale: 2 }

function survives(exact: Exact, decimals: number, rounding: Rounding): boolean {
  const lost = absolute(subtract(rescale(exact, decimals, rounding), exact))
  return compareDecimals(lost, multiply(absolute(exact), MAX_LOST)) <= 0
}

/**
 * Why an integer with `decimals` digits after the point does not stand for an amount: it would be 0, or off by more than 1 %. `where` names
 * what is written. Undefined when it does; a true 0 does.
 */
export function refuseLoss(amount: DecimalString, decimals: number, where: string, rounding: Rounding = 'half-even'): Fault | undefined {
  const exact = readDecimal(amount)
  if (survives(exact, decimals, rounding)) return undefined
  let needed = decimals + 1
  while (!survives(exact, needed, rounding)) needed++
  const written = rescale(exact, decimals, rounding).coefficient === 0n ? 'make it 0' : 'change it by more than 1 %'
  return new Fault('value_lost', `${amount} is not written to ${where}: ${decimals} decimals would ${written}.`, {
    remedy:
      needed > MAX_DECIMALS
        ? 'Convert it to a smaller unit first.'
        : `Write it with ${needed} decimal${needed === 1 ? '' : 's'} or more${needed > 8 && needed < 18 ? '; 18 leave room for smaller ones' : ''}.`,
  })
}
