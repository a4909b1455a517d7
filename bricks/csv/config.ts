import * as z from 'zod'
import { confirmedSetting } from '../kit/confirmed/reader'
import { textFieldSettings } from '../kit/text-fields'

/** The settings that select cells while no source is confirmed. */
export const manualConfig = z.object({
  column: z.string().max(200).default('').meta({
    title: 'Column',
    widget: 'text',
    placeholder: 'Price',
    description: 'The name in the header row. Leave it empty to get the rows as JSON.',
  }),
  where: z.record(z.string().max(200), z.string().max(1000)).default({}).meta({
    title: 'Rows where',
    widget: 'map',
    description: 'A column and the text that its cell must have, such as Metal and Gold.',
  }),
  ...textFieldSettings(),
  timeColumn: z.string().max(200).optional().meta({
    title: 'Time column',
    widget: 'text',
    placeholder: 'Date',
    description: 'Adds the output Time, for Max age: the time of the row that is read. It may be several columns, such as Year Month Day.',
  }),
  delimiter: z
    .enum(['auto', 'comma', 'semicolon', 'tab', 'pipe', 'spaces'])
    .default('auto')
    .meta({ title: 'Delimiter', widget: 'select', advanced: true }),
  unevenRows: z
    .enum(['fail', 'accept'])
    .optional()
    .meta({
      title: 'Rows of another width',
      widget: 'select',
      placeholder: 'fail if cells may have moved',
      names: { fail: 'fail if cells may have moved', accept: 'read from the left' },
      description: 'Choose “read from the left” if the source omits or adds empty cells at the end of a row.',
      advanced: true,
    }),
  headerRow: z.int().min(0).max(1000).optional().meta({
    title: 'Header row',
    widget: 'number',
    description: 'The number of the row with the column names. Leave it empty to detect the row. With 0, the columns are named 1, 2, 3.',
    advanced: true,
  }),
})

/** Settings of the CSV brick. */
export const csvConfig = manualConfig.extend({ confirmed: confirmedSetting() })

/** Settings of the CSV brick, with defaults applied. */
export type CsvConfig = z.output<typeof csvConfig>
