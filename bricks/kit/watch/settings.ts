import * as z from 'zod'
import { type BrickRow, type ChainWatch, type ConfigIssue, durationSetting, evmChainSetting, type Finality } from '..'
import { blocksIn } from '../chains/block-span'
import { LOCAL_CHAIN } from '../chains/chain-id'
import { chainName } from '../chains/chain-names'

/**
 * The confirmations that a request waits for by default, and the fewest that are ever advised. All workers must use the same numbers.
 * Polygon has had deeper reorgs than other chains.
 */
export const minConfirmationsOn = (chain: string): number => (chain === 'eip155:137' ? 32 : 3)

const ADVISED_WAIT_MS = 6_000
/** The presets whose blocks are so fast that the wait takes more than the fewest confirmations. The compiler cannot ask a chain. */
const FAST_BLOCK_MS = new Map([
  ...[8453, 84_532].map((id) => [`eip155:${id}`, 200] as const),
  ...[42_161, 421_614].map((id) => [`eip155:${id}`, 250] as const),
  ...[56, 97].map((id) => [`eip155:${id}`, 450] as const),
  ...[43_114, 43_113].map((id) => [`eip155:${id}`, 1_000] as const),
  ['eip155:80002', 1_500],
])

/** Returns the confirmations below which a warning is shown. Pass the chain’s measured block time if it is known. */
export const advisedConfirmationsOn = (chain: string, blockTimeMs?: number): number =>
  blocksIn(
    { ms: ADVISED_WAIT_MS, minBlocks: minConfirmationsOn(chain) },
    {
      blockTimeMs: Math.min(blockTimeMs || Number.POSITIVE_INFINITY, FAST_BLOCK_MS.get(chain) ?? Number.POSITIVE_INFINITY),
      local: chain === LOCAL_CHAIN,
    },
  )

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
        '“Chain default” waits for the finality on the chain’s page: at least 13 minutes on Ethereum. The local chain has no wait.',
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

/** Whether a trigger waits for the finality on its chain’s page, which only a worker knows. */
export const followsChain = ({ chain, finality }: ChainTriggerConfig): boolean => finality === 'usual' && chain !== LOCAL_CHAIN

function finalityOf({ chain, finality, confirmations }: ChainTriggerConfig): Finality {
  if (finality === 'usual') return chain === LOCAL_CHAIN ? 0 : 'finalized'
  return finality === 'confirmations' ? confirmations : finality
}

/** Converts the common settings to the corresponding fields of a `ChainWatch`. */
export const baseWatchOf = (config: ChainTriggerConfig): Pick<ChainWatch, 'chain' | 'finality' | 'followsChain' | 'perMinute'> => ({
  chain: config.chain,
  finality: finalityOf(config),
  perMinute: config.perMinute,
  ...(followsChain(config) && { followsChain: 'always' }),
})

/** Warns if a trigger on a public chain waits for so few confirmations that a reorg could undo what it acts on. */
export function checkFinality(config: ChainTriggerConfig): ConfigIssue[] {
  const finality = finalityOf(config)
  const minConfirmations = advisedConfirmationsOn(config.chain)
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
export function watchRows(config: ChainTriggerConfig, own: readonly BrickRow[], defaultLabel = 'chain default'): BrickRow[] {
  const finality = finalityOf(config)
  const finalityLabel = typeof finality === 'string' ? `${finality} block` : `${finality} confirmation${finality === 1 ? '' : 's'}`
  return [
    { label: 'Chain', value: chainName(config.chain) },
    ...own,
    ...(finality === 0 ? [] : [{ label: 'Finality', value: followsChain(config) ? defaultLabel : finalityLabel }]),
  ]
}
