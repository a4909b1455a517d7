import { Fault, type PortValues, type Value } from '../kit'
import { replaceSs58 } from '../kit/chains/accounts'
import { withoutSs58 } from '../kit/chains/ss58-setting'
import { describeRoundedToZero, MAX_DECIMALS } from '../kit/numbers/amounts'
import { comparisonKey, comparisonValue } from '../kit/types/same-value'
import { givesList, isWeighted, type ListConfig, type Operation } from './config'
import { checkCount, checkRange, emptyListFault, fillItems, fillValueFault } from './guards'
import { operate } from './operate'
import { type Item, readList } from './read-items'
import { readEmptyValue } from './typed-settings'

type Explain = (reason: string) => void
type ReadList = ReturnType<typeof readList>

/** Reads the list at the brick's inputs, with its weights if the operation has any. */
const readInputs = (config: ListConfig, inputs: PortValues): ReadList =>
  readList(config, inputs.value, isWeighted(config.operation) ? (inputs.weights ?? null) : undefined)

/** Applies the operation and explains the result. */
function compute(config: ListConfig, { items, weights, left }: ReadList, explain: Explain): Value {
  const value = operate(config, items, weights)
  explain(
    `${config.operation} of ${items.length} item${items.length === 1 ? '' : 's'}${left === 0 ? '' : `; ${left} null${left === 1 ? '' : 's'} skipped`}`,
  )
  // Computing again with all digits shows whether a 0 is only the result of rounding.
  const roundedToZeroNote =
    value === '0' ? describeRoundedToZero(String(operate({ ...config, digits: MAX_DECIMALS }, items, weights)), value) : undefined
  if (roundedToZeroNote !== undefined) explain(roundedToZeroNote)
  return value
}

/** These operations compute nothing from an item's value, so they pass fill values on to the next brick. */
const IGNORES_FILLS: ReadonlySet<Operation> = new Set(['count', 'sort', 'slice', 'unique'])
/** These operations choose items, so a fill value matters only if it is chosen. */
const SELECTING_OPERATIONS: ReadonlySet<Operation> = new Set(['filter', 'first', 'last', 'min', 'max', 'mode'])

/** Applies the operation, and refuses empty lists, fill values and items outside the required count and range. */
export function runList(config: ListConfig, inputs: PortValues, explain: Explain): Value {
  const { operation, emptyValue, minItems } = config
  const { value: given, weights: givenWeights } = inputs
  // Lengths are compared before nulls are left out, which could make them equal by accident.
  if (isWeighted(operation) && Array.isArray(given) && Array.isArray(givenWeights) && given.length !== givenWeights.length)
    throw new Fault('bad_weights', `${given.length} items came with ${givenWeights.length} weights.`, {
      remedy: 'Select the items and the weights from the same objects in the response.',
    })
  const read = readInputs(config, inputs)
  const fills = fillItems(config, read.items)
  const list = config.fillValues === 'leave-out' ? dropFillValues(fills, read, explain) : read
  checkCount(config, list.items.length)
  if (list.items.length === 0 && !givesList(operation) && emptyValue) {
    explain('the list is empty, so “Value if empty” is used')
    return readEmptyValue(config)
  }
  const needsItems = operation === 'filter' ? read.left === 0 && fills.size === 0 : !givesList(operation) && operation !== 'count'
  if (list.items.length === 0 && needsItems && !(minItems === 0 && (operation === 'filter' || operation === 'sum')))
    throw emptyListFault(config)
  checkRange(config, list.items)
  const value = compute(config, { ...list, items: withIdentities(config, list.items) }, explain)
  if (config.fillValues === 'refuse' && !IGNORES_FILLS.has(operation)) {
    const chosen = new Set(Array.isArray(value) ? value : [value])
    const fill = [...fills].find((item) => !SELECTING_OPERATIONS.has(operation) || chosen.has(item.value))
    if (fill) throw fillValueFault(list.items, fill)
  }
  return value
}

function dropFillValues(fills: ReadonlySet<Item>, { items, weights, left }: ReadList, explain: Explain): ReadList {
  if (fills.size > 0) explain(`${fills.size} fill value${fills.size === 1 ? '' : 's'} skipped`)
  const isKept = items.map((item) => !fills.has(item))
  return { items: items.filter((_, at) => isKept[at]), weights: weights.filter((_, at) => isKept[at]), left }
}

/** Makes different spellings of one address or symbol compare equal, both between items and with the text literals of the formula. */
function withIdentities({ formula, ss58 }: ListConfig, items: readonly Item[]): Item[] {
  const literals = [...formula.matchAll(/"([^"\\]*)"|'([^'\\]*)'/g)].map(([, double, single]) => double ?? single ?? '')
  const spellings = new Map(literals.map((literal) => [comparisonKey(ss58 ? replaceSs58(literal) : literal), literal]))
  return items.map((item) => {
    if (item.number) return item
    const identity = comparisonValue(ss58 ? withoutSs58(item.value) : item.value)
    const inFormula = typeof identity === 'string' ? spellings.get(identity) : undefined
    return { ...item, identity, inFormula }
  })
}
