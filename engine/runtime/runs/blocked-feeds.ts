import type { Outcome } from '../../protocol/attest/attestation'
import type { Bundle } from '../../workflow/bundle/bundle'
import { type SlotResult, writeResultsOf } from './results/slot-results'

/**
 * Adds the feeds that rejected their value to those that a run’s tail has blocked. Returns undefined unless these are the run’s only
 * failures, and another feed goes on. An expired report or a group that reverts says nothing about one feed.
 */
export function blockedFeedsAfter(
  { content }: Bundle,
  { code, blockedFeeds }: Pick<Outcome, 'code' | 'blockedFeeds'>,
  slots: readonly SlotResult[],
): string[] | undefined {
  if (code !== undefined && !blockedFeeds) return undefined
  if (slots.some(({ state, report }) => state !== 'delivered' && (state !== 'failed' || report.feeds))) return undefined
  const rejected = slots.flatMap(writeResultsOf).flatMap(({ state, report }) => (state === 'failed' ? report.node : []))
  const blocked = [...new Set([...(blockedFeeds ?? []), ...rejected])]
  const feeds = content.settlements.flatMap(({ node, feed }) => (feed ? node : []))
  return blocked.length > 0 && blocked.length < feeds.length && blocked.every((node) => feeds.includes(node)) ? blocked : undefined
}
