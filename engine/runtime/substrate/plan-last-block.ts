import { BLOCK_TIME_FEATURE } from '../../protocol/deploy/node-features'
import { lastBlockAt } from '../../protocol/polkadot/account-state'
import type { AccountCommittee } from '../../protocol/polkadot/records'
import type { ChainView } from './view'

/**
 * Returns the last block of a call that should end at `untilMs`. Older nodes keep the block time from their start, and refuse a call that has
 * too many blocks for it. While the committee has such a node, a call gets no more blocks after the chain has become faster.
 */
export async function planLastBlock({ deps, chain, final }: ChainView, { members }: AccountCommittee, untilMs: number): Promise<number> {
  const nodes = await Promise.all(members.map(({ address }) => deps.store.operator(address)))
  const hasOlderNode = nodes.some((node) => node?.about && !node.about.features?.includes(BLOCK_TIME_FEATURE))
  const blockTimeMs = Math.max(chain.settings.blockTimeMs, hasOlderNode ? (chain.storedBlockTimeMs ?? 0) : 0)
  return lastBlockAt({ ...chain, settings: { ...chain.settings, blockTimeMs } }, final, untilMs)
}
