import * as z from 'zod'
import type { RunSettlement } from '@/app/_schemas'
import { decodeFeedWrites, foldSkippedReports, type RunEvent, unwrittenFeedSchema } from '@/engine/core'
import type { Settlement } from '@/prisma/client/client'
import { withDecimals } from '../queries/feed-state'
import type { VersionFeeds } from '../queries/feed-write'

const unwrittenSchema = z.array(unwrittenFeedSchema).nullable()

/** Lists the values in a group’s report, each with what has become of it. Returns undefined for any other report. */
export function describeGroupFeeds({ groupAt }: VersionFeeds, row: Settlement, events: readonly RunEvent[]): RunSettlement['feeds'] {
  const group = groupAt(row.slot)
  if (!group) return undefined
  // The row describes only the engine’s own transaction, which is not the one that counts if someone else delivered the report.
  const skipped = foldSkippedReports(events).find(({ slot }) => slot === row.slot)
  const delivery = skipped ? { delivered: true, superseded: false, unwritten: skipped.unwritten ?? null } : row
  const unwritten = new Map(unwrittenSchema.parse(delivery.unwritten)?.map((one) => [one.feed, one]))
  const isLost = row.delivered === false || row.status === 'reverted' || row.status === 'abandoned'
  return decodeFeedWrites({ receiver: row.receiver, payload: row.payload }).flatMap(({ feed: address, answer }) => {
    const feed = group.get(address)
    if (!feed) return []
    const { node, description, decimals } = feed
    const failure = unwritten.get(address)?.failure
    const ifDelivered = failure ? 'rejected' : delivery.superseded || unwritten.has(address) ? 'ignored' : 'written'
    const outcome = delivery.delivered ? ifDelivered : isLost ? 'undelivered' : 'pending'
    const value = { node, address: feed.address, description, decimals, amount: withDecimals(answer, decimals) }
    return [{ ...value, outcome, ...(outcome === 'rejected' && failure && { failure }) }]
  })
}
