import * as z from 'zod'
import { decimalSetting, isDecimal, MEDIAN_CONVENTIONS, signedDecimalSetting, unitSetting } from '../kit'

/** What can be done with a list. */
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

/** Settings of the List brick. */
export const listConfig = z.object({
  operation: z.enum(OPERATIONS).default('mean').meta({ title: 'Do', widget: 'select' }),
  items: z.enum(['decimal', 'text', 'bool', 'time', 'any']).default('decimal').meta({
    title: 'Items are',
    widget: 'select',
    description: 'How items of JSON are read, and what “item” is in a formula. A price counts as its amount.',
  }),
  // It came later: absent, bundles stay as they were.
  nulls: z.enum(['refuse', 'leave-out']).optional().meta({
    title: 'Nulls',
    widget: 'select',
    placeholder: 'refuse',
    description: 'Items without a value. Unless set, a null among numbers stops the run; it never counts as 0.',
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
      description: 'For map, filter and sort: over “item” and “index”, which begins at 0.',
    }),
  order: z.enum(['asc', 'desc']).default('asc').meta({ title: 'Sorted', widget: 'select', advanced: true }),
  from: z
    .int()
    .min(-10_000)
    .max(10_000)
    .default(0)
    .meta({ title: 'Slice from', widget: 'number', description: '0 is the first item, −1 the last.', advanced: true }),
  take: z
    .int()
    .min(0)
    .max(10_000)
    .default(10)
    .meta({ title: 'Slice takes', widget: 'number', unit: 'items', description: '0 takes all that follow.', advanced: true }),
  convention: z.enum(MEDIAN_CONVENTIONS).default('lower').meta({
    title: 'Median of an even number',
    widget: 'select',
    description: 'The lower or upper of the middle two, or their mean.',
    advanced: true,
  }),
  trim: decimalSetting().refine(belowHalf, 'Use less than 50.').default('10').meta({
    title: 'Trim from each end',
    widget: 'number',
    unit: '%',
    description: 'For the trimmed mean; part of an item is kept.',
    advanced: true,
  }),
  spread: z.enum(['population', 'sample']).default('population').meta({
    title: 'Deviation of a',
    widget: 'select',
    description: 'Population divides by n, sample by n − 1.',
    advanced: true,
  }),
  digits: z.int().min(0).max(36).default(18).meta({
    title: 'Digits kept',
    widget: 'number',
    description: 'After the point, where a result does not end; half-even.',
    advanced: true,
  }),
  unit: unitSetting().meta({
    title: 'Unit',
    widget: 'text',
    placeholder: 'USD',
    description: 'Of numbers read from JSON, and of what map gives.',
    advanced: true,
  }),
})

/** Whether items without a value are left out: by the setting, or by the filter that says so. */
export const leavesNullsOut = ({ nulls, ...config }: ListConfig): boolean => nulls === 'leave-out' || filtersNulls(config)

/** Whether it keeps whatever is there, which needs no formula. */
export const filtersNulls = ({ operation, formula }: Pick<ListConfig, 'operation' | 'formula'>): boolean =>
  operation === 'filter' && /^\s*item\s*!=\s*null\s*$/.test(formula)

/** Settings of the List brick, complete. */
export type ListConfig = z.output<typeof listConfig>

/** Whether the operation takes a second list of weights. */
export const isWeighted = (operation: Operation): boolean => operation === 'weighted-mean' || operation === 'weighted-median'

/** Whether the result of the operation is a list. */
export const givesList = (operation: Operation): boolean => ['map', 'filter', 'sort', 'slice', 'unique'].includes(operation)

const countSetting = () => z.int().min(0).max(10_000).optional()

/** Settings from version 2 on, which add requirements for the list. */
export const guardedListConfig = listConfig.extend({
  minItems: countSetting().meta({ title: 'Minimum items', widget: 'number', description: 'A shorter list fails.', advanced: true }),
  maxItems: countSetting().meta({ title: 'Maximum items', widget: 'number', description: 'A longer list fails.', advanced: true }),
  minValue: signedDecimalSetting()
    .optional()
    .meta({ title: 'Minimum of an item', widget: 'number', description: 'A list with a smaller item fails.', advanced: true }),
  maxValue: signedDecimalSetting()
    .optional()
    .meta({ title: 'Maximum of an item', widget: 'number', description: 'A list with a larger item fails.', advanced: true }),
  emptyValue: z
    .string()
    .max(2000)
    .optional()
    .meta({ title: 'Value if empty', widget: 'text', description: 'The result for an empty list, which fails otherwise.', advanced: true }),
  fillValues: z
    .enum(['refuse', 'leave-out', 'keep'])
    .default('refuse')
    .meta({
      title: 'Fill values',
      widget: 'select',
      names: { refuse: 'refuse', 'leave-out': 'leave out', keep: 'treat as numbers' },
      description: 'Numbers such as -999 that sources send for missing data.',
      advanced: true,
    }),
})

/** Settings from version 2 on, complete. */
export type GuardedListConfig = z.output<typeof guardedListConfig>
