import type { FinalityLag } from '../definition/finality-lag'
import type { BlockSettings } from './pinned-block'

/** Ethereum justifies a block after one epoch of 6.4 minutes and finalizes it after two. A rollup’s block is final no sooner than its batch. */
const ETHEREUM_LAG_MS = { safe: 6 * 60_000, finalized: 13 * 60_000 }

const ETHEREUM = [1, 11_155_111, 560_048]
const ROLLUPS = [10, 130, 324, 8453, 42_161, 42_170, 59_144, 84_532, 421_614, 534_352, 11_155_420]

/**
 * Returns the minimum lag behind the chain’s head of the block tag that the settings read at, or undefined if it is short or not known for
 * the chain.
 *
 * @example
 * finalityLagOf({ chain: 'eip155:1', block: 'finalized', finality: 'finalized' })?.lagMs // => 780_000
 */
export function finalityLagOf({
  chain,
  block,
  finality,
}: Pick<BlockSettings, 'block' | 'finality'> & { chain: string }): FinalityLag | undefined {
  const id = Number(chain.slice('eip155:'.length))
  const chosen = block === 'final-at-time' ? finality : block
  // The compiler does not know a chain’s settings, so it assumes the default of a chain that has none.
  const tag = chosen === 'usual' ? 'finalized' : chosen
  if (tag !== 'finalized' && tag !== 'safe') return undefined
  // A rollup’s block is safe once its batch is posted, which can take as little as a minute.
  const lagMs = ETHEREUM.includes(id) ? ETHEREUM_LAG_MS[tag] : ROLLUPS.includes(id) ? { ...ETHEREUM_LAG_MS, safe: 60_000 }[tag] : undefined
  if (lagMs === undefined) return undefined
  if (block !== 'final-at-time') return { lagMs, tag, path: 'block' }
  return { lagMs, tag, path: 'finality', fix: { title: 'Do not wait for finality', path: 'finality', value: 'latest' } }
}
