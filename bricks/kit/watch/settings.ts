import * as z from 'zod'
import { type BrickRow, type ConfigIssue, durationSetting, evmChainSetting, type Finality } from '..'
import { LOCAL_CHAIN } from '../chains/chain-id'
import { chainName } from '../chains/chain-names'

/** The number of confirmations below which a warning is shown. Polygon has had deeper reorgs than other chains. */
export const minConfirmationsOn = (chain: string): number => (chain === 'eip155:137' ? 32 : 3)

/** The config field for the chain that a trigger watches. */
export const watchedChainSetting = () =>
  evmChainSetting().default(LOCAL_CHAIN).meta({ title: 'Chain', widget: 'chain', placeholder: 'eip155:1' })

/** The config fields for a chain trigger’s finality and rate limit. */
export const paceSettings = () => ({
  finality: z
    .enum(['usual', 'finalized', 'safe', 'confirmations'])
    .default('usual')
    .meta({
      title: 'Finality',
      widget: 'select',
      names: { usual: 'Chain default', finalized: 'Finalized block', safe: 'Safe block', confirmations: 'Confirmations' },
      description:
        'By default, a run starts immediately on the local chain, and after finalization on others: at least 13 minutes on Ethereum.',
    }),
  confirmations: z
    .int()
    .min(0)
    .max(1000)
    .default(3)
    .meta({ title: 'Confirmations', widget: 'number', unit: 'blocks', description: 'Blocks on top of the triggering block.' }),
  perMinute: z
    .int()
    .min(1)
    .max(600)
    .default(60)
    .meta({ title: 'Max runs per minute', widget: 'number', description: 'Further runs are queued.', advanced: true }),
})

/** The config field for how far back a chain trigger catches up after downtime. */
export const backfillSetting = (defaultMs: number) =>
  durationSetting(0, 6 * 86_400_000)
    .default(defaultMs)
    .meta({
      title: 'Backfill window',
      widget: 'duration',
      description: 'After downtime, missed triggers up to this age still start their runs.',
      advanced: true,
    })

/** A config field for an interval in blocks. */
export const everyBlocksSetting = () => z.int().min(1).max(1_000_000)

/** The settings common to all chain triggers. */
export type ChainTriggerConfig = { chain: string } & z.output<z.ZodObject<ReturnType<typeof paceSettings>>>

function finalityOf({ chain, finality, confirmations }: ChainTriggerConfig): Finality {
  if (finality === 'usual') return chain === LOCAL_CHAIN ? 0 : 'finalized'
  return finality === 'confirmations' ? confirmations : finality
}

/** Converts the common settings to the corresponding fields of a `ChainWatch`. */
export const baseWatchOf = (config: ChainTriggerConfig) => ({
  chain: config.chain,
  finality: finalityOf(config),
  perMinute: config.perMinute,
})

/** Warns if a trigger on a public chain waits for so few confirmations that a reorg could undo what it acts on. */
export function checkFinality(config: ChainTriggerConfig): ConfigIssue[] {
  const finality = finalityOf(config)
  const minConfirmations = minConfirmationsOn(config.chain)
  if (config.chain === LOCAL_CHAIN || typeof finality === 'string' || finality >= minConfirmations) return []
  return [
    {
      code: 'few_confirmations',
      severity: 'warning',
      path: 'confirmations',
      message: 'With so few confirmations, a reorg can still replace the block. Writes and messages of its run are not undone.',
      fix: { title: `Wait for ${minConfirmations} confirmations`, path: 'confirmations', value: minConfirmations },
    },
  ]
}

/** Returns the rows of a chain trigger’s canvas card: the chain, the trigger’s `own` rows, and the finality that it waits for. */
export function watchRows(config: ChainTriggerConfig, own: readonly BrickRow[]): BrickRow[] {
  const finality = finalityOf(config)
  const finalityLabel = typeof finality === 'string' ? `${finality} block` : `${finality} confirmation${finality === 1 ? '' : 's'}`
  return [
    { label: 'Chain', value: chainName(config.chain) },
    ...own,
    ...(finality === 0 ? [] : [{ label: 'Finality', value: finalityLabel }]),
  ]
}
