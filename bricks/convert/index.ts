import { defineBrick, passMissing } from '../kit'
import { convert } from './apply'
import { type ConvertConfig, convertConfig } from './config'
import { checkTypes, outputsOf, portsOf } from './types'

export default defineBrick({
  id: 'convert',
  version: 1,
  kind: 'transform',
  title: 'Convert',
  summary: 'Converts a number to another currency, unit or number of decimals.',
  keywords: [
    'inverse',
    'invert',
    'currency',
    'exchange rate',
    'wei',
    'gwei',
    'satoshi',
    'usd',
    'eur',
    'decimals',
    'base units',
    'formatunits',
    'parseunits',
  ],
  icon: 'arrow-left-right',
  needs: [],
  config: convertConfig,
  settingConditions: {
    unit: { to: ['rate', 'unit', 'from-raw', 'to-raw'] },
    pair: { to: ['price'] },
    rateIs: { to: ['rate'] },
    rounding: { to: convertConfig.shape.to.unwrap().options.filter((mode) => mode !== 'from-raw') },
  },
  inputs: portsOf,
  outputs: ({ config, inputs }) => outputsOf(config, inputs),
  check: ({ config, inputs }) => checkTypes(config, inputs),
  data: {
    products: ({ to }) => (to === 'inverse' ? [{ factors: [['value', -1]], isScaled: false }] : undefined),
    followsEachInput: () => true,
    decimalShift: ({ to, decimals = 0 }) => {
      if (to === 'to-raw') return { places: decimals, without: { path: 'to', value: 'scale' } }
      return to === 'rate' || to === 'inverse' || to === 'from-raw' ? undefined : { places: 0 }
    },
  },
  summaryPhrase: describe,
  editor: {
    subtitle: describe,
    rows: (config) => [
      { label: 'Convert', value: describe(config) },
      ...(config.decimals === undefined ? [] : [{ label: 'Decimals', value: String(config.decimals) }]),
    ],
  },
  codes: {
    rate_does_not_meet: {
      title: 'The rate does not match the value',
      cause:
        'The rate must have exactly one currency in common with the value. This rate shares no currency or both currencies with the value, or the currencies of the rate or the value are unknown.',
      remedy: 'Wire a rate that shares one currency with the value: USDT/USD turns USDT into USD.',
    },
    convert_unit: {
      title: 'The unit is missing or wrong',
      cause: 'The result’s unit is not set, or contradicts the inputs.',
      remedy: 'Set the unit that the message names.',
    },
    decimals_missing: {
      title: 'The decimals are not set',
      cause: 'Converting from or to base units needs the number of decimals, and there is no safe default.',
      remedy: 'Set Decimals as the token or feed states it: 18 for wei, 6 for USDC.',
    },
    price_undated: {
      title: 'The price has no timestamp',
      cause: 'No time is wired, so the price gets the run’s time, and a stale number looks fresh.',
      remedy: 'Wire the source’s own timestamp to “Time”.',
    },
    bad_rate: {
      title: 'The rate is zero or negative',
      cause: 'The exchange rate is zero or negative, which means that its source is broken.',
      remedy: 'Check the rate on the run’s page, and use another source.',
    },
  },
  execute: ({ config, inputs, nowMs }) => passMissing(inputs.value, 'value') ?? { value: convert(config, inputs, nowMs) },
})

function describe({ to, unit, pair, decimals }: ConvertConfig): string {
  switch (to) {
    case 'rate':
      return unit === '' ? 'convert by a rate' : `convert to ${unit} by a rate`
    case 'inverse':
      return 'take the inverse'
    case 'amount':
      return 'take the amount of the price'
    case 'plain':
      return 'drop the unit'
    case 'unit':
      return `set its unit to ${unit}`
    case 'price':
      return `treat it as ${pair}`
    case 'scale':
      return decimals === undefined ? 'remove its fixed decimals' : `write it with ${decimals} decimals`
    case 'from-raw':
      return `read an integer with ${decimals ?? '?'} decimals`
    case 'to-raw':
      return `write an integer with ${decimals ?? '?'} decimals`
  }
}
