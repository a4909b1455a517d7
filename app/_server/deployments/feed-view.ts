import { type Address, type Hex, isAddressEqual, zeroAddress } from 'viem'
import type { DeploymentTarget, FeedGroup } from '@/app/_schemas'
import type { ChainTerms, DeploymentTerms } from '@/engine/core'
import { ANCHOR_ADDRESS, type Chain, forwarderAddress, groupAddress } from '@/engine/server'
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

type GroupPlace = Omit<FeedGroup, 'state' | 'control'>

async function viewGroup(place: GroupPlace, chain: Chain | undefined): Promise<FeedGroup> {
  if (!chain) return { ...place, state: 'unknown', control: null }
  const [state, control] = await Promise.all([readGroupState(chain, place.address), readMovable(chain, place.address)])
  return { ...place, state, control }
}

/** Reads the state of the feed groups that write some of these targets. There is at most one on each chain. */
export function viewFeedGroups(
  targets: readonly DeploymentTarget[],
  terms: Pick<DeploymentTerms, 'chains'>,
  chains: ReadonlyMap<string, Chain>,
): Promise<FeedGroup[]> {
  const byChain = new Map(targets.flatMap((target) => (target.group ? [[target.chain, target] as const] : [])))
  const views = [...byChain.values()].flatMap(({ chain, chainName, group: address, forwarder }) => {
    const signed = terms.chains?.[chain]
    if (!signed || !address) return []
    return viewGroup({ chain, chainName, address, forwarder, firstController: accountOrNull(signed.controller) }, chains.get(chain))
  })
  return Promise.all(views)
}

/**
 * Reads the groups that only earlier versions used, and that the deployment’s forwarder may still write. `versions` are newest first, and
 * `targets` are those of the newest.
 */
export async function viewEarlierGroups(
  deployment: Hex,
  versions: readonly Pick<DeploymentTerms, 'chains'>[],
  targets: readonly Pick<DeploymentTarget, 'chain' | 'group'>[],
  chains: ReadonlyMap<string, Chain>,
): Promise<FeedGroup[]> {
  if (versions.length < 2) return []
  const forwarder = forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment })
  const places = new Map<string, GroupPlace>()
  for (const [chain, { group, controller }] of versions.slice(1).flatMap((terms) => Object.entries(terms.chains ?? {}))) {
    const key = `${chain} ${controller.toLowerCase()}`
    if (!group || places.has(key)) continue
    const chainName = chains.get(chain)?.settings.name ?? chain
    const address: Address = `0x${groupAddress({ deployment, controller }).slice(2).toLowerCase()}`
    places.set(key, { chain, chainName, address, forwarder, firstController: accountOrNull(controller) })
  }
  function isCurrent({ chain, address, firstController }: GroupPlace) {
    if (chains.has(chain)) return targets.some((target) => target.chain === chain && target.group === address)
    // The targets on a chain that was removed from the installation are not listed.
    const newest = versions[0]?.chains?.[chain]
    return newest?.group === true && isAddressEqual(newest.controller, firstController ?? zeroAddress)
  }
  const earlier = [...places.values()].filter((place) => !isCurrent(place))
  const groups = await Promise.all(earlier.map((place) => viewGroup(place, chains.get(place.chain))))
  return groups.filter(({ state, control }) => state !== 'absent' && (!control || isAddressEqual(control.writer, forwarder)))
}
