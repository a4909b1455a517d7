import * as z from 'zod'
import {
  absolute,
  amountOf,
  compareDecimals,
  decimalSetting,
  defineBrick,
  durationSetting,
  Fault,
  formatDuration,
  formatType,
  multiply,
  percentOff,
  readDecimal,
  rescale,
  subtract,
  writeDecimal,
} from '../kit'
import { eventTimeMs, samplingOf } from '../kit/time/event-time'
import { appendSample, extendNewestSample, extremeSample, historySchema, type Sample, samplesInWindow } from './history'
import { migrate } from './migrate'

const config = z.object({
  percent: decimalSetting().default('10').meta({ title: 'Min change', widget: 'number', unit: '%' }),
  windowMs: durationSetting(60_000, 2_592_000_000).default(3_600_000).meta({ title: 'Window', widget: 'duration', unit: 'ms' }),
  direction: z.enum(['either', 'up', 'down']).default('either').meta({ title: 'Direction', widget: 'select' }),
  strict: z.boolean().optional().meta({
    title: 'Exclude the threshold',
    widget: 'toggle',
    description: 'As in “more than 5 %”: a move that equals “Min change” does not pass.',
    advanced: true,
  }),
})

const DIRECTIONS = {
  either: { verb: 'moved', signs: [-1, 1] },
  up: { verb: 'rose', signs: [1] },
  down: { verb: 'fell', signs: [-1] },
} as const

/** A move away from 0 exceeds any percentage. It is reported with this size, because it is the whole of the new value. */
const PERCENT_FROM_ZERO = '100'

export default defineBrick({
  id: 'change',
  version: 2,
  migrate,
  kind: 'state',
  title: 'Change over time',
  summary: 'Continues when a value changes by a given percentage within a time window, such as 10 % in an hour.',
  keywords: ['crash', 'spike', 'pump', 'dump', 'window', 'sudden', 'volatility', 'rate of change'],
  icon: 'percent',
  needs: [],
  config,
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: ({ inputs }) => ({ moved: 'signal', value: inputs.value ? formatType(inputs.value) : 'decimal', percent: 'decimal' }),
  stateful: true,
  state: {
    accumulatingOutputs: ['percent'],
    comparisonWindow: ({ windowMs }) => ({ withinMs: windowMs, path: 'windowMs' }),
  },
  flow: { withheldOutputs: ['value', 'percent'] },
  summaryPhrase: ({ percent, windowMs, direction, strict }) =>
    `continue when it ${DIRECTIONS[direction].verb} by ${strict ? 'more than ' : ''}${percent}\u00a0% within ${formatDuration(windowMs)}`,
  editor: {
    autoWireHints: { aside: ['percent'] },
    subtitle: ({ percent, windowMs, strict }) => `${strict ? '> ' : ''}${percent}\u00a0% in ${formatDuration(windowMs)}`,
    rows: ({ direction }) => [{ label: 'Direction', value: direction }],
  },
  codes: {
    window_short: {
      title: 'Runs are further apart than the window',
      cause:
        'The Change over time and Time-weighted average bricks need at least two runs within their time window. This workflow’s runs are further apart than that window.',
      remedy: 'Run more often, or widen the window.',
    },
  },
  execute(context) {
    const { config, inputs, state, remember, explain } = context
    const { percent, windowMs, direction, strict } = config
    const { value } = inputs
    const nowMs = eventTimeMs(context)
    const amount = amountOf(value)
    if (value === undefined || amount === undefined)
      throw new Fault('input_missing', 'No number arrived at Change over time.', { remedy: 'Wire a decimal or a price to it.' })
    const now = { atMs: nowMs, amount }
    const history = historySchema.safeParse(state).data ?? []
    const isHeld = samplingOf(context) === 'every-change'
    const earlier = samplesInWindow(isHeld ? extendNewestSample(history, nowMs) : history, nowMs, windowMs)
    const nonZero = earlier.filter((one) => one.amount !== '0')
    const { verb, signs } = DIRECTIONS[direction]
    const name = context.inputName?.('value')
    const subject = name === undefined ? '' : `${name} `
    // A base other than 0 comes first, because it gives a real percentage.
    for (const [samples, sign] of [nonZero, earlier].flatMap((samples) => signs.map((sign) => [samples, sign] as const))) {
      const from = extremeSample(samples, sign === 1 ? -1 : 1)
      if (!from || !hasMoved(from, now, sign, config)) continue
      const isFromZero = from.amount === '0'
      const size = absolute(
        readDecimal(isFromZero ? PERCENT_FROM_ZERO : (percentOff(readDecimal(amount), readDecimal(from.amount)) ?? percent)),
      )
      const moved = writeDecimal(rescale(multiply(size, readDecimal(String(sign))), 4))
      remember([now])
      const move = isFromZero ? `from 0 to ${amount}` : `${moved}\u00a0% from ${from.amount}`
      explain(`${subject}changed ${move} in ${formatDuration(Math.max(0, nowMs - from.atMs))}`)
      return { moved: true, value, percent: moved }
    }
    remember(appendSample(earlier, now, windowMs))
    explain(
      `${earlier.length > 0 ? `${subject}${verb} by ${strict ? 'at most' : 'less than'} ${percent}\u00a0%` : 'nothing to compare with'} within ${formatDuration(windowMs)}`,
    )
    return {}
  },
})

function hasMoved(from: Sample, to: Sample, sign: -1 | 1, { percent, strict }: z.output<typeof config>): boolean {
  const base = readDecimal(from.amount)
  const signedChange = multiply(subtract(readDecimal(to.amount), base), readDecimal(String(100 * sign)))
  const order = compareDecimals(signedChange, multiply(absolute(base), readDecimal(percent)))
  return signedChange.coefficient > 0n && (strict ? order > 0 : order >= 0)
}
