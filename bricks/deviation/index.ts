import * as z from 'zod'
import { decimalSetting, defineBrick, durationSetting, formatDuration, formatType, type PortValues } from '../kit'
import { memorySchema } from './baselines'
import { quietRange } from './decide'
import { landingMs } from './heartbeat'
import { migrate } from './migrate'
import { DIRECTIONS, passes } from './passes'

const outputsOf = ({ value = null }: PortValues, isDue: boolean): PortValues =>
  isDue ? { value, due: true, pass: true } : { value, due: false }

export default defineBrick({
  id: 'deviation',
  version: 3,
  migrate,
  kind: 'state',
  title: 'Deviation',
  summary: 'Continues when a value has moved by a threshold since the last write, or when the heartbeat is due.',
  keywords: ['change', 'moved', 'heartbeat', 'threshold', 'percent', 'save gas'],
  icon: 'activity',
  needs: [],
  config: z.object({
    percent: decimalSetting().default('0.5').meta({
      title: 'Deviation threshold',
      widget: 'number',
      unit: '%',
      description: 'The min change from the last written value. 0 passes every change.',
    }),
    heartbeatMs: durationSetting(1000, 31_536_000_000).default(3_600_000).meta({
      title: 'Heartbeat',
      widget: 'duration',
      unit: 'ms',
      description: 'The value passes at least this often, even if it has not changed.',
    }),
    direction: z.enum(['either', 'up', 'down']).optional().meta({
      title: 'Direction',
      widget: 'select',
      placeholder: 'either',
      description: '“up” measures from the lowest value since the last pass, and “down” from the highest.',
      advanced: true,
    }),
    strict: z.boolean().optional().meta({
      title: 'Exclude the threshold',
      widget: 'toggle',
      description: 'As in “more than 5 %”: a move that equals the threshold does not pass.',
      advanced: true,
    }),
    quietStart: z.boolean().optional().meta({
      title: 'Skip first value',
      widget: 'toggle',
      description: 'For alerts: the first value only sets the baseline.',
      advanced: true,
    }),
  }),
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'decimal', due: 'bool', pass: 'signal' }),
  state: {
    reads: 'settled',
    accumulatingOutputs: [],
  },
  stateful: true,
  flow: {
    heartbeat: ({ heartbeatMs }) => ({
      everyMs: heartbeatMs,
      path: 'heartbeatMs',
      landingMs: landingMs(heartbeatMs),
    }),
    deviationPercent: ({ percent }) => percent,
    gate: {
      deviationPath: 'percent',
      passes,
      outputs: outputsOf,
      comparesWithFeeds: ({ direction = 'either' }) => direction === 'either',
      lastPass(state) {
        const last = memorySchema.safeParse(state).data
        return last && { amount: last.amount, updatedAtMs: last.timeMs }
      },
      // With a direction, every new low or high changes the state.
      quietRange: (config, last) => ((config.direction ?? 'either') === 'either' ? quietRange(last, config) : undefined),
    },
  },
  summaryPhrase: ({ percent, heartbeatMs, strict, direction = 'either' }) =>
    `if it ${DIRECTIONS[direction].verb} ${Number(percent) === 0 ? 'at all' : `by ${strict ? 'more than ' : ''}${percent}\u00a0%`} or ${formatDuration(heartbeatMs)} passed`,
  editor: {
    autoWireHints: { aside: ['due'], always: true },
    subtitle: ({ heartbeatMs }) => `Or every ${formatDuration(heartbeatMs)}`,
    rows: ({ percent, strict }) => [{ label: 'Threshold', value: `${strict ? '> ' : ''}${percent}\u00a0%` }],
  },
  execute: (context) => outputsOf(context.inputs, passes(context)),
})
