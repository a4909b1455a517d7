import { compareDecimals, Fault, readDecimal, writeDecimal } from '../kit'
import { findFillValues } from '../kit/numbers/fill-values'
import type { ListConfig } from './config'
import { type Item, numbersOf } from './read-items'

/** Refuses a list with fewer or more items than the settings require. @throws {Fault} `too_few_items`, `list_too_long`. */
export function checkCount({ minItems, maxItems }: ListConfig, count: number): void {
  const has = `The list has ${count} item${count === 1 ? '' : 's'}`
  if (minItems !== undefined && count < minItems)
    throw new Fault('too_few_items', `${has}, and must have at least ${minItems}.`, {
      remedy: 'Check the source, or lower “Minimum items”.',
    })
  if (maxItems !== undefined && count > maxItems)
    throw new Fault('list_too_long', `${has}, and must have at most ${maxItems}.`, {
      remedy: 'Check the source, or raise “Maximum items”.',
    })
}

/** Refuses the first item outside the allowed range. @throws {Fault} `item_out_of_range`. */
export function checkRange({ minValue, maxValue }: ListConfig, items: readonly Item[]): void {
  const limits = [
    { limit: minValue, sign: -1, violation: 'below the minimum' },
    { limit: maxValue, sign: 1, violation: 'above the maximum' },
  ]
  for (const { limit, sign, violation } of limits) {
    if (limit === undefined) continue
    const bound = readDecimal(limit)
    const at = items.findIndex(({ number }) => number && compareDecimals(number, bound) === sign)
    const number = items[at]?.number
    if (number)
      throw new Fault('item_out_of_range', `Item ${at} is ${writeDecimal(number)}, which is ${violation} of ${limit}.`, {
        remedy: 'Check the source. If the value is real, widen the range of the List brick.',
      })
  }
}

/** Returns the items that are fill values, except those that the brick's formula deals with. */
export function fillItems({ operation, items: type, fillValues, formula }: ListConfig, items: readonly Item[]): Set<Item> {
  if (fillValues === 'keep' || type !== 'decimal') return new Set()
  const fills = findFillValues(numbersOf(items).map(writeDecimal))
  if (fillValues === 'refuse' && (operation === 'map' || operation === 'filter'))
    for (const fill of fills) if (formula.includes(fill) || (operation === 'map' && formula.includes('?'))) fills.delete(fill)
  return new Set(items.filter(({ number }) => number && fills.has(writeDecimal(number))))
}

/** The fault for a fill value that would reach the result. */
export const fillValueFault = (items: readonly Item[], fill: Item): Fault =>
  new Fault(
    'fill_value',
    `Item ${items.indexOf(fill)} is ${fill.number && writeDecimal(fill.number)}, a common fill value for missing data, and lies far from the other items.`,
    {
      remedy: 'Check the source, or set “Fill values” to skip such items or to treat them as numbers.',
      fixes: [
        { title: 'Skip fill values', settings: { fillValues: 'leave-out' } },
        { title: 'Treat them as numbers', settings: { fillValues: 'keep' } },
      ],
    },
  )

/** The fault for an empty list, with the setting that allows one where 0 or an empty result is the natural answer. */
export function emptyListFault({ operation }: ListConfig): Fault {
  if (operation === 'filter')
    return new Fault('too_few_items', 'The list is empty before the filter, so later bricks would take “no data” for “no match”.', {
      remedy: 'Check the source. If an empty list is normal, set “Minimum items” to 0.',
      fixes: [{ title: 'Allow an empty list', settings: { minItems: 0 } }],
    })
  return new Fault(
    'too_few_items',
    `The list is empty, so it has no ${operation === 'first' || operation === 'last' ? `${operation} item` : operation}.`,
    {
      remedy: 'Check the source. If an empty list is normal, for example after a filter, set “Value if empty”.',
      fixes: operation === 'sum' ? [{ title: 'Use 0 for an empty list', settings: { emptyValue: '0' } }] : [],
    },
  )
}
