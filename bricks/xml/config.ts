import * as z from 'zod'
import { confirmedSetting } from '../kit/confirmed/reader'
import { textFieldSettings } from '../kit/text-fields'

/** The settings that select values while no source is confirmed. */
export const manualConfig = z.object({
  path: z.string().max(500).default('').meta({
    title: 'Path',
    widget: 'text',
    placeholder: "Cube[@currency='USD']/@rate",
    description: 'Element names separated by /, with @ before an attribute. Leave it empty to get the document as JSON.',
  }),
  ...textFieldSettings(),
  timePath: z.string().max(500).optional().meta({
    title: 'Time path',
    widget: 'text',
    placeholder: '@time',
    description:
      'Adds the output Time, for Max age: the time of the item that “Path” selects, from its own element or the nearest around it.',
  }),
  partialList: z
    .enum(['fail', 'accept'])
    .optional()
    .meta({
      title: 'If there are more pages',
      widget: 'select',
      placeholder: 'fail',
      names: { accept: 'use this page only' },
      description: 'Applies if the document says that it is truncated, or states a total that exceeds its items.',
      advanced: true,
    }),
})

/** Settings of the XML brick. */
export const xmlConfig = manualConfig.extend({ confirmed: confirmedSetting() })

/** Settings of the XML brick, with defaults applied. */
export type XmlConfig = z.output<typeof xmlConfig>
