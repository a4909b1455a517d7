import * as z from 'zod'
import { defineBrick, durationSetting, formatDuration, formatType, type OutputTypes } from '../kit'
import { eventTimeMs } from '../kit/time/event-time'
import { migrate } from './migrate'

const config = z.object({
  most: z.int().min(1).max(500).default(10).meta({ title: 'Max runs', widget: 'number' }),
  windowMs: durationSetting(1000, 31_536_000_000).default(3_600_000).meta({ title: 'Window', widget: 'duration', unit: 'ms' }),
})

const stateSchema = z.object({ passedMs: z.array(z.int()) })

export default defineBrick({
  id: 'rate-limit',
  version: 2,
  migrate,
  kind: 'state',
  title: 'Rate limit',
  summary: 'Limits how many runs pass in a time window. The others take another branch.',
  keywords: ['throttle', 'cooldown', 'at most', 'debounce', 'quota'],
  icon: 'clock',
  needs: [],
  config,
  inputs: { value: { title: 'Value', accepts: ['any'], optional: true } },
  outputs: ({ inputs }): OutputTypes => ({
    ...(inputs.value ? { value: formatType(inputs.value) } : {}),
    pass: 'signal',
    limited: 'signal',
    left: 'decimal',
  }),
  stateful: true,
  flow: { withheldOutputs: ['value'] },
  state: { accumulatingOutputs: [] },
  summaryPhrase: ({ most, windowMs }) => `continue at most ${formatTimes(most)} in any ${formatDuration(windowMs)}`,
  editor: {
    autoWireHints: { aside: ['left'] },
    subtitle: ({ most, windowMs }) => `${most} in ${formatDuration(windowMs)}`,
  },
  execute(context) {
    const { config, inputs, state, remember, explain } = context
    const nowMs = eventTimeMs(context)
    const storedState = stateSchema.safeParse(state)
    // A time in the future, after the clock was set back, still counts.
    const recentRunsMs = (storedState.success ? storedState.data.passedMs : []).filter((timeMs) => nowMs - timeMs < config.windowMs)
    const [oldest] = recentRunsMs.toSorted((a, b) => a - b)
    if (recentRunsMs.length >= config.most && oldest !== undefined) {
      explain(
        `limit reached: ${formatTimes(recentRunsMs.length)} in ${formatDuration(config.windowMs)}, next in ${formatRoundedDuration(oldest + config.windowMs - nowMs)}`,
      )
      return { limited: true, left: '0' }
    }
    const updatedRunsMs = [...recentRunsMs, nowMs]
    remember({ passedMs: updatedRunsMs })
    explain(`run ${updatedRunsMs.length} of ${config.most} in ${formatDuration(config.windowMs)}`)
    const left = String(config.most - updatedRunsMs.length)
    return inputs.value === undefined ? { pass: true, left } : { value: inputs.value, pass: true, left }
  },
})

const formatTimes = (count: number): string => `${count} ${count === 1 ? 'time' : 'times'}`

/** Formats a duration, rounded up to whole minutes if it exceeds one minute, and to whole seconds otherwise. */
const formatRoundedDuration = (ms: number): string =>
  formatDuration(Math.ceil(ms / (ms > 60_000 ? 60_000 : 1000)) * (ms > 60_000 ? 60_000 : 1000))
