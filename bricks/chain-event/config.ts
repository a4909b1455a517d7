import * as z from 'zod'
import { evmAddressSetting } from '../kit'
import { backfillSetting, paceSettings, watchedChainSetting } from '../kit/watch/settings'

const MAX_ROWS = 20

/** The settings that say which event is watched, and how it is read. */
const eventSettings = {
  contract: evmAddressSetting().default('').meta({ title: 'Contract', widget: 'contract', placeholder: '0x…' }),
  event: z.string().max(2000).default('Transfer(address indexed from, address indexed to, uint256 value)').meta({
    title: 'Event',
    widget: 'abi-function',
    exampleDefault: 'value',
    abi: 'event',
    description: 'The event’s Solidity signature. Each field becomes a port.',
  }),
  where: z.record(z.string(), z.string().max(5000)).default({}).meta({
    title: 'Filter',
    widget: 'map',
    description: 'A field and its condition: a value, a comma-separated list, != a value, >= 1000, or 10..20.',
  }),
  decimals: z.int().min(0).max(77).default(0).meta({
    title: 'Decimals',
    widget: 'number',
    description: 'The decimals of the event’s amounts, also used by the filter. USDC has 6.',
  }),
  decimalsOf: z
    .record(z.string(), z.int().min(0).max(77))
    .default({})
    .meta({ title: 'Decimals by name', widget: 'map', description: 'Overrides “Decimals” per field.', advanced: true }),
}

const { contract, where, decimals, decimalsOf } = eventSettings

/** One row of “More events”: some events of one contract, which share a filter and decimals. */
const eventRow = z.object({
  contract: contract.meta({ ...contract.meta(), description: 'Leave it empty for the contract above.' }),
  events: z.string().max(100_000).default('').meta({
    title: 'Events',
    widget: 'code',
    placeholder: 'AddedOwner(address indexed owner)',
    description: 'One signature per line, or the contract’s JSON ABI for all its events.',
  }),
  where: where.meta({ ...where.meta(), description: 'Applies to each event of this row.' }),
  decimals: decimals.unwrap().optional().meta({
    title: 'Decimals',
    widget: 'number',
    description: 'If empty, the contract above keeps its decimals, and another contract is read in base units.',
  }),
  decimalsOf: decimalsOf.meta({ ...decimalsOf.meta(), advanced: false }),
})

/** The setting has no default, so that a bundle holds it only if it is set. */
const moreEvents = z
  .array(eventRow)
  .max(MAX_ROWS, `A trigger takes at most ${MAX_ROWS} rows. List a contract’s events in one row, or use a second workflow.`)
  .optional()
  .meta({ title: 'More events', widget: 'list', description: 'Further events of this contract or of others on the same chain.' })

/** Settings of the Chain event brick. */
export const chainEventConfig = z.object({
  chain: watchedChainSetting(),
  ...eventSettings,
  moreEvents,
  ...paceSettings(),
  backfillMs: backfillSetting(6 * 3_600_000),
})

/** Settings of the Chain event brick, with defaults applied. */
export type ChainEventConfig = z.output<typeof chainEventConfig>
