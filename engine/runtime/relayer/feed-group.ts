import { type Address, decodeFunctionResult, encodeFunctionData, isAddressEqual, pad } from 'viem'
import { feedAbi, feedGroupAbi } from '../../contracts/abi.gen'
import type { Chain } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import { forwarderAddress } from '../../protocol/settle/encode'
import { explainFeedWriter } from '../../protocol/settle/explain-feed-writer'
import { explainGroupState, type GroupState } from '../../protocol/settle/explain-group-state'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { readFeedWriter } from './movable-feed'

type Explanation = Pick<FailedDelivery, 'code' | 'message' | 'remedy'>
type GroupedFeed = NonNullable<SlotReport['feeds']>[number]

/** Reads whether a group is frozen, and who writes and controls it. Returns null if it does not exist yet. @throws {Fault} `chain_unreachable`. */
export async function readGroup(chain: Pick<Chain, 'call'>, group: Address): Promise<GroupState | null> {
  const read = (functionName: 'isFrozen' | 'unfrozenAtS') =>
    chain.call({ to: group, data: encodeFunctionData({ abi: feedGroupAbi, functionName }) })
  const [movable, isFrozen, unfrozenAtS] = await Promise.all([readFeedWriter(chain, group), read('isFrozen'), read('unfrozenAtS')])
  if (!movable || !isFrozen || !unfrozenAtS) return null
  return {
    ...movable,
    isFrozen: decodeFunctionResult({ abi: feedGroupAbi, functionName: 'isFrozen', data: isFrozen }),
    unfrozenAtMs: decodeFunctionResult({ abi: feedGroupAbi, functionName: 'unfrozenAtS', data: unfrozenAtS }) * 1_000,
  }
}

/**
 * Explains from the chain’s state why a group refuses a whole report, because some nodes cannot simulate a call from the forwarder. Returns
 * null if the state shows no cause. @throws {Fault} `chain_unreachable`.
 */
export async function explainGroupRefusal(chain: Chain, terms: DeploymentTerms, slotReport: SlotReport): Promise<Explanation | null> {
  const { anchor, receiver, report, feeds = [] } = slotReport
  const group = await readGroup(chain, receiver)
  if (!group) return null
  const forwarder = forwarderAddress({ anchor, deployment: report.deployment })
  const refusal = explainGroupState(group, { chainName: chain.settings.name, receiver, forwarder, observedAtMs: Number(report.observedAt) })
  if (refusal) return refusal
  // Otherwise the group only refuses a report that all of its feeds reject.
  const rejections = await Promise.all(feeds.map((feed) => explainRejection(chain, terms, receiver, feed)))
  return rejections.includes(null) ? null : (rejections[0] ?? null)
}

/** Explains why a feed rejects its group’s writes. Returns null if it accepts them. @throws {Fault} `chain_unreachable`. */
export async function explainRejection(
  chain: Chain,
  { targets }: Pick<DeploymentTerms, 'targets'>,
  group: Address,
  { node, targetIndex, receiver }: GroupedFeed,
): Promise<Explanation | null> {
  const chainName = chain.settings.name
  // An overtaken report asks this of every feed, so the usual case takes one read instead of four.
  const writer = await chain.call({ to: receiver, data: encodeFunctionData({ abi: feedAbi, functionName: 'writer' }) })
  if (writer === pad(group).toLowerCase()) return null
  const feed = await readFeedWriter(chain, receiver)
  if (!feed)
    return {
      code: 'receiver_missing',
      message: `There is no feed at ${receiver} on ${chainName}.`,
      remedy: 'A reorg may have dropped its creation, which the engine then sends again. Otherwise check the target’s address.',
    }
  if (isAddressEqual(feed.writer, group)) return null
  const isOwnFeed = ownEntryOf(targets, node)?.[targetIndex]?.contract === 'feed'
  const { timeMs: nowMs } = await chain.head()
  return explainFeedWriter(feed, { chainName, receiver, forwarder: group, isGroup: true, isOwnFeed, nowMs })
}
