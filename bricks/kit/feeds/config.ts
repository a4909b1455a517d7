import * as z from 'zod'
import { blockSettings, decimalSetting, durationSetting, evmAddressSetting, evmChainSetting, ioSettings, pairSetting } from '..'

/** Settings of the feed read brick. */
export const feedReadConfig = z.object({
  chain: evmChainSetting().default('eip155:1').meta({ title: 'Chain', widget: 'chain', placeholder: 'eip155:1' }),
  kind: z.enum(['aggregator', 'pyth']).default('aggregator').meta({
    title: 'Feed type',
    widget: 'select',
    description: 'An aggregator with latestRoundData, such as a Chainlink feed, or the Pyth contract, which holds all Pyth prices.',
  }),
  // Chainlink’s ETH / USD on Ethereum.
  contract: evmAddressSetting()
    .default('0x5f4eC3Df9cbd43714FE2740f5E3616155c5b8419')
    .meta({ title: 'Contract', widget: 'contract', exampleDefault: 'endpoint', placeholder: '0x…' }),
  priceId: z
    .string()
    .regex(/^(?:0x[0-9a-fA-F]{64})?$/, 'Enter a price id: 0x and 64 hexadecimal digits.')
    .default('')
    .meta({ title: 'Price id', widget: 'text', placeholder: '0x…', description: 'The id of the Pyth price feed.' }),
  gives: z
    .enum(['price', 'decimal'])
    .default('price')
    .meta({ title: 'Output', widget: 'select', description: 'A price of the pair, or a plain number.' }),
  pair: pairSetting()
    .default('ETH/USD')
    .meta({ title: 'Pair', widget: 'pair', exampleDefault: 'value', description: 'Must match the pair in the feed’s description.' }),
  maxAgeMs: durationSetting(1000, 604_800_000).default(3_900_000).meta({
    title: 'Max age',
    widget: 'duration',
    unit: 'ms',
    description: 'An older answer is rejected as stale. Use the feed’s heartbeat plus a margin.',
  }),
  ageBy: z.enum(['now', 'block']).default('now').meta({
    title: 'Measure age from',
    widget: 'select',
    description: '“now” uses the worker’s clock, which also detects a halted chain. “block” uses the block’s timestamp.',
    advanced: true,
  }),
  maxConfidence: decimalSetting().default('1').meta({
    title: 'Max uncertainty',
    widget: 'number',
    unit: '%',
    description: 'Pyth’s confidence interval, as a percentage of the price.',
    advanced: true,
  }),
  sequencer: evmAddressSetting().default('').meta({
    title: 'Sequencer feed',
    widget: 'contract',
    placeholder: '0x…',
    description: 'On a rollup: the address of the sequencer uptime feed. Leave empty to skip the check.',
    advanced: true,
  }),
  graceMs: durationSetting(0, 86_400_000).default(3_600_000).meta({
    title: 'Grace period',
    widget: 'duration',
    unit: 'ms',
    description: 'How long to wait after a sequencer outage.',
    advanced: true,
  }),
  checkDescription: z.boolean().default(true).meta({
    title: 'Check pair',
    widget: 'toggle',
    description: 'Rejects a feed whose description names another pair.',
    advanced: true,
  }),
  ...blockSettings(),
  ...ioSettings({ timeoutMs: 3000 }),
  checkLimits: z.boolean().default(true).meta({
    title: 'Check limits',
    widget: 'toggle',
    description: 'Rejects an answer at or beyond the aggregator’s minAnswer or maxAnswer.',
    advanced: true,
  }),
  limitMargin: decimalSetting().default('0').meta({
    title: 'Limit margin',
    widget: 'number',
    unit: '%',
    description: 'Also rejects an answer this close to a limit. A feed can stop updating just before it reaches one.',
    advanced: true,
  }),
})

/** Settings of the feed read brick, with defaults applied. */
export type FeedReadConfig = z.output<typeof feedReadConfig>
