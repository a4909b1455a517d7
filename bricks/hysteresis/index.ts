import * as z from 'zod'
import { amountOf, type ConfigIssue, compareDecimals, defineBrick, Fault, readDecimal, signedDecimalSetting, withName } from '../kit'

const config = z.object({
  upper: signedDecimalSetting()
    .default('3000')
    .meta({ title: 'On at', widget: 'number', exampleDefault: 'value', description: 'Switches on at this value or beyond.' }),
  lower: signedDecimalSetting()
    .default('2900')
    .meta({ title: 'Off at', widget: 'number', exampleDefault: 'value', description: 'Switches off when the value returns here.' }),
  falling: z.boolean().optional().meta({
    title: 'Trigger on low values',
    widget: 'toggle',
    description: 'Switches on when the value falls to “On at”, such as a balance that runs low. “Off at” must then be higher.',
  }),
  strict: z.boolean().optional().meta({
    title: 'Exclude “On at”',
    widget: 'toggle',
    description: 'Switches on only beyond “On at”, as in “above 50”. An equal value does not switch on.',
  }),
  atFirst: z.enum(['off', 'on']).default('off').meta({ title: 'Initial state', widget: 'select' }),
})

type Config = z.output<typeof config>

const stateSchema = z.object({ on: z.boolean() })

export default defineBrick({
  id: 'hysteresis',
  version: 1,
  kind: 'state',
  title: 'Hysteresis',
  summary: 'Switches on at one threshold and off at another, so that an alert does not flap.',
  keywords: [
    'threshold',
    'limit',
    'alarm',
    'crossed',
    'above',
    'below',
    'falls',
    'drops',
    'under',
    'over',
    'once',
    'alert',
    'debounce',
    'flapping',
  ],
  icon: 'gauge',
  needs: [],
  config,
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: { on: 'bool', turnedOn: 'signal', turnedOff: 'signal' },
  stateful: true,
  check: ({ config }) => checkThresholds(config),
  codes: {
    bad_thresholds: {
      title: 'The thresholds are in the wrong order',
      cause: '“Off at” is on the wrong side of “On at”, or equal to it.',
      remedy: 'Set “Off at” below “On at”, or above it if “Trigger on low values” is on.',
    },
  },
  summaryPhrase: ({ upper, lower, strict, falling }) =>
    `switch on ${strict ? (falling ? 'below' : 'above') : 'at'} ${upper} and off at ${lower}`,
  editor: {
    searchPresets: [
      { terms: ['above', 'over'], settings: { strict: true } },
      { terms: ['below', 'under'], settings: { falling: true, strict: true, upper: '2900', lower: '3000' } },
      { terms: ['at most', 'falls', 'drops'], settings: { falling: true, upper: '2900', lower: '3000' } },
    ],
    autoWireHints: { aside: ['on'] },
    subtitle: (config) => `On ${signs(config).on} ${config.upper}, off ${signs(config).off} ${config.lower}`,
    rows: ({ atFirst }) => [{ label: 'Initial state', value: atFirst }],
  },
  execute({ config, inputs, inputName, state, remember, explain }) {
    const amount = amountOf(inputs.value)
    if (amount === undefined)
      throw new Fault('input_missing', 'No number arrived at Hysteresis.', { remedy: 'Wire a decimal or a price to it.' })
    const known = stateSchema.safeParse(state)
    const wasOn = known.success ? known.data.on : config.atFirst === 'on'
    const { on, reason } = decide(amount, wasOn, config, inputName?.('value'))
    remember({ on })
    explain(reason)
    if (on === wasOn) return { on }
    return on ? { on, turnedOn: true } : { on, turnedOff: true }
  },
})

const signs = ({ falling, strict }: Pick<Config, 'falling' | 'strict'>) =>
  falling ? { on: strict ? '<' : '≤', off: '≥' } : { on: strict ? '>' : '≥', off: '≤' }

/** Compares a value with a threshold in the direction that switches on. The result is positive beyond the threshold, and 0 at it. */
const compareToThreshold = (value: string, level: string, { falling }: Pick<Config, 'falling'>): number =>
  compareDecimals(readDecimal(value), readDecimal(level)) * (falling ? -1 : 1)

function decide(amount: string, wasOn: boolean, config: Config, name: string | undefined): { on: boolean; reason: string } {
  const { upper, lower } = config
  const { on, off } = signs(config)
  const shown = withName(name, amount)
  const order = compareToThreshold(amount, upper, config)
  if (order > 0 || (order === 0 && !config.strict)) return { on: true, reason: `${shown} ${on} ${upper}: ${wasOn ? 'stays' : 'turns'} on` }
  if (compareToThreshold(amount, lower, config) <= 0)
    return { on: false, reason: `${shown} ${off} ${lower}: ${wasOn ? 'turns' : 'stays'} off` }
  if (order === 0)
    return { on: wasOn, reason: `${shown} is not ${config.falling ? 'below' : 'above'} ${upper}: stays ${wasOn ? 'on' : 'off'}` }
  const [least, most] = config.falling ? [upper, lower] : [lower, upper]
  return { on: wasOn, reason: `${shown} is between ${least} and ${most}: stays ${wasOn ? 'on' : 'off'}` }
}

function checkThresholds(config: Config): ConfigIssue[] {
  const { upper, lower, falling = false } = config
  const order = compareToThreshold(lower, upper, config)
  if (order < 0 || (order === 0 && config.strict)) return []
  return [
    {
      code: 'bad_thresholds',
      message: `“Off at” (${lower}) must be ${falling ? 'higher' : 'lower'} than “On at” (${upper}).`,
      path: 'lower',
      ...(order > 0
        ? { fix: { title: falling ? 'Trigger on high values' : 'Trigger on low values', path: 'falling', value: !falling } }
        : {}),
    },
  ]
}
