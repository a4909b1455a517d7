import type { SnippetFeed } from '../snippets'
import { deploymentTexts } from '../texts'

const texts = deploymentTexts.feed

/** Consumers set their limits from a gap, so it is never rounded down. */
function formatGap(ms: number): string {
  const seconds = Math.ceil(ms / 1000)
  const parts = { h: Math.floor(seconds / 3600), min: Math.floor(seconds / 60) % 60, s: seconds % 60 }
  return Object.entries(parts)
    .flatMap(([unit, count]) => (count > 0 ? `${count}\u00a0${unit}` : []))
    .join(' ')
}

/** The longest times between two writes of a feed: while it is open, and across a planned closure. */
export function FeedGaps({ feed: { writeGapMs, closedGapMs } }: { feed: Pick<SnippetFeed, 'writeGapMs' | 'closedGapMs'> }) {
  if (writeGapMs === null) return null
  const gaps = closedGapMs ? { [texts.openGap]: writeGapMs, [texts.closedGap]: closedGapMs } : { [texts.writeGap]: writeGapMs }
  return (
    <dl className="flex flex-col gap-3 text-xs">
      {Object.entries(gaps).map(([label, gapMs]) => (
        <div key={label}>
          <dt className="text-ink-3">{label}</dt>
          <dd className="figures">{formatGap(gapMs)}</dd>
        </div>
      ))}
    </dl>
  )
}
