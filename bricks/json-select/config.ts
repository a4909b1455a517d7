import * as z from 'zod'
import { unitSetting } from '../kit'
import { confirmedSetting } from '../kit/confirmed/reader'
import { fillValuesSetting } from '../kit/numbers/fill-values'

const defaultSetting = () => z.string().max(2000).default('')

/** The settings that select a value while no source is confirmed. */
export const manualConfig = z.object({
  path: z.string().min(1).max(2000).default('$.price').meta({
    title: 'Path',
    widget: 'path',
    exampleDefault: 'value',
    placeholder: '$.data.price',
    description: 'A JSONPath expression (RFC 9535).',
  }),
  as: z
    .enum(['decimal', 'text', 'bool', 'time', 'address', 'bytes', 'account', 'json', 'same'])
    .default('decimal')
    .meta({
      title: 'Read as',
      widget: 'select',
      names: { address: 'EVM address', account: 'Substrate account' },
      description: '“same” keeps the type that the field has in a record.',
    }),
  size: z.int().min(1).max(4096).optional().meta({
    title: 'Size',
    widget: 'number',
    unit: 'bytes',
    description: 'The required number of bytes, such as 32. Leave empty to accept any size.',
  }),
  unit: unitSetting().meta({ title: 'Unit', widget: 'text', placeholder: 'USD', description: 'The unit of the decimal, such as USD.' }),
  scale: z.int().min(0).max(36).optional().meta({
    title: 'Round to',
    widget: 'number',
    unit: 'decimals',
    description: 'Rounds half to even. Leave it empty to keep every digit.',
    advanced: true,
  }),
  timeUnit: z.enum(['s', 'ms', 'us']).default('ms').meta({
    title: 'Time unit',
    widget: 'select',
    description: 'The unit of a Unix timestamp. Dates in text do not need one.',
    advanced: true,
  }),
  take: z.enum(['one', 'first', 'last', 'all']).default('one').meta({
    title: 'If several match',
    widget: 'select',
    description: '“one” fails if several values match. “all” outputs a list.',
    advanced: true,
  }),
  fillValues: fillValuesSetting(),
  totals: z
    .enum(['leave-out', 'keep'])
    .optional()
    .meta({
      title: 'Total rows',
      widget: 'select',
      placeholder: 'fail',
      names: { 'leave-out': 'leave out', keep: 'read as data' },
      description: 'Totals and subtotals, which a sum would count twice.',
      advanced: true,
    }),
  ifMissing: z
    .enum(['fail', 'skip', 'default'])
    .default('fail')
    .meta({
      title: 'If an item has no value',
      widget: 'select',
      names: { fail: 'fail', skip: 'skip the item', default: 'use a default' },
      description: 'Applies to list items in which the field is missing or null.',
      advanced: true,
    }),
  itemDefault: defaultSetting().meta({ title: 'Default for an item', widget: 'text', placeholder: '0', advanced: true }),
  ifNone: z
    .enum(['fail', 'empty', 'default'])
    .default('fail')
    .meta({
      title: 'If nothing matches',
      widget: 'select',
      names: { fail: 'fail', empty: 'output an empty list', default: 'use a default' },
      description: 'An empty list is output only if the list exists. A default also covers a missing path.',
      advanced: true,
    }),
  defaultValue: defaultSetting().meta({ title: 'Default value', widget: 'text', placeholder: '0', advanced: true }),
})

/** Settings of the JSON select brick. */
export const jsonSelectConfig = manualConfig.extend({
  confirmed: confirmedSetting(),
  textAs: z
    .enum(['address', 'bytes32', 'time'])
    .optional()
    .meta({
      title: 'Read confirmed text as',
      widget: 'select',
      placeholder: 'text',
      names: { address: 'EVM address', bytes32: '32 bytes' },
      description: 'For a confirmed source whose value is text. A time needs its zone, or must be a Unix time.',
      advanced: true,
    }),
  mayBeEmpty: z.boolean().optional().meta({
    title: 'May be empty',
    widget: 'toggle',
    description: 'For a confirmed field that is filled in later. While it is empty, the value is null and the run does not fail.',
  }),
})

/** Settings of the JSON select brick, with defaults applied. */
export type JsonSelectConfig = z.output<typeof jsonSelectConfig>
