import * as z from 'zod'
import { type BrickRow, type ConfigIssue, durationSetting, evmChainSetting, type Finality } from '..'

/** The installation’s built-in local chain, which never has reorgs. */
const LOCAL_CHAIN = 'eip155:31337'

/** The number of confirmations below which a warning is shown. Polygon has had deeper reorgs than other chains. */
const minConfirmationsOn = (chain: string): number => (chain === 'eip155:137' ? 32 : 3)

/** The config field for the chain that a trigger watches. */
export const watchedChainSetting = () =>
  evmChainSetting().default(LOCAL_CHAIN).meta({ title: 'Chain', widget: 'chain', placeholder: 'eip155:1' })

/** The config fields for a chain trigger’s finality and rate limit. */
export const paceSettings = () => ({
  finality: z
    .enum(['usual', 'finalized', 'safe', 'confirmations'])
    .default('usual')
    .meta({
      title: 'Waits for',
      widget: 'select',
      names: { usual: 'What is usual', finalized: 'A finalized block', safe: 'A safe block', confirmations: 'Confirmations' },
      description: 'Usual is at once on the local chain, and a finalized block on others: about 15 minutes on Ethereum.',
    }),
  confirmations: z
    .int()
    .min(0)
    .max(1000)
    .default(3)
    .meta({ title: 'Confirmations', widget: 'number', unit: 'blocks', description: 'On top of the one in which it happened.' }),
  perMinute: z
    .int()
    .min(1)
    .max(600)
    .default(60)
    .meta({ title: 'Runs a minute', widget: 'number', description: 'At most; further ones wait.', advanced: true }),
})

/** The config field for how far back a chain trigger catches up after downtime. */
export const backfillSetting = (usualMs: number) =>
  durationSetting(0, 6 * 86_400_000)
    .default(usualMs)
    .meta({
      title: 'Make up for',
      widget: 'duration',
      description: 'After downtime, what is no older than this still starts its run.',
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
      message: 'The chain may still replace so new a block. What a run has written or sent by then is not taken back.',
      fix: { title: `Wait for ${minConfirmations}`, path: 'confirmations', value: minConfirmations },
    },
  ]
}

/** Returns the rows of a chain trigger’s canvas card: the chain, the trigger’s `own` rows, and the finality that it waits for. */
export function watchRows(config: ChainTriggerConfig, own: readonly BrickRow[]): BrickRow[] {
  const finality = finalityOf(config)
  const waits = typeof finality === 'string' ? `a ${finality} block` : `${finality} confirmation${finality === 1 ? '' : 's'}`
  return [{ label: 'Chain', value: config.chain }, ...own, ...(finality === 0 ? [] : [{ label: 'Waits for', value: waits }])]
}
