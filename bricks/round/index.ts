import * as z from 'zod'
import {
  amountOf,
  type ConfigIssue,
  decimalSetting,
  defineBrick,
  formatType,
  type InputTypes,
  orMissing,
  passMissing,
  readDecimal,
  roundingSetting,
  type WireType,
} from '../kit'
import { describeRoundedToZero } from '../kit/numbers/amounts'
import { roundValue } from './apply'
import { migrate } from './migrate'

const roundConfig = z.object({
  to: z
    .enum(['digits', 'step'])
    .default('digits')
    .meta({ title: 'Round to', widget: 'select', names: { digits: 'decimals' } }),
  // 18 digits are the usual precision on chains, so a new brick leaves such numbers unchanged.
  digits: z.int().min(0).max(36).default(18).meta({ title: 'Decimals', widget: 'number' }),
  step: decimalSetting().default('0.05').meta({
    title: 'Step',
    widget: 'number',
    placeholder: '0.05',
    description: 'The result is a multiple of the step. For 25 basis points, enter 0.0025.',
  }),
  rounding: roundingSetting().meta({
    title: 'Rounding',
    widget: 'select',
    description:
      '“half even” rounds to the nearest, and a tie to the even digit. “down” and “up” round towards and away from zero, “floor” and “ceil” to the lower and higher value.',
  }),
})

type Config = z.output<typeof roundConfig>

export default defineBrick({
  id: 'round',
  version: 2,
  kind: 'transform',
  title: 'Round',
  summary: 'Rounds a number to a number of decimals, or to a multiple of a step.',
  keywords: ['decimals', 'precision', 'truncate', 'floor', 'ceil', 'tick size'],
  icon: 'ruler',
  needs: [],
  config: roundConfig,
  settingConditions: { digits: { to: ['digits'] }, step: { to: ['step'] } },
  inputs: { value: { title: 'Value', accepts: orMissing(['decimal', 'price']) } },
  outputs: ({ config, inputs }) => ({ value: resultType(config, inputs) }),
  check: ({ config }) => checkStep(config),
  data: { decimalShift: () => ({ places: 0 }) },
  migrate,
  summaryPhrase: describe,
  editor: {
    subtitle: describe,
    rows: (config) => [{ label: 'Rounding', value: config.rounding.replace('-', ' ') }],
  },
  codes: {
    bad_step: {
      title: 'The step is zero',
      cause: 'A number cannot be rounded to a multiple of zero.',
      remedy: 'Set a step above zero, such as 0.05.',
    },
  },
  execute({ config, inputs, explain }) {
    const missing = passMissing(inputs.value, 'value')
    if (missing) return missing
    const value = roundValue(inputs.value, config)
    const roundingWarning = describeRoundedToZero(amountOf(inputs.value) ?? '0', amountOf(value) ?? '0')
    if (roundingWarning !== undefined) explain(roundingWarning)
    return { value }
  },
})

function describe({ to, digits, step }: Config): string {
  return to === 'digits' ? `round to ${digits} decimals` : `round to multiples of ${step}`
}

/** The output has the input’s type. A decimal with a unit also gets the new scale. */
function resultType(config: Config, { value }: InputTypes): string {
  if (!value) return 'decimal'
  const scaled = (type: WireType): WireType => {
    if (type.kind === 'optional') return { kind: 'optional', of: scaled(type.of) }
    if (type.kind !== 'decimal' || type.unit === undefined) return type
    return { kind: 'decimal', unit: type.unit, scale: config.to === 'digits' ? config.digits : readDecimal(config.step).scale }
  }
  return formatType(scaled(value))
}

function checkStep({ to, step }: Config): ConfigIssue[] {
  if (to === 'digits' || step !== '0') return []
  return [{ code: 'bad_step', path: 'step', message: 'The step is zero. Set one above zero, such as 0.05.' }]
}
