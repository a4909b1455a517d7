import * as z from 'zod'
import { evmAddressSetting, evmChainSetting } from '../kit'
import { MAX_SIGNATURE_LENGTH } from '../kit/abi/argument-ports'
import { LOCAL_CHAIN } from '../kit/chains/chain-id'
import { MAX_DECIMALS } from '../kit/numbers/amounts'
import { confirmedListSchema, ROUND_NAMERS } from '../kit/pay-list/schema'

/** The most calls in one report. */
export const MAX_CALLS = 50

/** The length of each period in seconds. An allowance with 0 never refills. */
export const PERIODS_S = { hour: 3600, day: 86_400, week: 604_800, '30-days': 2_592_000, never: 0 }

const argument = () => z.string().max(2000).optional()
const decimals = () => z.int().min(0).max(MAX_DECIMALS)

/** The max length of a fixed argument, as typed and as stored. */
export const MAX_ARGUMENT_LENGTH = 50_000

const callSchema = z.strictObject({
  action: z
    .enum(['transfer', 'pay', 'approve', 'function'])
    .default('transfer')
    .meta({
      title: 'Action',
      widget: 'select',
      names: { transfer: 'Send tokens', pay: 'Send coins', approve: 'Approve tokens', function: 'Call a function' },
    }),
  contract: z.string().max(200).default('').meta({ title: 'Contract', widget: 'contract' }),
  decimals: decimals().optional().meta({ title: 'Token decimals', widget: 'number', description: 'Most tokens have 18. USDC has 6.' }),
  to: argument().meta({ title: 'Recipient', widget: 'text' }),
  amount: argument().meta({ title: 'Amount', widget: 'text' }),
  signature: z
    .string()
    .max(MAX_SIGNATURE_LENGTH)
    .default('')
    .meta({ title: 'Function', widget: 'abi-function', abi: 'write', placeholder: 'deposit(uint256 assets, address receiver)' }),
  args: z.record(z.string(), z.string().max(MAX_ARGUMENT_LENGTH)).default({}).meta({ title: 'Arguments', widget: 'map' }),
  decimalsOf: z
    .record(z.string(), decimals())
    .default({})
    .meta({ title: 'Decimals', widget: 'map', description: 'Per parameter: with 6, 1.5 is sent as 1500000.' }),
  coins: argument().meta({ title: 'Coins', widget: 'text' }),
  allowance: z.string().max(100).default('').meta({
    title: 'Allowance',
    widget: 'text',
    description: 'The most to spend in one period. The chain enforces the sum for each asset.',
  }),
  gas: z.int().min(21_000).max(5_000_000).optional().meta({ title: 'Gas limit', widget: 'number', unit: 'gas' }),
})

/** Settings of the Safe calls brick, in the order of its form. */
export const safeCallsConfig = z.object({
  chain: evmChainSetting().default(LOCAL_CHAIN).meta({ title: 'Chain', widget: 'chain' }),
  safe: evmAddressSetting().default('').meta({
    title: 'Safe',
    widget: 'text',
    placeholder: '0x…',
    description: 'The Safe that pays. This brick is experimental and unaudited, so use a dedicated Safe with a small balance.',
  }),
  job: z.string().max(100).default('').meta({
    title: 'Job name',
    widget: 'text',
    description: 'The chain keeps paid ids and spending under this name. With another name, every id is paid again.',
  }),
  forEach: z.boolean().default(false).meta({ title: 'For each item of a list', widget: 'toggle' }),
  idField: z.string().max(200).default('').meta({
    title: 'Id field',
    widget: 'text',
    description: 'The field that identifies an item, such as id. Each id is paid once, however often it is listed.',
  }),
  rounds: z
    .enum(ROUND_NAMERS)
    .default('none')
    .meta({
      title: 'Rounds',
      widget: 'select',
      names: { none: 'None: pay each id only once', form: 'I name each round in a Form', column: 'A column names the round' },
      description:
        'For a list that pays the same people again, such as salaries. Each id is paid once in each round, such as “January 2027”.',
    }),
  roundField: z.string().max(200).default('').meta({
    title: 'Round column',
    widget: 'text',
    description: 'The field that names each row’s round, such as month.',
  }),
  caseSensitiveIds: z.boolean().default(false).meta({
    title: 'Ids are case-sensitive',
    widget: 'toggle',
    description: 'Turn this on if “aB1” and “Ab1”, or “007” and “7”, are different payments. Otherwise, the second spelling is refused.',
  }),
  maxItems: z.int().min(1).max(MAX_CALLS).optional().meta({
    title: 'Items per transaction',
    widget: 'number',
    placeholder: 'Automatic',
    description: 'A longer list takes several transactions. If empty, it is 16 for one token transfer per item.',
  }),
  optionalFields: z.array(z.string().min(1).max(2000)).max(50).optional().meta({
    title: 'Optional fields',
    widget: 'list',
    description: 'A row is held if it passes a filter such as != without having its field. List the fields that good rows lack.',
    advanced: true,
  }),
  owedEachTime: z.boolean().default(false).meta({
    title: 'Each scheduled time is owed',
    widget: 'toggle',
    description:
      'For rent or a salary: the scheduled time is the id, and a missed one is an open item. Leave it off if the schedule only polls.',
  }),
  calls: z
    .array(callSchema)
    .min(1)
    .max(MAX_CALLS)
    .prefault([{ action: 'transfer' }])
    .meta({ title: 'Calls', widget: 'calls', description: 'They run in this order. If one fails, none is made.' }),
  period: z
    .enum(['hour', 'day', 'week', '30-days', 'never'])
    .default('day')
    .meta({
      title: 'Allowances refill',
      widget: 'select',
      names: { hour: 'Every hour', day: 'Every day', week: 'Every week', '30-days': 'Every 30 days', never: 'Never' },
    }),
  confirmedList: confirmedListSchema.optional().meta({
    title: 'Confirmed list',
    widget: 'source',
    description: 'What you confirmed on a real list. A row that departs from it is refused, and the others are paid.',
  }),
})

/** Settings of the Safe calls brick, with defaults applied. */
export type SafeCallsConfig = z.output<typeof safeCallsConfig>

/** One entry of the setting `calls`. */
export type CallSettings = z.output<typeof callSchema>
