import type { SealedDraw } from '../../protocol/committee/epoch-seal'
import { epochMs } from '../../protocol/schedule/due'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { SimulatedDeps } from './deps'
import { refuse } from './refuse'

const checked = createLruCachePerDeps<true>(1_000)

/**
 * Whether a committee that was drawn earlier still counts once a reorg has replaced its seal’s block. The registrars’ signatures then stand
 * in for the block, which gives them no new power, because they certify the roster too. A seal without a roster is signed whenever it is
 * loaded, so its signatures prove nothing about the past.
 */
export const survivesReorg = ({ roster }: SealedDraw): boolean => roster !== null

/**
 * Verifies that `randomness` is the hash of the epoch’s first block on the home chain. If the chain was created after the epoch began, that
 * is the genesis block. With `mayBeReplaced`, a block that the chain no longer has passes, so the caller must verify the seal.
 */
export async function checkRandomness(
  { epoch, randomness, block }: { epoch: number; randomness: string; block: bigint },
  deps: SimulatedDeps,
  mayBeReplaced = false,
): Promise<void> {
  const { chains, homeChain } = deps
  const key = `${homeChain}/${epoch}/${randomness}/${block}`
  if (checked(deps).get(key)) return
  const chain = chains.get(homeChain)
  const seedBlock = await chain?.block(block)
  if (mayBeReplaced && seedBlock?.hash !== randomness) return
  if (!chain || seedBlock?.hash !== randomness) throw refuse(`Block ${block} of ${homeChain} does not have the hash ${randomness}.`)
  const startMs = epoch * epochMs
  const earlier = block === 0n ? null : await chain.block(block - 1n)
  if (seedBlock.timeMs < startMs || (earlier && earlier.timeMs >= startMs))
    throw refuse(`Block ${block} is not the first of epoch ${epoch}.`)
  checked(deps).set(key, true)
}
