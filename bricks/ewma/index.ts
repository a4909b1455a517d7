import * as z from 'zod'
import { amountOf, DIVISION_SCALE, defineBrick, durationSetting, Fault, formatDuration, isDecimal, rescale, writeDecimal } from '../kit'
import { computedType, describeRoundedToZero, withAmount } from '../kit/numbers/amounts'
import { eventTimeMs, samplingOf } from '../kit/time/event-time'
import { migrate } from './migrate'
import { addChange, addSample, memorySchema } from './smooth'

const config = z.object({
  by: z.enum(['half-life', 'alpha']).default('half-life').meta({
    title: 'Weighted by',
    widget: 'select',
    description: '“half life” weights by the time between runs. “alpha” gives every run the same weight.',
  }),
  halfLifeMs: durationSetting(1000, 31_536_000_000).default(3_600_000).meta({
    title: 'Half-life',
    widget: 'duration',
    unit: 'ms',
    description: 'A value’s weight halves after this long.',
  }),
  alpha: z
    .string()
    .refine((text) => isDecimal(text) && /^(?:1|0\.\d+)$/.test(text), 'Use a number above 0 and at most 1, such as 0.2.')
    .default('0.2')
    .meta({ title: 'Alpha', widget: 'number', description: 'The weight of the new value in each run.' }),
  digits: z
    .int()
    .min(0)
    .max(36)
    .default(18)
    .meta({ title: 'Decimals', widget: 'number', description: 'The result is rounded half to even.', advanced: true }),
})

type Config = z.output<typeof config>

export default defineBrick({
  id: 'ewma',
  version: 2,
  migrate,
  kind: 'state',
  title: 'Exponential average',
  summary: 'Smooths a value with an exponentially weighted moving average.',
  keywords: ['average', 'smooth', 'ema', 'moving average'],
  icon: 'scale',
  needs: [],
  config,
  settingConditions: { halfLifeMs: { by: ['half-life'] }, alpha: { by: ['alpha'] } },
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: ({ inputs }) => ({ value: computedType(inputs.value) }),
  stateful: true,
  state: { averages: true },
  summaryPhrase: (settings) => `smooth it with ${weightOf(settings)}`,
  editor: {
    subtitle: (settings) => weightOf(settings),
  },
  execute(context) {
    const { config, inputs, state, remember, explain } = context
    const { value } = inputs
    const amount = amountOf(value)
    if (value === undefined || amount === undefined)
      throw new Fault('input_missing', 'No number arrived at Exponential average.', { remedy: 'Wire a decimal or a price to it.' })
    const last = memorySchema.safeParse(state).data
    if (!last) explain('first value')
    const timeMs = eventTimeMs(context)
    const previousHeld = config.by === 'half-life' && samplingOf(context) === 'every-change'
    const { average: smooth, ...pending } = (previousHeld ? addChange : addSample)(config, last, amount, timeMs)
    remember({ amount: writeDecimal(rescale(smooth, DIVISION_SCALE)), timeMs: Math.max(timeMs, last?.timeMs ?? timeMs), ...pending })
    const rounded = writeDecimal(rescale(smooth, config.digits))
    const roundingWarning = describeRoundedToZero(writeDecimal(smooth), rounded)
    if (roundingWarning !== undefined) explain(roundingWarning)
    return { value: withAmount(value, rounded) }
  },
})

const weightOf = ({ by, alpha, halfLifeMs }: Config): string =>
  by === 'alpha' ? `alpha ${alpha}` : `a half-life of ${formatDuration(halfLifeMs)}`
