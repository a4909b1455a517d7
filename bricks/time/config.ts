import * as z from 'zod'
import { signedDecimalSetting } from '../kit'
import { dateOrderSetting } from '../kit/time/date-order'

const offset = z
  .string()
  .regex(
    /^(?:|UTC|[+-](?:0\d|1[0-4]):[0-5]\d|[A-Za-z]{2,16}(?:\/[\w+-]{1,32}){1,2})$/,
    'Enter UTC, an offset such as +02:00, or a time zone such as Europe/Berlin.',
  )

/** Settings of the Time brick. */
export const timeConfig = z.object({
  mode: z.enum(['parse', 'format', 'add', 'difference']).default('parse').meta({ title: 'Operation', widget: 'select' }),
  from: z.enum(['iso', 'http', 'date', 's', 'ms', 'us', 'ns']).default('iso').meta({
    title: 'Input format',
    widget: 'select',
    description:
      '“iso” is 2026-03-01T12:00:00Z, and “http” is Sun, 01 Mar 2026 12:00:00 GMT. “date” is any calendar text, such as 20.11.2026. s, ms, us and ns are Unix time.',
  }),
  as: z
    .enum(['iso', 'date', 'http', 'pattern', 's', 'ms', 'us', 'ns'])
    .default('iso')
    .meta({ title: 'Output format', widget: 'select', description: 's, ms, us and ns output Unix time as a whole number.' }),
  pattern: z.string().max(200).optional().meta({
    title: 'Pattern',
    widget: 'text',
    placeholder: 'MMM d, yyyy HH:mm',
    description: 'Luxon’s tokens, such as yyyy, MM, MMM, dd, EEE, HH, mm and ss. Names are in English. Put other letters in single quotes.',
  }),
  dateOrder: dateOrderSetting(),
  unit: z.enum(['ms', 's', 'min', 'h', 'd']).default('s').meta({
    title: 'Unit',
    widget: 'select',
    description: 'A difference must be in s or ms.',
  }),
  amount: signedDecimalSetting()
    .default('0')
    .meta({ title: 'Amount', widget: 'number', placeholder: '-30', description: 'A negative amount goes back in time.' }),
  offset: offset.default('').meta({
    title: 'Offset or time zone',
    suggest: 'time-zones',
    widget: 'text',
    placeholder: 'UTC',
    description:
      'A name such as Europe/Berlin, or an offset such as +02:00. When parsing, it applies to times without an offset, which fail if this is empty. When formatting, the default is UTC.',
    advanced: true,
  }),
  // This setting has no default, so that existing bundles keep their ids.
  clockChange: z
    .enum(['refuse', 'earlier', 'later'])
    .optional()
    .meta({
      title: 'At a clock change',
      widget: 'select',
      placeholder: 'refuse',
      names: { refuse: 'fail' },
      description: 'Which time to use if daylight saving time repeats or skips a local time.',
      advanced: true,
    }),
})

/** Settings of the Time brick, with defaults applied. */
export type TimeConfig = z.output<typeof timeConfig>
