import { type BrickRow, type ConfigIssue, defineBrick, type InputPort, type ItemUse } from '../kit'
import { ANY_LIST } from '../kit/types/list-types'
import { givesList, isWeighted, type ListConfig, listConfig, OPERATION_SETTINGS, OPERATIONS, type Operation } from './config'
import { migrate } from './migrate'
import { runList } from './run'
import { checkEmptyValue, refuseItemsInSeconds } from './times'
import { checkAccounts, checkGuards, checkList, resultType } from './types'

const DESCRIPTIONS: Readonly<Record<Operation, (config: ListConfig) => string>> = {
  map: ({ formula }) => `map each item to ${formula}`,
  filter: ({ formula }) => `keep the items where ${formula}`,
  sort: ({ formula, order }) => `sort the items by ${formula}, ${order === 'asc' ? 'ascending' : 'descending'}`,
  slice: ({ from, take }) => `take ${take === 0 ? 'all items' : `${take} items`} from index ${from}`,
  first: () => 'take the first item',
  last: () => 'take the last item',
  unique: () => 'remove duplicate items',
  count: () => 'count the items',
  min: () => 'take the smallest item',
  max: () => 'take the largest item',
  sum: () => 'sum the items',
  mean: () => 'take the mean of the items',
  'weighted-mean': () => 'take the weighted mean of the items',
  'trimmed-mean': ({ trim }) => `take the mean without ${trim}\u00a0% at each end`,
  median: () => 'take the median of the items',
  'weighted-median': () => 'take the weighted median of the items',
  mode: () => 'take the most frequent item',
  deviation: ({ spread }) => `take the standard deviation of the ${spread}`,
}

const NUMBERS = { items: ['decimal'] }

const keepsItems = ({ operation }: ListConfig): boolean => ['filter', 'sort', 'slice', 'unique'].includes(operation)

export default defineBrick({
  id: 'list',
  version: 3,
  kind: 'transform',
  title: 'List',
  summary: 'Maps, filters or sorts a list, or aggregates it into one exact number.',
  keywords: [
    'array',
    'sum',
    'average',
    'mean',
    'median',
    'max',
    'min',
    'count',
    'sort',
    'filter',
    'aggregate',
    'reduce',
    'total',
    'unique',
    'standard deviation',
  ],
  icon: 'list',
  needs: [],
  config: listConfig,
  settingConditions: {
    ...OPERATION_SETTINGS,
    minValue: NUMBERS,
    maxValue: NUMBERS,
    fillValues: NUMBERS,
    ss58: { items: ['text', 'any'] },
    emptyValue: { operation: OPERATIONS.filter((each) => !givesList(each)) },
  },
  inputs: ({ operation }): Record<string, InputPort> => ({
    value: { title: 'List', accepts: ANY_LIST },
    ...(isWeighted(operation) ? { weights: { title: 'Weights', accepts: ['list<decimal>', 'json'] } } : {}),
  }),
  outputs: ({ config, inputs }) => ({ value: resultType(config, inputs.value) }),
  check({ config, inputs }) {
    const typed = checkEmptyValue(config, inputs.value)
    // The reader’s reason for refusing “Value if empty” is more precise than the guards’.
    const isRefused = ({ path }: ConfigIssue) => typed.some((issue) => issue.path === path)
    const guards = checkGuards(config, inputs.value).filter((issue) => !isRefused(issue))
    return [...checkList(config, inputs.value), ...typed, ...guards, ...checkAccounts(config)]
  },
  data: {
    listUse: ({ operation, minItems }) => ({ isTotal: operation === 'sum', minimum: { path: 'minItems', isSet: minItems !== undefined } }),
    itemUse,
    keepsItems,
    settingRoles(config) {
      if (!keepsItems(config)) return undefined
      const { items, ...selection } = config
      return items === 'any' ? { selection } : { content: { items }, selection }
    },
  },
  codes: {
    bad_list: {
      title: 'The List settings are invalid',
      cause: 'The operation of a List brick does not support the item type, or the result type of the formula.',
      remedy: 'Change “Item type”, “Operation” or “Formula”.',
    },
    too_few_items: {
      title: 'Too few items',
      cause:
        'The list is empty or shorter than “Minimum items”. The error also occurs if you compute a sample’s standard deviation of a list with only one item.',
      remedy: 'Check the source’s response. If empty lists are normal, set “Value if empty”.',
    },
    list_too_long: {
      title: 'The list is too long',
      cause: 'A list has more than 10,000 items, or more than “Maximum items”.',
      remedy: 'Select fewer items with a narrower path.',
    },
    item_out_of_range: {
      title: 'An item is out of range',
      cause: 'An item is below “Minimum value” or above “Maximum value”.',
      remedy: 'Check the source. If the value is real, widen the range.',
    },
    bad_weights: {
      title: 'The weights are invalid',
      cause: 'The number of weights differs from the number of items, a weight is negative, or all weights are zero.',
      remedy: 'Select the items and the weights from the same objects in the response.',
    },
  },
  migrate,
  summaryPhrase: (config) => DESCRIPTIONS[config.operation](config),
  editor: {
    subtitle: (config) => DESCRIPTIONS[config.operation](config),
    rows: rowsOf,
  },
  execute({ config, inputs, inputTypes, explain }) {
    refuseItemsInSeconds(config, inputs.value, inputTypes?.value)
    return { value: runList(config, inputs, explain) }
  },
})

function itemUse({ operation, formula }: ListConfig): ItemUse | undefined {
  if (operation === 'sum') return 'sums'
  if (operation === 'count' || operation === 'min') return undefined
  if (['first', 'last', 'max', 'mode', 'unique'].includes(operation)) return 'picks'
  if (operation === 'sort') return 'passes'
  if (operation === 'slice') return 'filters'
  // A filter of empty or negative items cannot tell a total from its parts. Any other can, and so can a map with a condition.
  if (operation === 'filter') return /^\s*item\s*(?:!=\s*null|(?:!=|>=?)\s*0)\s*$/.test(formula) ? 'passes' : 'filters'
  if (operation === 'map') return /\bindex\b|\?/.test(formula) ? 'filters' : 'passes'
  return 'combines'
}

function rowsOf(config: ListConfig): BrickRow[] {
  const { operation, items, nulls, formula, convention, trim, spread } = config
  const extraRows: Partial<Record<Operation, BrickRow>> = {
    map: { label: 'Formula', value: formula },
    filter: { label: 'Formula', value: formula },
    sort: { label: 'By', value: formula },
    median: { label: 'Even count', value: convention, unlessDefault: 'convention' },
    'weighted-median': { label: 'Even count', value: convention, unlessDefault: 'convention' },
    'trimmed-mean': { label: 'Trim', value: `${trim}\u00a0%` },
    deviation: { label: 'Data set', value: spread },
  }
  const row = extraRows[operation]
  return [
    { label: 'Operation', value: operation },
    { label: 'Item type', value: items },
    ...(nulls === undefined ? [] : [{ label: 'Nulls', value: nulls === 'refuse' ? 'fail' : 'skip' }]),
    ...(row ? [row] : []),
  ]
}
