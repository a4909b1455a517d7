import { checkSequencer } from '../feeds/aggregator'
import { MAX_LIMIT_CALLS } from '../feeds/answer-limits'
import { feedReadConfig } from '../feeds/config'
import { MAX_NAME_CALLS } from '../feeds/feed-name'
import type { BlockContext } from '../feeds/optional-call'
import { readAggregator } from '../feeds/read-aggregator'
import { checkAge, type Reading } from '../feeds/reading'
import type { FeedEntry } from '../sources/price-entries'

export const MAX_FEED_CALLS = 3 + MAX_NAME_CALLS + MAX_LIMIT_CALLS

/** Reads another oracle’s feed with the checks of Feed read. @throws {Fault} the faults of that brick. */
export async function readFeedEntry(
  context: BlockContext,
  entry: FeedEntry,
  nowMs: number,
  explain: (note: string) => void,
): Promise<Reading> {
  const { contract, pair, maxAgeMs, sequencer } = entry
  const config = feedReadConfig.parse({ ...context.config, contract, pair, maxAgeMs, sequencer })
  const callContext = { ...context, config }
  const [reading] = await Promise.all([readAggregator(callContext, config, explain), checkSequencer(callContext)])
  checkAge(reading, callContext, nowMs)
  return reading
}
