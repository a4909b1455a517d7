import * as z from 'zod'
import { blockSettings, evmAddressSetting, evmChainSetting, ioSettings, unitSetting } from '../kit'

/** The function that every AggregatorV3 feed implements. */
const LATEST_ROUND =
  'latestRoundData() returns (uint80 roundId, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)'

/** The block range that the free plans of RPC providers allow in one log query. */
const FREE_PLAN_BLOCK_RANGE = 5

/** Settings of the EVM read brick. */
export const evmReadConfig = z.object({
  chain: evmChainSetting().default('eip155:31337').meta({ title: 'Chain', widget: 'chain', placeholder: 'eip155:1' }),
  mode: z.enum(['call', 'balance', 'logs', 'block']).default('block').meta({
    title: 'Reads',
    widget: 'select',
    description: 'A function’s result (eth_call), an account’s native balance, a contract’s event logs, or only the block.',
  }),
  contract: evmAddressSetting().default('').meta({ title: 'Contract', widget: 'contract', placeholder: '0x…' }),
  function: z.string().max(1000).default(LATEST_ROUND).meta({
    title: 'Function',
    widget: 'abi-function',
    exampleDefault: 'value',
    abi: 'read',
    placeholder: 'balanceOf(address owner) returns (uint256)',
    description: 'The signature, including return types. Each parameter becomes a port.',
  }),
  args: z.record(z.string(), z.string().max(2000)).default({}).meta({
    title: 'Arguments',
    widget: 'map',
    description: 'Values for parameters that are not wired. Write a list or a tuple as [1, 2].',
    advanced: true,
  }),
  account: evmAddressSetting()
    .default('')
    .meta({ title: 'Account', widget: 'contract', placeholder: '0x…', description: 'Used if the “Account” input is not wired.' }),
  event: z.string().max(1000).default('Transfer(address indexed from, address indexed to, uint256 value)').meta({
    title: 'Event',
    widget: 'abi-function',
    exampleDefault: 'value',
    abi: 'event',
    description: 'The event’s Solidity signature.',
  }),
  topics: z
    .record(z.string(), z.string().max(200))
    .default({})
    .meta({ title: 'Filter', widget: 'map', description: 'An indexed parameter and the value it must have.', advanced: true }),
  blocks: z
    .int()
    .min(1)
    .max(10_000)
    .default(FREE_PLAN_BLOCK_RANGE)
    .meta({ title: 'Block range', widget: 'number', unit: 'blocks', description: 'How many blocks to search back.', advanced: true }),
  maxLogs: z
    .int()
    .min(1)
    .max(1000)
    .default(100)
    .meta({ title: 'Max events', widget: 'number', unit: 'events', description: 'The brick fails if it finds more.', advanced: true }),
  decimals: z
    .int()
    .min(0)
    .max(77)
    .default(0)
    .meta({ title: 'Decimals', widget: 'number', description: 'The decimals of the amounts read. Native balances always have 18.' }),
  decimalsOf: z.record(z.string(), z.int().min(0).max(77)).default({}).meta({
    title: 'Decimals by name',
    widget: 'map',
    description: 'Overrides “Decimals” for a result, or sets them for a parameter.',
    advanced: true,
  }),
  unit: unitSetting().meta({
    title: 'Unit',
    widget: 'text',
    placeholder: 'ETH',
    description: 'Applies if the result is a single number.',
    advanced: true,
  }),
  ...blockSettings(),
  ...ioSettings({ timeoutMs: 3000 }),
})

/** Settings of the EVM read brick, with defaults applied. */
export type EvmReadConfig = z.output<typeof evmReadConfig>
