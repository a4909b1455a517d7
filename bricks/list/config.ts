import * as z from 'zod'
import { decimalSetting, isDecimal, MEDIAN_CONVENTIONS, signedDecimalSetting, unitSetting } from '../kit'
import { ss58Setting } from '../kit/chains/ss58-setting'

/** The operations of the List brick. */
export const OPERATIONS = [
  'map',
  'filter',
  'sort',
  'slice',
  'first',
  'last',
  'unique',
  'count',
  'min',
  'max',
  'sum',
  'mean',
  'weighted-mean',
  'trimmed-mean',
  'median',
  'weighted-median',
  'mode',
  'deviation',
] as const

/** One of {@link OPERATIONS}. */
export type Operation = (typeof OPERATIONS)[number]

const belowHalf = (percent: string): boolean => !isDecimal(percent) || /^([0-9]|[1-4][0-9])(\.|$)/.test(percent)

const countSetting = () => z.int().min(0).max(10_000).optional()

/** Settings of the List brick. */
export const listConfig = z.object({
  operation: z
    .enum(OPERATIONS)
    .default('mean')
    .meta({ title: 'Operation', widget: 'select', names: { deviation: 'standard deviation' } }),
  items: z.enum(['decimal', 'text', 'bool', 'time', 'any']).default('decimal').meta({
    title: 'Item type',
    widget: 'select',
    description: 'How JSON items are read, and the type of “item” in a formula. A price counts as its amount.',
  }),
  // A default would change the ids of bundles that leave this setting out.
  nulls: z
    .enum(['refuse', 'leave-out'])
    .optional()
    .meta({
      title: 'Nulls',
      widget: 'select',
      placeholder: 'refuse',
      names: { refuse: 'fail', 'leave-out': 'skip' },
      description: 'By default, a null in a list of numbers fails the run. It never counts as 0.',
    }),
  formula: z
    .string()
    .min(1)
    .max(2000)
    .default('item')
    .meta({
      title: 'Formula',
      widget: 'formula',
      variables: ['item', 'index'],
      placeholder: 'item * 2',
      description: 'Evaluated for each item. Use “item” and “index”, which starts at 0.',
    }),
  order: z.enum(['asc', 'desc']).default('asc').meta({ title: 'Order', widget: 'select' }),
  from: z
    .int()
    .min(-10_000)
    .max(10_000)
    .default(0)
    .meta({ title: 'Start index', widget: 'number', description: '0 is the first item, −1 the last.' }),
  take: z
    .int()
    .min(0)
    .max(10_000)
    .default(10)
    .meta({ title: 'Length', widget: 'number', unit: 'items', description: '0 takes all remaining items.' }),
  convention: z.enum(MEDIAN_CONVENTIONS).default('lower').meta({
    title: 'Median of an even count',
    widget: 'select',
    description: 'The lower or upper of the two middle items, or their mean.',
    advanced: true,
  }),
  trim: decimalSetting().refine(belowHalf, 'Enter less than 50.').default('10').meta({
    title: 'Trim from each end',
    widget: 'number',
    unit: '%',
    description: 'Rounded down to whole items.',
    advanced: true,
  }),
  spread: z.enum(['population', 'sample']).default('population').meta({
    title: 'Data set',
    widget: 'select',
    description: 'A population divides by n, a sample by n − 1.',
    advanced: true,
  }),
  digits: z.int().min(0).max(36).default(18).meta({
    title: 'Decimals',
    widget: 'number',
    description: 'A result with more decimal places is rounded half to even.',
    advanced: true,
  }),
  unit: unitSetting().meta({
    title: 'Unit',
    widget: 'text',
    placeholder: 'USD',
    description: 'The unit of numbers read from JSON, and of the results of map.',
    advanced: true,
  }),
  minItems: countSetting().meta({ title: 'Minimum items', widget: 'number', description: 'A shorter list fails.', advanced: true }),
  maxItems: countSetting().meta({ title: 'Maximum items', widget: 'number', description: 'A longer list fails.', advanced: true }),
  minValue: signedDecimalSetting()
    .optional()
    .meta({ title: 'Minimum value', widget: 'number', description: 'A list with a smaller item fails.', advanced: true }),
  maxValue: signedDecimalSetting()
    .optional()
    .meta({ title: 'Maximum value', widget: 'number', description: 'A list with a larger item fails.', advanced: true }),
  emptyValue: z.string().max(2000).optional().meta({
    title: 'Value if empty',
    widget: 'text',
    description: 'The result for an empty list. Without it, an empty list fails.',
    advanced: true,
  }),
  fillValues: z
    .enum(['refuse', 'leave-out', 'keep'])
    .default('refuse')
    .meta({
      title: 'Fill values',
      widget: 'select',
      names: { refuse: 'fail', 'leave-out': 'skip', keep: 'treat as numbers' },
      description: 'Numbers such as -999 that sources send for missing data.',
      advanced: true,
    }),
  ss58: ss58Setting(),
})

/** Whether null items are dropped, by the setting or by the filter `item != null`. */
export const leavesNullsOut = ({ nulls, ...config }: ListConfig): boolean => nulls === 'leave-out' || filtersNulls(config)

/** Whether the operation is the filter `item != null`, which is applied without evaluating a formula. */
export const filtersNulls = ({ operation, formula }: Pick<ListConfig, 'operation' | 'formula'>): boolean =>
  operation === 'filter' && /^\s*item\s*!=\s*null\s*$/.test(formula)

/** Settings of the List brick, with defaults applied. */
export type ListConfig = z.output<typeof listConfig>

/** Whether the operation evaluates the formula for each item. */
export const usesFormula = (config: ListConfig): boolean => ['map', 'filter', 'sort'].includes(config.operation) && !filtersNulls(config)

/** Whether the operation takes a second list of weights. */
export const isWeighted = (operation: Operation): boolean => operation === 'weighted-mean' || operation === 'weighted-median'

/** Whether the result of the operation is a list. */
export const givesList = (operation: Operation): boolean => ['map', 'filter', 'sort', 'slice', 'unique'].includes(operation)

/** The settings that apply to only some operations. */
export const OPERATION_SETTINGS = {
  formula: { operation: ['map', 'filter', 'sort'] },
  order: { operation: ['sort'] },
  from: { operation: ['slice'] },
  take: { operation: ['slice'] },
  convention: { operation: ['median', 'weighted-median'] },
  trim: { operation: ['trimmed-mean'] },
  spread: { operation: ['deviation'] },
  digits: { operation: ['mean', 'weighted-mean', 'trimmed-mean', 'deviation'] },
}
