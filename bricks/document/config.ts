import * as z from 'zod'
import { decimalSetting } from '../kit'

/** Settings of the Whole document brick. */
export const documentConfig = z.object({
  maxDispersion: decimalSetting()
    .default('2')
    .meta({ title: 'Within', widget: 'number', unit: '%', description: 'How far each number may be from the median of all.' }),
  maxDispersionAbs: decimalSetting()
    .default('0')
    .meta({ title: 'Or within', widget: 'number', description: 'The same as a plain number.' }),
  without: z
    .array(z.string().min(1).max(200))
    .max(64)
    .default([])
    .meta({ title: 'Leave out', widget: 'list', description: 'Names of fields that differ with each request, at any depth.' }),
})

/** Settings of the Whole document brick, complete. */
export type DocumentConfig = z.output<typeof documentConfig>
