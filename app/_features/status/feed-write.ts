import type { PublicFeed } from '@/app/_schemas'
import type { FeedWrite } from '@/engine/core'

/**
 * Whether a write is recent enough for the time shown. An equal answer does not prove that, because a stable price is written again and again.
 * A Substrate feed stores the signed time. An EVM feed’s time is at most its block’s, and the anchor rejects a report that has expired. An
 * earlier time is accepted, because a chain’s clock can lag, and it only makes the value look older.
 */
export function matchesTime(
  { observedAtMs }: FeedWrite,
  { validUntil }: { validUntil: string },
  { substrate, value }: Pick<PublicFeed, 'substrate' | 'value'>,
) {
  if (!value) return false
  return substrate ? value.updatedAtMs === observedAtMs : BigInt(value.updatedAtMs) <= BigInt(validUntil)
}
