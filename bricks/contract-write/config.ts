import * as z from 'zod'
import { evmAddressSetting } from '../kit'
import { MAX_SIGNATURE_LENGTH } from '../kit/abi/argument-ports'
import { MAX_DECIMALS } from '../kit/numbers/amounts'

/** Settings of the contract write brick. */
export const contractWriteConfig = z.object({
  mode: z
    .enum(['function', 'onReport', 'cre'])
    .default('function')
    .meta({
      title: 'Calls',
      widget: 'select',
      names: { cre: 'onReport (Chainlink CRE)' },
      description: 'Any function of your contract, or a receiver’s onReport(bytes metadata, bytes report) with our metadata or CRE’s.',
      advanced: true,
    }),
  signature: z.string().max(MAX_SIGNATURE_LENGTH).default('setPrice(uint256 price)').meta({
    title: 'Function',
    widget: 'abi-function',
    exampleDefault: 'value',
    abi: 'write',
    placeholder: 'setPrice(uint256 price, string note)',
    description: 'Each parameter becomes a port.',
  }),
  report: z.string().max(500).default('int256 value').meta({
    title: 'Report',
    widget: 'text',
    exampleDefault: 'value',
    placeholder: 'int256 price, uint64 at',
    description: 'The Solidity types of the report’s values. Each becomes a port.',
  }),
  workflowName: z.string().max(200).default('').meta({
    title: 'Workflow name',
    widget: 'text',
    placeholder: 'my_workflow',
    description: 'The name that the receiver expects. It is hashed as in CRE. To send the 10 bytes as they are, enter them in hex with 0x.',
  }),
  workflowOwner: evmAddressSetting().default('').meta({
    title: 'Workflow owner',
    widget: 'text',
    placeholder: '0x…',
    description: 'The owner or author that the receiver expects. Leave it empty if the receiver does not check it.',
  }),
  workflowId: z
    .string()
    .regex(/^(?:(?:0x)?[0-9a-fA-F]{64})?$/, 'Use 64 hexadecimal digits.')
    .default('')
    .meta({
      title: 'Workflow id',
      widget: 'text',
      placeholder: '0x…',
      description: 'The workflow id that the receiver expects. If it is empty, the deployment’s id is sent.',
      advanced: true,
    }),
  reportId: z
    .string()
    .regex(/^0x[0-9a-fA-F]{4}$/, 'Use 0x and 4 hexadecimal digits, such as 0x0001.')
    .default('0x0001')
    .meta({
      title: 'Report id',
      widget: 'text',
      description: 'The last 2 bytes of the metadata. Few receivers read them.',
      advanced: true,
    }),
  decimalsOf: z.record(z.string(), z.int().min(0).max(MAX_DECIMALS)).default({}).meta({
    title: 'Decimals',
    widget: 'map',
    description: 'Decimals per parameter: with 8, 1.5 is written as 150000000. Other integers are written unscaled.',
  }),
  timeUnit: z.enum(['s', 'ms']).default('s').meta({ title: 'Time unit', widget: 'select', advanced: true }),
  deliveryGas: z
    .int()
    .min(21_000)
    .max(5_000_000)
    .default(200_000)
    .meta({ title: 'Gas limit', widget: 'number', unit: 'gas', description: 'The max gas for the call to your contract.' }),
})

/** Settings of the contract write brick, with defaults applied. */
export type ContractWriteConfig = z.output<typeof contractWriteConfig>
