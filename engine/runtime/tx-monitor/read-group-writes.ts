import { encodeFunctionData, getAbiItem, hexToBigInt, toEventSelector } from 'viem'
import { feedAbi, feedGroupAbi } from '../../contracts/abi.gen'
import type { Chain, Receipt } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { UnwrittenFeed } from '../../protocol/record/unwritten-feed'
import { explainRejection } from '../relayer/feed-group'
import { lowerAddress } from '../relayer/relay'

const UPDATED = toEventSelector(getAbiItem({ abi: feedAbi, name: 'AnswerUpdated' }))
const REJECTED = toEventSelector(getAbiItem({ abi: feedGroupAbi, name: 'Rejected' }))

/**
 * Finds the feeds that did not take their values from a group’s delivered report. A feed without an event in the receipt is read, because
 * another transaction may have delivered the report. Without a receipt, every feed is read as it is now.
 * @throws {Fault} `chain_unreachable`.
 */
export async function findUnwrittenFeeds(
  chain: Chain,
  terms: DeploymentTerms,
  { receiver: group, report, feeds = [] }: SlotReport,
  receipt: Receipt | null,
): Promise<UnwrittenFeed[]> {
  const logs = receipt?.logs ?? []
  const updated = new Set(logs.filter(({ topics }) => topics[0] === UPDATED).map(({ address }) => lowerAddress(address)))
  const rejections = logs.filter(({ address, topics }) => lowerAddress(address) === group && topics[0] === REJECTED)
  const rejected = new Set(rejections.map(({ topics }) => lowerAddress(`0x${topics[1]?.slice(-40)}`)))
  const found = feeds.map(async (write): Promise<UnwrittenFeed[]> => {
    const feed = write.receiver
    if (updated.has(feed) && !rejected.has(feed)) return []
    const call = { from: chain.relayer, to: feed, data: encodeFunctionData({ abi: feedAbi, functionName: 'latestObservedAtMs' }) }
    // A node that lacks the state of that block is asked for the latest.
    const latest = await chain.tryCall(call, receipt ? { hash: receipt.blockHash } : 'latest').catch(() => chain.tryCall(call))
    const heldMs = latest.ok && !rejected.has(feed) ? hexToBigInt(latest.data) : 0n
    if (heldMs === report.observedAt) return []
    const failure = await explainRejection(chain, terms, group, write)
    return [!failure && heldMs > report.observedAt ? { feed } : { feed, failure: failure ?? missedValue(chain, feed) }]
  })
  return (await Promise.all(found)).flat()
}

/**
 * The feed may have been created or moved after the report was delivered. After a restore, the run’s slot may have had another report. On
 * pallet-revive, whoever submitted the report may have given it too little weight for this feed.
 */
const missedValue = ({ settings: { name } }: Chain, feed: string) => ({
  code: 'feed_not_written',
  message: `The feed ${feed} on ${name} does not hold this run’s value, although the run’s report was delivered.`,
  remedy: 'The feed accepts its group’s writes, so the next run can write it.',
})
