import * as z from 'zod'
import { decimalSetting, durationSetting, isDecimal, pairSetting } from '../kit'
import { httpUrl } from '../kit/standards/url/http-url'

/** The markets that can be watched. */
export const MARKET_IDS = ['coinbase', 'kraken', 'bitstamp', 'okx'] as const

/** Settings of the price-move trigger. */
export const priceMoveConfig = z.object({
  source: z
    .enum([...MARKET_IDS, 'url'])
    .default('coinbase')
    .meta({
      title: 'Source',
      widget: 'select',
      description: 'The market or URL to poll. It only triggers the run: workers read their own sources.',
    }),
  pair: pairSetting().default('ETH/USD').meta({ title: 'Pair', widget: 'pair', exampleDefault: 'value' }),
  url: z
    .union([z.literal(''), httpUrl('Enter a full URL, such as https://api.example.com/price.').max(2000)])
    .default('')
    .meta({ title: 'URL', widget: 'url', placeholder: 'https://api.example.com/price' }),
  path: z
    .string()
    .min(1)
    .max(2000)
    .default('$.price')
    .meta({ title: 'Path', widget: 'path', exampleDefault: 'value', description: 'The JSONPath of the price in the response.' }),
  percent: decimalSetting().default('1').meta({ title: 'Deviation threshold', widget: 'number', unit: '%' }),
  everyMs: durationSetting(5000, 86_400_000).default(15_000).meta({ title: 'Poll interval', widget: 'duration', unit: 'ms' }),
  reference: z
    .string()
    .refine((text) => text === '' || (isDecimal(text) && !/^-|^0$/.test(text)), 'Enter a price such as 1 or 3482.24, or leave it empty.')
    .default('')
    .meta({
      title: 'Reference price',
      widget: 'text',
      placeholder: 'the first price seen',
      description: 'For example, 1 for a dollar stablecoin.',
      advanced: true,
    }),
  rearm: z.enum(['follow', 'return']).default('follow').meta({
    title: 'After triggering',
    widget: 'select',
    description: '“follow” measures from the price that triggered the run. “return” waits until the price is back near the reference.',
    advanced: true,
  }),
  rearmPercent: decimalSetting().default('0.5').meta({
    title: 'Reset within',
    widget: 'number',
    unit: '%',
    description: 'The trigger resets when the price is this close to the reference.',
    advanced: true,
  }),
  quietMs: durationSetting(0, 86_400_000).default(60_000).meta({ title: 'Cooldown', widget: 'duration', unit: 'ms', advanced: true }),
  demo: z
    .boolean()
    .default(false)
    .meta({ title: 'Demo market', widget: 'toggle', description: 'Polls simulated prices, which work offline.' }),
})

/** Settings of the price-move trigger, with defaults applied. */
export type PriceMoveConfig = z.output<typeof priceMoveConfig>
