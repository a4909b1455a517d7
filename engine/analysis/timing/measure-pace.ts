import { type Blocks, requireBlock } from '../../protocol/chain-watch/blocks'
import type { BlockName } from '../../protocol/chain-watch/reader'
import { profileOf } from '../../protocol/settle/profiles/table'
import type { ChainPace } from './waits'

const MEASURED_BLOCKS = 100

/** What the installation has stored about a chain. It has nothing about one that it only reads. */
type KnownChain = { name?: string; blockTimeMs?: number; finality?: ChainPace['finality']; local?: boolean }

/** Returns a chain’s pace according to its settings and its profile, without a request. */
export function assumePace(chain: string, { name, blockTimeMs, finality, local }: KnownChain = {}): ChainPace {
  const profile = profileOf(chain)
  const usual = profile?.finality.value
  return {
    name: name ?? profile?.name ?? chain,
    blockMs: blockTimeMs ?? profile?.blockTimeMs.value ?? Number.NaN,
    lagMs: { safe: Number.NaN, finalized: Number.NaN, ...(usual && { [usual.tag]: usual.afterMs }) },
    finality: finality ?? { tag: 'finalized', confirmations: 0 },
    ...(local && { local }),
  }
}

/** Measures how far a chain’s tags are behind its head. What the node does not tell stays as `assumed`. @throws {Fault} without a head. */
export async function measurePace(blocks: Blocks, assumed: ChainPace): Promise<ChainPace> {
  const optional = (name: BlockName) => blocks.header(name).catch(() => null)
  const [head, safe, finalized] = await Promise.all([requireBlock(blocks, 'latest'), optional('safe'), optional('finalized')])
  const earlier = Number.isNaN(assumed.blockMs) ? await optional(Math.max(1, head.number - MEASURED_BLOCKS)) : null
  const blockMs = earlier ? (head.timeMs - earlier.timeMs) / (head.number - earlier.number) : assumed.blockMs
  // A tag advances in jumps, so its lag just after one is below the usual wait. Blocks are counted, because a chain may have stood still.
  const lagOf = (tagged: typeof safe, usualMs: number) =>
    tagged ? Math.max((head.number - tagged.number) * blockMs, usualMs || 0) : usualMs
  return { ...assumed, blockMs, lagMs: { safe: lagOf(safe, assumed.lagMs.safe), finalized: lagOf(finalized, assumed.lagMs.finalized) } }
}
