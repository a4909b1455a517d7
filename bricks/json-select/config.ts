import * as z from 'zod'
import { unitSetting } from '../kit'

/** Settings of the JSON select brick. */
export const jsonSelectConfig = z.object({
  path: z
    .string()
    .min(1)
    .max(2000)
    .default('$.price')
    .meta({ title: 'Path', widget: 'path', placeholder: '$.data.price', description: 'A JSONPath (RFC 9535).' }),
  as: z
    .enum(['decimal', 'text', 'bool', 'time', 'json', 'same'])
    .default('decimal')
    .meta({ title: 'Read as', widget: 'select', description: '“same” keeps the type that the field of a record has.' }),
  unit: unitSetting().meta({ title: 'Unit', widget: 'text', placeholder: 'USD', description: 'For decimals: what the number counts.' }),
  scale: z
    .int()
    .min(0)
    .max(36)
    .optional()
    .meta({ title: 'Round to', widget: 'number', unit: 'decimals', description: 'Half-even. Empty keeps every digit.', advanced: true }),
  timeUnit: z
    .enum(['s', 'ms', 'us'])
    .default('ms')
    .meta({ title: 'Time unit', widget: 'select', description: 'For numbers read as a time. Dates in text need none.', advanced: true }),
  take: z
    .enum(['one', 'first', 'last', 'all'])
    .default('one')
    .meta({ title: 'If several match', widget: 'select', description: '“one” refuses several, “all” gives a list.', advanced: true }),
})

/** Settings of the JSON select brick, complete. */
export type JsonSelectConfig = z.output<typeof jsonSelectConfig>

const defaultSetting = () => z.string().max(2000).default('')

/** Settings from version 3 on, which add what to do with missing data. */
export const checkedSelectConfig = jsonSelectConfig.extend({
  ifMissing: z
    .enum(['fail', 'skip', 'default'])
    .default('fail')
    .meta({
      title: 'If an item has no value',
      widget: 'select',
      names: { fail: 'fail', skip: 'skip the item', default: 'use a default' },
      description: 'For list items that lack the field, or have null there.',
      advanced: true,
    }),
  itemDefault: defaultSetting().meta({ title: 'Default for an item', widget: 'text', placeholder: '0', advanced: true }),
  ifNone: z
    .enum(['fail', 'empty', 'default'])
    .default('fail')
    .meta({
      title: 'If nothing matches',
      widget: 'select',
      names: { fail: 'fail', empty: 'give an empty list', default: 'use a default' },
      description: 'An empty list is given only if the list exists. A default also covers a missing path.',
      advanced: true,
    }),
  defaultValue: defaultSetting().meta({ title: 'Default value', widget: 'text', placeholder: '0', advanced: true }),
})

/** Settings from version 3 on, complete. */
export type CheckedSelectConfig = z.output<typeof checkedSelectConfig>
