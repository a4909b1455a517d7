import type { FeedState, SubstrateTarget } from '@/app/_schemas'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatNumber } from '@/app/_ui/format-number'
import { deployTexts } from '../texts'

/** Describes what is currently at a feed’s address. */
export function CurrentFeedState({ now }: { now: FeedState | NonNullable<SubstrateTarget['feed']>['now'] }) {
  switch (now.state) {
    case 'absent':
      return <span className="text-ink-3">{deployTexts.feedAbsent}</span>
    case 'empty':
      return <ToneText tone="ok">{deployTexts.feedEmpty}</ToneText>
    case 'live':
      return <ToneText tone="ok">{deployTexts.feedLive(formatNumber(now.amount))}</ToneText>
    case 'unknown':
      return <ToneText tone="warn">{deployTexts.feedUnknown}</ToneText>
  }
}
