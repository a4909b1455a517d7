import { type Hex, isAddressEqual } from 'viem'
import type { AbandonedFeed } from '@/app/_schemas'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import type { BundleContent, DeploymentTerms } from '@/engine/core'
import { createLruCachePerDeps, feedAttributeKey, forwarderAddress, resolveTargets } from '@/engine/server'
import { bundleFacts } from '../bundles/bundles'
import type { Database } from '../database'
import { installation } from '../installation'
import { readWriter } from '../queries/control-reads'
import { readFeed } from '../queries/feed-state'

type Version = Pick<DeploymentTerms, 'bundleId' | 'targets' | 'chains'> & { n: number; createdMs: number }

/** A feed that one version writes. A feed on a Substrate chain has no anchor contract. */
type Feed = Pick<AbandonedFeed, 'chain' | 'address' | 'description' | 'decimals'> & { node: string; anchor?: Hex; group?: Hex | undefined }

const keyOf = ({ chain, address }: Feed) => `${chain} ${address.toLowerCase()}`

/** Finds the feeds that only a deployment’s earlier versions wrote, and that nobody writes now. `versions` are newest first. */
export async function findAbandonedFeeds(db: Database, deployment: Hex, versions: readonly Version[]): Promise<AbandonedFeed[]> {
  if (versions.length < 2) return []
  const { chains, substrateChains } = installation()
  const facts = await bundleFacts(
    db,
    versions.map(({ bundleId }) => bundleId),
  )
  const history = versions.map((version) => ({
    ...version,
    feeds: feedsOf(facts.get(version.bundleId)?.settlements ?? [], version, deployment),
  }))
  const dropped = listDroppedFeeds(history)
  const areAbandoned = await Promise.all(dropped.map((feed) => isAbandoned(feed, deployment)))
  return dropped
    .filter((_, index) => areAbandoned[index])
    .map(({ node: _, anchor: __, group: ___, ...feed }) => ({
      ...feed,
      chainName: (chains.get(feed.chain) ?? substrateChains.get(feed.chain))?.settings.name ?? feed.chain,
    }))
}

/** Lists the feeds that the newest version does not write, each with the upgrade that last dropped it. `history` is newest first. */
export function listDroppedFeeds(history: readonly { n: number; createdMs: number; feeds: readonly Feed[] }[]) {
  const current = history[0]?.feeds ?? []
  const seen = new Set(current.map(keyOf))
  return history.flatMap(({ feeds }, index) => {
    const next = history[index - 1]
    if (!next) return []
    // A feed that was written alongside the dropped one does not replace it.
    const added = current.filter((feed) => !feeds.some((old) => keyOf(old) === keyOf(feed)))
    return feeds.flatMap((feed) => {
      if (seen.has(keyOf(feed))) return []
      seen.add(keyOf(feed))
      return [{ ...feed, sinceVersion: next.n, sinceMs: next.createdMs, replacement: replacementOf(feed, added) }]
    })
  })
}

/** A feed is replaced by the one that the same brick writes now, or else by one with the same description. */
function replacementOf(old: Feed, added: readonly Feed[]): AbandonedFeed['replacement'] {
  const onChain = added.filter(({ chain }) => chain === old.chain)
  const found = onChain.find(({ node }) => node === old.node) ?? onChain.find(({ description }) => description === old.description)
  return found ? { address: found.address, description: found.description, decimals: found.decimals } : null
}

/** Lists a version’s feeds. Those on an EVM chain that was removed from the installation are left out, because their address is unknown. */
export function feedsOf(
  settlements: BundleContent['settlements'],
  { targets, ...terms }: Pick<Version, 'targets' | 'chains'>,
  deployment: Hex,
): Feed[] {
  const { chains } = installation()
  return settlements.flatMap((point) => {
    const { node, feed } = point
    if (!feed || !Object.hasOwn(targets, node)) return []
    return (targets[node] ?? []).flatMap((target): Feed[] => {
      const named = { node, chain: target.chain, description: feed.description, decimals: feed.decimals }
      if (familyOf(target.chain) === 'substrate') return [{ ...named, address: feedAttributeKey(node, feed) }]
      if (!chains.has(target.chain)) return []
      const [found] = resolveTargets({ settlements: [point] }, { ...terms, targets: { [node]: [target] } }, deployment, chains)[node] ?? []
      return found?.feed ? [{ ...named, address: found.receiver, anchor: found.anchor, group: found.group }] : []
    })
  })
}

/** A move takes two days, so a feed’s writer need not be read at every poll of the page. */
const VERDICT_TTL_MS = 60_000
const verdictsOf = createLruCachePerDeps<{ isAbandoned: boolean; readAtMs: number }>(10_000)

/** A dropped feed is abandoned unless its chain shows that it was never created, or that it or its group has another writer. */
async function isAbandoned({ chain: id, address, decimals, anchor, group }: Feed, deployment: Hex): Promise<boolean> {
  const chain = installation().chains.get(id)
  if (!chain || !anchor) return true
  const [verdicts, key] = [verdictsOf(chain), `${deployment} ${address}`]
  const known = verdicts.get(key)
  if (known && Date.now() - known.readAtMs < VERDICT_TTL_MS) return known.isAbandoned
  const [{ state }, writer] = await Promise.all([readFeed(chain, address, decimals), readWriter(chain, address)])
  // An unreachable chain proves nothing, so the last verdict holds.
  if (state === 'unknown') return known?.isAbandoned ?? true
  // A run of the earlier version may still create the feed, so its absence is not cached.
  if (state === 'absent') return false
  const sender = writer && group && isAddressEqual(writer, group) ? await readWriter(chain, group) : writer
  const verdict = { isAbandoned: !sender || isAddressEqual(sender, forwarderAddress({ anchor, deployment })), readAtMs: Date.now() }
  verdicts.set(key, verdict)
  return verdict.isAbandoned
}
