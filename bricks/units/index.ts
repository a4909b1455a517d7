import {
  amountOf,
  asOptionalAs,
  type ConfigIssue,
  defineBrick,
  divide,
  Fault,
  type InputTypes,
  orMissing,
  passMissing,
  readDecimal,
  withoutOption,
  writeDecimal,
} from '../kit'
import { describeRoundedToZero } from '../kit/numbers/amounts'
import { type UnitsConfig, unitsConfig } from './config'
import { convertUnit, measureOf, UNIT_NAMES } from './measures'
import { migrate } from './migrate'
import { checkPrice, priceType } from './price'

export default defineBrick({
  id: 'units',
  version: 2,
  kind: 'transform',
  title: 'Convert units',
  summary: 'Converts a quantity, or a price per unit, to another unit of measurement.',
  keywords: [
    'celsius',
    'fahrenheit',
    'kelvin',
    'temperature',
    'kilometre',
    'km',
    'mile',
    'metre',
    'meter',
    'foot',
    'feet',
    'inch',
    'kilogram',
    'kg',
    'pound',
    'ounce',
    'gram',
    'mph',
    'hour',
    'minute',
    'measure',
    'length',
    'weight',
    'speed',
    'energy',
    'kwh',
    'volume',
    'barrel',
    'litre',
  ],
  icon: 'ruler',
  needs: [],
  config: unitsConfig,
  inputs: { value: { title: 'Value', accepts: orMissing(['decimal', 'price']) } },
  outputs: ({ config, inputs }) => ({
    value: asOptionalAs(inputs.value, isPerUnit(config) ? priceType(withoutOption(inputs.value), config) : `decimal(${config.to})`),
  }),
  check: ({ config, inputs }) => {
    const issues = checkUnits(config, inputs)
    return issues.length > 0 ? issues : checkPrice(config, withoutOption(inputs.value))
  },
  migrate,
  summaryPhrase: (config) =>
    isPerUnit(config)
      ? `convert a price per ${config.from} to a price per ${config.to}`
      : `convert ${UNIT_NAMES[config.from]} to ${UNIT_NAMES[config.to]}`,
  editor: {
    subtitle: (config) => (isPerUnit(config) ? `per ${config.from} → per ${config.to}` : `${config.from} → ${config.to}`),
    rows: ({ from, to, decimals }) => [
      { label: 'From', value: UNIT_NAMES[from] ?? from },
      { label: 'To', value: UNIT_NAMES[to] ?? to },
      { label: 'Decimals', value: String(decimals) },
    ],
  },
  codes: {
    units_apart: {
      title: 'The units measure different things',
      cause: '“From” and “To” measure different things, such as length and weight, or the wired value is not in the “From” unit.',
      remedy: 'Choose two units of the same kind, and set “From” to the unit of the value.',
    },
    price_or_quantity: {
      title: 'A price is not a quantity',
      cause:
        'The wired value does not match “Value type”: one is a price per unit, and the other is a quantity. The two convert in opposite directions.',
      remedy: 'Set “Value type” to a price per unit or to a quantity.',
    },
    too_cold: {
      title: 'The temperature is below absolute zero',
      cause: 'The temperature is physically impossible, so its unit is wrong or its source is broken.',
      remedy: 'Check which unit the source uses.',
    },
  },
  execute({ config, inputs, explain }) {
    const { from, to, decimals, rounding } = config
    const missing = passMissing(inputs.value, 'value')
    if (missing) return missing
    const amount = amountOf(inputs.value)
    if (amount === undefined)
      throw new Fault('input_missing', 'No number arrived at Convert units.', { remedy: 'Wire a decimal to its input.' })
    // A price per unit is converted by the inverse factor.
    const { numerator, denominator, isBelowAbsoluteZero } = isPerUnit(config)
      ? convertUnit(readDecimal(amount), to, from)
      : convertUnit(readDecimal(amount), from, to)
    if (isBelowAbsoluteZero)
      throw new Fault('too_cold', `${amount} ${UNIT_NAMES[from]} is colder than absolute zero.`, {
        remedy: 'Check which unit the source uses.',
      })
    const value = writeDecimal(divide(numerator, denominator, decimals, rounding))
    const roundingWarning = isPerUnit(config) ? describeRoundedToZero(amount, value) : undefined
    if (roundingWarning !== undefined) explain(roundingWarning)
    return { value }
  },
})

const isPerUnit = ({ valueIs }: UnitsConfig): boolean => valueIs === 'price'

function checkUnits({ from, to }: UnitsConfig, inputs: InputTypes): ConfigIssue[] {
  if (measureOf(from) !== measureOf(to))
    return [
      {
        code: 'units_apart',
        path: 'to',
        message: `${UNIT_NAMES[from]} measure ${measureOf(from)}, but ${UNIT_NAMES[to]} measure ${measureOf(to)}.`,
      },
    ]
  const value = withoutOption(inputs.value)
  const inputUnit = value?.kind === 'decimal' ? value.unit : undefined
  if (inputUnit === undefined || inputUnit === from || measureOf(inputUnit) === undefined) return []
  const sameMeasure = measureOf(inputUnit) === measureOf(to)
  return [
    {
      code: 'units_apart',
      path: 'from',
      message: `The value is in ${UNIT_NAMES[inputUnit]}, not in ${UNIT_NAMES[from]}.`,
      ...(sameMeasure ? { fix: { title: `Convert from ${UNIT_NAMES[inputUnit]}`, path: 'from', value: inputUnit } } : {}),
    },
  ]
}
