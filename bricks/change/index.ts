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
import { extend, historySchema, type Sample, utmost, within } from './history'

const config = z.object({
  percent: decimalSetting().default('10').meta({ title: 'By at least', widget: 'number', unit: '%' }),
  windowMs: durationSetting(60_000, 2_592_000_000).default(3_600_000).meta({ title: 'Within', widget: 'duration', unit: 'ms' }),
  direction: z.enum(['either', 'up', 'down']).default('either').meta({ title: 'Direction', widget: 'select' }),
})

const DIRECTIONS = {
  either: { verb: 'moved', signs: [-1, 1] },
  up: { verb: 'rose', signs: [1] },
  down: { verb: 'fell', signs: [-1] },
} as const

export default defineBrick({
  id: 'change',
  version: 1,
  kind: 'state',
  title: 'Change over time',
  summary: 'Goes on when a value has moved by some percent within a time, such as 10 % in an hour.',
  keywords: ['crash', 'spike', 'pump', 'dump', 'window', 'sudden'],
  icon: 'percent',
  needs: [],
  config,
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: ({ inputs }) => ({ moved: 'signal', value: inputs.value ? formatType(inputs.value) : 'decimal', percent: 'decimal' }),
  onward: { aside: ['percent'] },
  stateful: true,
  compares: ({ windowMs }) => ({ withinMs: windowMs, path: 'windowMs' }),
  words: ({ percent, windowMs, direction }) =>
    `go on when it ${DIRECTIONS[direction].verb} by ${percent}\u00a0% within ${formatDuration(windowMs)}`,
  subtitle: ({ percent, windowMs }) => `${percent}\u00a0% in ${formatDuration(windowMs)}`,
  rows: ({ direction }) => [{ label: 'Direction', value: direction }],
  codes: {
    window_short: {
      title: 'Runs are further apart than the window',
      cause: 'Change over time compares the values of runs within its window, and no two runs fall into one.',
      remedy: 'Run more often, or widen the window.',
    },
  },
  execute({ config: { percent, windowMs, direction }, inputs: { value }, nowMs, state, remember, explain }) {
    const amount = amountOf(value)
    if (value === undefined || amount === undefined)
      throw new Fault('input_missing', 'No number arrived at Change over time.', { remedy: 'Wire a decimal or a price to it.' })
    const now = { atMs: nowMs, amount }
    const earlier = within(historySchema.safeParse(state).data ?? [], nowMs, windowMs)
    // Nothing is a percentage of zero.
    const bases = earlier.filter((one) => one.amount !== '0')
    const { verb, signs } = DIRECTIONS[direction]
    for (const sign of signs) {
      const from = utmost(bases, sign === 1 ? -1 : 1)
      if (!from || !hasMoved(from, now, sign, percent)) continue
      const size = absolute(readDecimal(percentOff(readDecimal(amount), readDecimal(from.amount)) ?? percent))
      const moved = writeDecimal(rescale(multiply(size, readDecimal(String(sign))), 4))
      remember([now])
      explain(`${moved}\u00a0% from ${from.amount}, in ${formatDuration(Math.max(0, nowMs - from.atMs))}`)
      return { moved: true, value, percent: moved }
    }
    remember(extend(earlier, now, windowMs))
    explain(`${bases.length > 0 ? `${verb} by less than ${percent}\u00a0%` : 'nothing to compare with'} within ${formatDuration(windowMs)}`)
    return {}
  },
})

function hasMoved(from: Sample, to: Sample, sign: -1 | 1, percent: string): boolean {
  const base = readDecimal(from.amount)
  const way = multiply(subtract(readDecimal(to.amount), base), readDecimal(String(100 * sign)))
  return way.coefficient > 0n && compareDecimals(way, multiply(absolute(base), readDecimal(percent))) >= 0
}
