'use client'
import { useRef, useState } from 'react'
import { FeedTable } from '@/app/_features/runs/feed-table'
import type { PublicFeed } from '@/app/_schemas'
import { FeedCard } from './feed-card'
import { isStale, type ShownState, STATES } from './state'
import { statusTexts } from './texts'

const keyOf = ({ chain, address }: PublicFeed) => `${chain}/${address}`

/** The feeds of a status page: a table if there are several, and the details of one. */
export function Feeds({ feeds, nowMs, stateOf }: { feeds: readonly PublicFeed[]; nowMs: number; stateOf(feed: PublicFeed): ShownState }) {
  const [chosenKey, setChosenKey] = useState<string>()
  const details = useRef<HTMLDivElement>(null)
  const selected = feeds.find((feed) => keyOf(feed) === chosenKey) ?? feeds[0]
  if (!selected) return null
  // A problem of the deployment is the state of all its feeds, which would hide the stale ones.
  const noteOf = (feed: PublicFeed) =>
    isStale(feed, nowMs) && stateOf(feed) !== 'stale' ? STATES.stale.label : statusTexts.sources[feed.availability?.state ?? 'open']
  function onChange(key: string) {
    setChosenKey(key)
    details.current?.scrollIntoView({ block: 'nearest' })
  }
  return (
    <>
      {feeds.length > 1 && (
        <FeedTable
          rows={feeds.map((feed) => ({ ...feed, key: keyOf(feed), state: STATES[stateOf(feed)], note: noteOf(feed) }))}
          selection={{ key: keyOf(selected), onChange }}
        />
      )}
      <div ref={details} className="scroll-mb-4">
        <FeedCard feed={selected} nowMs={nowMs} state={stateOf(selected)} />
      </div>
    </>
  )
}
