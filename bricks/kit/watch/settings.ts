import * as z from 'zod'
import { type BrickRow, type ConfigIssue, durationSetting, evmChainSetting, type Finality } from '..'

/** The chain that comes with an installation: it replaces no block. */
const LOCAL_CHAIN = 'eip155:31337'

/** Fewer confirmations are warned of. Polygon has replaced longer stretches than other chains. */
const enoughOn = (chain: string): number => (chain === 'eip155:137' ? 32 : 3)

/** The config field of the chain that a trigger watches. */
export const watchedChainSetting = () =>
  evmChainSetting().default(LOCAL_CHAIN).meta({ title: 'Chain', widget: 'chain', placeholder: 'eip155:1' })

/** The config fields that say how soon and how often a chain starts runs. */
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

/** The config field for what happened while no engine ran. */
export const backfillSetting = (usualMs: number) =>
  durationSetting(0, 6 * 86_400_000)
    .default(usualMs)
    .meta({
      title: 'Make up for',
      widget: 'duration',
      description: 'After downtime, what is no older than this still starts its run.',
      advanced: true,
    })

/** A config field with a distance in blocks. */
export const everyBlocksSetting = () => z.int().min(1).max(1_000_000)

/** What the settings of all triggers of chains have. */
export type Watched = { chain: string } & z.output<z.ZodObject<ReturnType<typeof paceSettings>>>

function finalityOf({ chain, finality, confirmations }: Watched): Finality {
  if (finality === 'usual') return chain === LOCAL_CHAIN ? 0 : 'finalized'
  return finality === 'confirmations' ? confirmations : finality
}

/** Their part of a watch. */
export const watching = (config: Watched) => ({ chain: config.chain, finality: finalityOf(config), perMinute: config.perMinute })

/** Warns of acting on what a public chain may take back. */
export function checkFinality(config: Watched): ConfigIssue[] {
  const finality = finalityOf(config)
  const enough = enoughOn(config.chain)
  if (config.chain === LOCAL_CHAIN || typeof finality === 'string' || finality >= enough) return []
  return [
    {
      code: 'few_confirmations',
      severity: 'warning',
      path: 'confirmations',
      message: 'The chain may still replace so new a block. What a run has written or sent by then is not taken back.',
      fix: { title: `Wait for ${enough}`, path: 'confirmations', value: enough },
    },
  ]
}

/** The rows of a card: the chain, the trigger’s own, and what it waits for. */
export function watchRows(config: Watched, own: readonly BrickRow[]): BrickRow[] {
  const finality = finalityOf(config)
  const waits = typeof finality === 'string' ? `a ${finality} block` : `${finality} confirmation${finality === 1 ? '' : 's'}`
  return [{ label: 'Chain', value: config.chain }, ...own, ...(finality === 0 ? [] : [{ label: 'Waits for', value: waits }])]
}
