import * as z from 'zod'
import { amountOf, defineBrick, durationSetting, Fault, formatDuration, type PortValues, writeDecimal } from '../kit'
import { computedType, withAmount } from '../kit/numbers/amounts'
import { eventTimeMs, samplingOf } from '../kit/time/event-time'
import { findGapMs } from './gap'
import { average, extend, historySchema } from './history'
import { migrate } from './migrate'

const config = z.object({
  windowMs: durationSetting(60_000, 2_592_000_000).default(3_600_000).meta({ title: 'Window', widget: 'duration', unit: 'ms' }),
  untilFull: z.enum(['average', 'nothing']).default('average').meta({
    title: 'Until the window is full',
    widget: 'select',
    description: 'Output the average so far, or no value.',
  }),
  digits: z
    .int()
    .min(0)
    .max(36)
    .default(18)
    .meta({ title: 'Decimals', widget: 'number', description: 'The result is rounded half to even.', advanced: true }),
  maxGapMs: durationSetting(1000, 2_592_000_000).optional().meta({
    title: 'Max gap',
    widget: 'duration',
    unit: 'ms',
    description: 'The average restarts when no value arrives for longer than this. If empty, the limit depends on the trigger.',
    advanced: true,
  }),
})

export default defineBrick({
  id: 'twap',
  version: 2,
  migrate,
  kind: 'state',
  title: 'Time-weighted average',
  summary: 'Averages a value over a time window, weighted by how long each value lasted.',
  keywords: ['twap', 'moving average', 'rolling', 'smooth'],
  icon: 'timer',
  needs: [],
  config,
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: ({ inputs }) => ({ value: computedType(inputs.value), covered: 'decimal(ms)', full: 'bool' }),
  stateful: true,
  summaryPhrase: ({ windowMs }) => `average it over ${formatDuration(windowMs)}`,
  editor: {
    autoWireHints: { aside: ['covered', 'full'] },
    subtitle: ({ windowMs }) => `Over ${formatDuration(windowMs)}`,
    rows: ({ untilFull }) => [{ label: 'Until full', value: untilFull }],
  },
  state: { averages: true, comparisonWindow: ({ windowMs }) => ({ withinMs: windowMs, path: 'windowMs' }) },
  execute(context): PortValues {
    const { config, inputs, remember, explain } = context
    const { value } = inputs
    const timeMs = eventTimeMs(context)
    const stored = historySchema.safeParse(context.state).data
    const gapMs = stored && findGapMs(stored, timeMs, config, samplingOf(context))
    if (gapMs !== undefined) explain(`no value for ${formatGap(gapMs)}, so the average restarts`)
    const amount = amountOf(value)
    if (value === undefined || amount === undefined)
      throw new Fault('input_missing', 'No number arrived at Time-weighted average.', { remedy: 'Wire a decimal or a price to its input.' })
    const history = extend(gapMs === undefined ? stored : undefined, amount, timeMs, config.windowMs)
    remember(history)
    const result = average(history, config.windowMs, config.digits)
    const full = result.coveredMs >= config.windowMs
    const window = formatDuration(config.windowMs)
    if (result.coveredMs === 0) explain(`the ${window} average starts with this value`)
    else explain(`averaged over ${formatDuration(result.coveredMs)}${full ? '' : ` of ${window}`}`)
    const coverageOutputs = { covered: String(result.coveredMs), full }
    return full || config.untilFull === 'average'
      ? { value: withAmount(value, writeDecimal(result.amount)), ...coverageOutputs }
      : coverageOutputs
  },
})

function formatGap(gapMs: number): string {
  const unitMs = gapMs < 120_000 ? 1000 : 60_000
  return formatDuration(Math.round(gapMs / unitMs) * unitMs)
}
