import { compareDecimals, Fault, isPrice, readDecimal, serializeValue, type Value, writeDecimal } from '../kit'
import { filtersNulls, type ListConfig } from './config'
import { type Item, numbersOf } from './read-items'
import { mean, median, standardDeviation, sum, trimmedMean, weightedMean, weightedMedian } from './statistics'
import { compileItemFormula } from './typed-settings'

/** Applies the configured operation to a list’s items. @throws {Fault} `too_few_items`, `bad_weights`, and those of the formula. */
export function operate(config: ListConfig, items: readonly Item[], weights: readonly Item[]): Value {
  switch (config.operation) {
    case 'map':
      return items.map(createItemEvaluator(config, items.length))
    case 'filter': {
      if (filtersNulls(config)) return valuesOf(items)
      const predicate = createItemEvaluator(config, items.length)
      return valuesOf(items.filter((item, at) => predicate(item, at) === true))
    }
    case 'sort':
      return valuesOf(sorted(config, items))
    case 'slice':
      return valuesOf(slice(config, items))
    case 'unique':
      return valuesOf(deduplicate(items))
    case 'first':
      return requireItemValue(items[0])
    case 'last':
      return requireItemValue(items.at(-1))
    case 'min':
      return requireItemValue(extreme(items, -1))
    case 'max':
      return requireItemValue(extreme(items, 1))
    case 'mode':
      return requireItemValue(mostFrequent(items))
    case 'count':
      return String(items.length)
    default:
      return writeDecimal(statistic(config, items, weights))
  }
}

function statistic(config: ListConfig, items: readonly Item[], weights: readonly Item[]) {
  const { operation, digits, convention, trim, spread } = config
  const numbers = numbersOf(requireSamePair(items))
  switch (operation) {
    case 'sum':
      return sum(numbers)
    case 'trimmed-mean':
      return trimmedMean(numbers, trim, digits)
    case 'median':
      return median(numbers, convention)
    case 'weighted-mean':
      return weightedMean(numbers, numbersOf(weights), digits)
    case 'weighted-median':
      return weightedMedian(numbers, numbersOf(weights), convention)
    case 'deviation':
      return standardDeviation(numbers, spread, digits)
    default:
      return mean(numbers, digits)
  }
}

const valuesOf = (items: readonly Item[]): Value[] => items.map(({ value }) => value)

function requireItemValue(item: Item | undefined): Value {
  if (item) return item.value
  throw new Fault('too_few_items', 'The list is empty; one item is needed.', {
    remedy: 'Check the source’s response, or add a Fallback after this brick.',
  })
}

/** Returns a function that evaluates the formula for an item and its index. */
function createItemEvaluator(config: ListConfig, count: number): (item: Item, at: number) => Value {
  const compiled = compileItemFormula(config)
  compiled.refuseItems(count)
  return ({ value, inFormula }, at) => compiled.evaluate({ item: inFormula ?? value, index: String(at) })
}

/** Items with equal numbers are equal, even prices with different times or sources. */
const keyOf = ({ value, number, identity = value }: Item): string => (number ? writeDecimal(number) : serializeValue(identity))

function deduplicate(items: readonly Item[]): Item[] {
  const seen = new Set<string>()
  return items.filter((item) => {
    const key = keyOf(item)
    if (seen.has(key)) return false
    seen.add(key)
    return true
  })
}

/** Returns the items unchanged. @throws {Fault} `bad_input` if they are prices of different pairs. */
function requireSamePair(items: readonly Item[]): readonly Item[] {
  const pairs = new Set(items.flatMap(({ value }) => (isPrice(value) ? [`${value.base}/${value.quote}`] : [])))
  if (pairs.size <= 1) return items
  throw new Fault('bad_input', `The prices are of different pairs: ${[...pairs].slice(0, 4).join(', ')}.`, {
    remedy: 'Convert them to one pair first, or filter the list.',
  })
}

/** Returns the smallest (−1) or largest (1) item. Ties go to the first. */
function extreme(items: readonly Item[], sign: -1 | 1): Item | undefined {
  let best: Item | undefined
  for (const item of requireSamePair(items))
    if (item.number && (!best?.number || compareDecimals(item.number, best.number) === sign)) best = item
  return best
}

/** Returns the most frequent item. Ties go to the first. */
function mostFrequent(items: readonly Item[]): Item | undefined {
  const counts = new Map<string, { item: Item; count: number }>()
  for (const item of items) {
    const seen = counts.get(keyOf(item))
    if (seen) seen.count++
    else counts.set(keyOf(item), { item, count: 1 })
  }
  return [...counts.values()].reduce<{ item?: Item; count: number }>((best, next) => (next.count > best.count ? next : best), { count: 0 })
    .item
}

/** Sorts items by their formula’s results. The sort is stable. */
function sorted(config: ListConfig, items: readonly Item[]): Item[] {
  const sign = config.order === 'asc' ? 1 : -1
  const numeric = ['decimal', 'time'].includes(compileItemFormula(config).result)
  const key = createItemEvaluator(config, items.length)
  const keyed = items.map((item, at) => ({ item, key: key(item, at) }))
  const order = (a: Value, b: Value): number => {
    if (numeric) return compareDecimals(readDecimal(String(a)), readDecimal(String(b)))
    return String(a) < String(b) ? -1 : String(a) > String(b) ? 1 : 0
  }
  return keyed.sort((a, b) => sign * order(a.key, b.key)).map(({ item }) => item)
}

function slice({ from, take }: ListConfig, items: readonly Item[]): Item[] {
  const start = from < 0 ? Math.max(0, items.length + from) : from
  return items.slice(start, take === 0 ? undefined : start + take)
}
