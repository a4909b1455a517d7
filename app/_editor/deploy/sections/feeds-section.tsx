import type { FeedChange } from '@/app/_schemas'
import { MonoId } from '@/app/_ui/display/mono'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { feedTexts } from '../feed-texts'
import { deployTexts as texts } from '../texts'
import { Folded, MAX_LISTED } from './folded'

type Feed = NonNullable<FeedChange['now']>

/** Shows the feeds’ addresses before and after an upgrade. What that means for their readers is in the list of consequences. */
export function FeedsSection({ feeds }: { feeds: readonly FeedChange[] }) {
  if (feeds.length === 0) return null
  const [kept, changed] = [feeds.filter(isKept), feeds.filter((change) => !isKept(change))]
  const foldIfLong = (list: readonly FeedChange[], summary: string) =>
    list.length > MAX_LISTED ? (
      <Folded summary={summary}>
        <FeedList feeds={list} />
      </Folded>
    ) : (
      list.length > 0 && <FeedList feeds={list} />
    )
  return (
    <SheetSection title={texts.feeds} hint={summarizeFeedChanges(feeds)}>
      {feeds.length > MAX_LISTED ? (
        <div className="flex flex-col gap-2">
          {foldIfLong(changed, feedTexts.changes.changed(changed.length))}
          {foldIfLong(kept, feedTexts.changes.kept(kept.length))}
        </div>
      ) : (
        <FeedList feeds={feeds} />
      )}
    </SheetSection>
  )
}

function FeedList({ feeds }: { feeds: readonly FeedChange[] }) {
  return (
    <ul aria-label={texts.feeds} className="overflow-hidden rounded-3 border border-line-strong text-xs">
      {feeds.map((change) => (
        <li key={`${change.chain} ${change.node}`} className="flex flex-col gap-2 border-line px-3 py-2.5 not-first:border-t">
          <Change {...change} />
        </li>
      ))}
    </ul>
  )
}

/** Whether readers are unaffected, because both the feed’s address and what is written to it stay the same. */
const isKept = ({ was, now }: FeedChange): boolean => was !== null && was.address === now?.address && was.values === now.values

/** Summarizes the feed changes in a few words. It says “same feed” only if readers are unaffected. */
export function summarizeFeedChanges(feeds: readonly FeedChange[]): string | undefined {
  if (feeds.length === 0) return undefined
  if (feeds.every(isKept)) return feeds.length === 1 ? texts.sameFeed : texts.sameFeeds
  return feeds.some(({ was, now }) => was && was.address !== now?.address)
    ? texts.otherFeed
    : feeds.every(({ was }) => !was)
      ? texts.newFeed
      : undefined
}

function Change({ chainName, was, now }: FeedChange) {
  if (was && now && was.address === now.address) return <Row feed={now} chain={chainName} />
  return (
    <>
      {was && <Row label={texts.oldFeed} feed={was} chain={chainName} />}
      {now && <Row label={texts.nextFeed} feed={now} chain={chainName} />}
    </>
  )
}

function Row({ label, feed, chain }: { label?: string; feed: Feed; chain: string }) {
  return (
    <span className="flex flex-wrap items-baseline gap-x-2 gap-y-0.5">
      {label !== undefined && <span className="w-8 text-ink-2">{label}</span>}
      <MonoId id={feed.address} head={10} tail={8} />
      <span className="text-ink-2">{texts.feedWords(feed.description, feed.decimals, chain)}</span>
    </span>
  )
}
