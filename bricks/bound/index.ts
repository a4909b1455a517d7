import * as z from 'zod'
import {
  asOptionalAs,
  type ConfigIssue,
  compareDecimals,
  defineBrick,
  formatType,
  type InputTypes,
  isDecimal,
  orMissing,
  passMissing,
  readDecimal,
  signedDecimalSetting,
  withoutOption,
} from '../kit'
import { boundValue } from './apply'

const limit = () => z.string().refine((text) => text === '' || isDecimal(text), 'Use a plain number such as -0.5, or leave it empty.')

const config = z.object({
  min: limit().default('0').meta({ title: 'Min', widget: 'number', placeholder: 'no limit', description: 'Leave empty for no limit.' }),
  max: limit().default('').meta({ title: 'Max', widget: 'number', placeholder: 'no limit', description: 'Leave empty for no limit.' }),
  outside: z.enum(['clamp', 'fault', 'replace']).default('fault').meta({
    title: 'If out of range',
    widget: 'select',
    description: '“clamp” outputs the nearer limit, “fault” fails so that the worker abstains, and “replace” outputs a fixed value.',
  }),
  replacement: signedDecimalSetting().default('0').meta({ title: 'Replace with', widget: 'number' }),
})

type Config = z.output<typeof config>

export default defineBrick({
  id: 'bound',
  version: 1,
  kind: 'transform',
  title: 'Bound',
  summary: 'Checks that a number is within a range, and fails, clamps or replaces it otherwise.',
  keywords: ['clamp', 'min', 'max', 'limit', 'range', 'sanity check', 'circuit breaker', 'guard'],
  icon: 'gauge',
  needs: [],
  config,
  settingConditions: { replacement: { outside: ['replace'] } },
  inputs: { value: { title: 'Value', accepts: orMissing(['decimal', 'price']) } },
  outputs: ({ inputs }) => ({
    value: inputs.value ? formatType(inputs.value) : 'decimal',
    within: asOptionalAs(inputs.value, 'bool'),
  }),
  check: ({ config, inputs }) => checkLimits(config, inputs),
  data: { decimalShift: () => ({ places: 0 }) },
  flow: {
    passesValue: ({ outside }) => outside === 'fault',
    limitsValue: true,
    valueRanges: ({ min, max, outside }) => (outside === 'replace' ? [] : [{ min, max }]),
  },
  summaryPhrase: describe,
  editor: {
    autoWireHints: { aside: ['within'] },
    subtitle: describeRange,
    rows: ({ outside, replacement }) => [
      { label: 'If out of range', value: { fault: 'refuse', clamp: 'use the limit', replace: `use ${replacement}` }[outside] },
    ],
  },
  codes: {
    out_of_bounds: {
      title: 'The number is out of range',
      cause: 'The number is below “Min” or above “Max”, and the brick is set to fail in that case.',
      remedy: 'Check the source of the number. If the number is correct, widen the range.',
    },
    bad_bounds: {
      title: 'The limits are invalid',
      cause: 'No limit is set, “Min” is above “Max”, or a limit has more decimals than the value.',
      remedy: 'Correct the limit that the message names.',
    },
  },
  execute({ config, inputs, inputName, explain }) {
    const missing = passMissing(inputs.value, 'value', 'within')
    if (missing) return missing
    const bounded = boundValue(inputs.value, config, inputName?.('value'))
    if (bounded.reason !== undefined) explain(bounded.reason)
    return { value: bounded.value, within: bounded.within }
  },
})

function describeRange({ min, max }: Config): string {
  if (min !== '' && max !== '') return `from ${min} to ${max}`
  if (min !== '') return `at least ${min}`
  return max === '' ? 'no limits' : `at most ${max}`
}

function describe({ min, max, outside, replacement }: Config): string {
  const beyond = [min !== '' && `below ${min}`, max !== '' && `above ${max}`].filter(Boolean).join(' or ')
  if (beyond === '') return 'keep it as it is'
  if (outside === 'clamp') return `replace a value ${beyond} with the limit`
  return outside === 'fault' ? `refuse a value ${beyond}` : `replace a value ${beyond} with ${replacement}`
}

function checkLimits({ min, max, outside, replacement }: Config, inputs: InputTypes): ConfigIssue[] {
  if (min === '' && max === '') return [{ code: 'bad_bounds', path: 'min', message: 'No limit is set. Set “Min”, “Max” or both.' }]
  if (min !== '' && max !== '' && compareDecimals(readDecimal(min), readDecimal(max)) > 0)
    return [{ code: 'bad_bounds', path: 'min', message: `“Min” (${min}) is above “Max” (${max}).` }]
  const type = withoutOption(inputs.value)
  const scale = type?.kind === 'decimal' ? type.scale : undefined
  const substitutes = outside === 'clamp' ? { min, max } : outside === 'replace' ? { replacement } : {}
  return Object.entries(substitutes)
    .filter(([, text]) => scale !== undefined && text !== '' && readDecimal(text).scale > scale)
    .map(([path, text]) => ({
      code: 'bad_bounds',
      path,
      message: `The value has at most ${scale} decimals, but ${text} has more.`,
    }))
}
