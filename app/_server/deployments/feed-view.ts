import { type Address, zeroAddress } from 'viem'
import type { DeploymentTarget, FeedGroup } from '@/app/_schemas'
import type { ChainTerms, DeploymentTerms } from '@/engine/core'
import type { Chain } from '@/engine/server'
import { accountOrNull, readFeedControl, readGroupState, readMovable } from '../queries/control-reads'
import { readFeed } from '../queries/feed-state'

interface FeedParams {
  address: Address
  /** The writer that the feed has when it is created: the deployment’s forwarder or its group. */
  writer: Address
  decimals: number
  description: string
  isInherited: boolean
  /** The chain’s terms. The first generation has none. */
  signed: ChainTerms | undefined
  /** For how long the writer and the controller may be cached. */
  maxAgeMs: number
}

type FeedView = Pick<NonNullable<DeploymentTarget['feed']>, 'now' | 'isInherited' | 'control'>

/** Reads a feed’s latest value and, in the second generation, its writer and controller. */
export async function viewFeed(chain: Chain, feedParams: FeedParams): Promise<FeedView> {
  const { address, writer, decimals, description, isInherited, signed, maxAgeMs } = feedParams
  const now = await readFeed(chain, address, decimals)
  if (!signed) return { now }
  if (now.state !== 'live' && now.state !== 'empty') return { now, isInherited, control: null }
  // No chain read is needed: a feed without a controller has an address that is derived from these values, and nothing can change them.
  const fixed = { writer, controller: null, keepsAll: signed.keepsAll === true, description, pendingMove: null }
  if (!isInherited && signed.controller === zeroAddress) return { now, isInherited, control: fixed }
  // The cache may be from before the feed was created.
  const cached = maxAgeMs > 0 ? await readFeedControl(chain, address, maxAgeMs) : null
  return { now, isInherited, control: cached ?? (await readFeedControl(chain, address)) }
}

/** Reads the state of the feed groups that write some of these targets. There is at most one on each chain. */
export function viewFeedGroups(
  targets: readonly DeploymentTarget[],
  terms: Pick<DeploymentTerms, 'chains'>,
  chains: ReadonlyMap<string, Chain>,
): Promise<FeedGroup[]> {
  const byChain = new Map(targets.flatMap((target) => (target.group ? [[target.chain, target] as const] : [])))
  const views = [...byChain.values()].flatMap(({ chain: id, chainName, group: address, forwarder }) => {
    const [chain, signed] = [chains.get(id), terms.chains?.[id]]
    if (!chain || !signed || !address) return []
    return Promise.all([readGroupState(chain, address), readMovable(chain, address)]).then(
      ([state, control]): FeedGroup => ({
        ...{ chain: id, chainName, address, forwarder, state, control },
        firstController: accountOrNull(signed.controller),
      }),
    )
  })
  return Promise.all(views)
}
