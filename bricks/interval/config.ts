import * as z from 'zod'
import { durationSetting, missedSetting } from '../kit'
import { parseDate } from '../kit/standards/time-zones/parse-date'

const isTime = (text: string): boolean =>
  !Number.isNaN(parseDate(text)) && /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?Z$/.test(text)

/** Settings of the interval trigger. */
export const intervalConfig = z.object({
  everyMs: durationSetting(1000, 366 * 86_400_000)
    .default(60_000)
    .meta({ title: 'Every', widget: 'duration', unit: 'ms' }),
  anchor: z.string().refine(isTime, 'Enter a time in UTC, such as 2026-01-01T09:00:00Z.').default('2026-01-01T00:00:00Z').meta({
    title: 'Aligned to',
    widget: 'text',
    placeholder: '2026-01-01T00:00:00Z',
    description: 'One scheduled time, in UTC. All other runs are a whole number of intervals before or after it.',
  }),
  spreadMs: durationSetting(0, 3_600_000).default(10_000).meta({
    title: 'Jitter',
    widget: 'duration',
    unit: 'ms',
    description: 'Delays each deployment by a fixed part of this time, so that they do not all request a source at once. 0 turns it off.',
    advanced: true,
  }),
  missed: missedSetting(),
})

/** Settings of the interval trigger, with defaults applied. */
export type IntervalConfig = z.output<typeof intervalConfig>
