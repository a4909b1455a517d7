import { amountOf, canonicalDecimal, decimalLiteral, type Exact, Fault, readDecimal, serializeValue, type Value } from '../kit'
import { type ListConfig, leavesNullsOut } from './config'

/** A list item, with its numeric value if it has one. */
export interface Item {
  value: Value
  number: Exact | undefined
  /** What the item is compared by, if not by its value. */
  identity?: Value
  /** The formula’s string literal that is another spelling of this item, such as the same address in another letter case. */
  inFormula?: string | undefined
}

export const MAX_ITEMS = 10_000

/**
 * Reads a list’s items. JSON items are converted to the configured type, with numbers kept exact.
 * @throws {Fault} `bad_input`, `not_a_number`, `list_too_long`.
 */
export function readItems(list: Value | undefined, items: ListConfig['items'], port = 'value'): Item[] {
  return arrayAt(list, port).map((value, at) => readItem(value, items, at))
}

/** Reads the items and their weights, if any. If an item or its weight is dropped for being null, so is the other. */
export function readList(
  config: ListConfig,
  list: Value | undefined,
  weights: Value | undefined,
): { items: Item[]; weights: Item[]; left: number } {
  const values = arrayAt(list, 'value')
  const weightValues = weights === undefined ? undefined : arrayAt(weights, 'weights')
  const pairedWeights = weightValues?.length === values.length ? weightValues : undefined
  const isKept = (_: unknown, at: number) => !leavesNullsOut(config) || (values[at] !== null && pairedWeights?.[at] !== null)
  const present = values.filter(isKept)
  return {
    items: readItems(present, config.items),
    weights: weightValues ? readItems(pairedWeights?.filter(isKept) ?? weightValues, 'decimal', 'weights') : [],
    left: values.length - present.length,
  }
}

function arrayAt(list: Value | undefined, port: string): Value[] {
  if (!Array.isArray(list))
    throw new Fault('bad_input', `What arrived at “${port}” is not a list.`, { remedy: 'Select an array with JSON select.' })
  if (list.length > MAX_ITEMS)
    throw new Fault('list_too_long', `The list has ${list.length} items; ${MAX_ITEMS} are the most.`, { remedy: 'Select fewer items.' })
  return list
}

function readItem(value: Value, items: ListConfig['items'], at: number): Item {
  const wrongTypeFault = (): Fault =>
    value === null
      ? new Fault('bad_input', `Item ${at} is null: the source has no value there.`, {
          remedy: 'Set “Nulls” to skip in the List brick, or select only items that have a value.',
        })
      : new Fault('bad_input', `Item ${at} is not of type ${items}: ${serializeValue(value).slice(0, 60)}.`, {
          remedy: 'Change “Item type”, or filter the list first.',
        })
  switch (items) {
    case 'any':
      return { value, number: undefined }
    case 'text':
      if (typeof value !== 'string') throw wrongTypeFault()
      return { value, number: undefined }
    case 'bool':
      if (typeof value !== 'boolean') throw wrongTypeFault()
      return { value, number: undefined }
    case 'time':
      if (typeof value !== 'number' || !Number.isSafeInteger(value)) throw wrongTypeFault()
      return { value, number: { coefficient: BigInt(value), scale: 0 } }
    default: {
      const amount = amountOf(value)
      if (amount !== undefined) return { value, number: readDecimal(amount) }
      const literal = decimalLiteral(value)
      if (literal === undefined) throw wrongTypeFault()
      const decimal = canonicalDecimal(literal)
      return { value: decimal, number: readDecimal(decimal) }
    }
  }
}

/** Returns the numbers of a list of numeric items. */
export const numbersOf = (items: readonly Item[]): Exact[] => items.flatMap(({ number }) => (number ? [number] : []))
