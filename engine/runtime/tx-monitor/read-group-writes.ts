import { encodeFunctionData, getAbiItem, hexToBigInt, toEventSelector } from 'viem'
import { feedAbi, feedGroupAbi } from '../../contracts/abi.gen'
import type { Chain, Receipt } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { UnwrittenFeed } from '../../protocol/record/unwritten-feed'
import { explainRejection } from '../relayer/feed-group'
import { lowerAddress } from '../relayer/relay'

const REJECTED = toEventSelector(getAbiItem({ abi: feedGroupAbi, name: 'Rejected' }))

/**
 * Finds the feeds that did not take their values from a group’s delivered report. A feed without an event in the receipt is read, because
 * someone else’s transaction may have delivered the report.
 * @throws {Fault} `chain_unreachable`.
 */
export async function findUnwrittenFeeds(
  chain: Chain,
  terms: DeploymentTerms,
  { receiver: group, report, feeds = [] }: SlotReport,
  { logs, blockHash }: Receipt,
): Promise<UnwrittenFeed[]> {
  const updated = new Set(logs.map(({ address }) => lowerAddress(address)))
  const rejections = logs.filter(({ address, topics }) => lowerAddress(address) === group && topics[0] === REJECTED)
  const rejected = new Set(rejections.map(({ topics }) => lowerAddress(`0x${topics[1]?.slice(-40)}`)))
  const found = feeds.map(async (write): Promise<UnwrittenFeed[]> => {
    const feed = write.receiver
    if (updated.has(feed)) return []
    const call = { from: chain.relayer, to: feed, data: encodeFunctionData({ abi: feedAbi, functionName: 'latestObservedAtMs' }) }
    // A node that lacks the state of that block is asked for the latest.
    const latest = await chain.tryCall(call, { hash: blockHash }).catch(() => chain.tryCall(call))
    if (!rejected.has(feed) && latest.ok && hexToBigInt(latest.data) === report.observedAt) return []
    const failure = (await explainRejection(chain, terms, group, write)) ?? (rejected.has(feed) ? rejectedEarlier(chain, feed) : null)
    return [failure ? { feed, failure } : { feed }]
  })
  return (await Promise.all(found)).flat()
}

const rejectedEarlier = ({ settings: { name } }: Chain, feed: string) => ({
  code: 'delivery_reverted',
  message: `The feed ${feed} on ${name} rejected its value, but accepts its group’s writes by now.`,
  remedy: 'The next run writes a new value.',
})
