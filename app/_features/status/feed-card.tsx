'use client'
import { useState } from 'react'
import { formatHeartbeat } from '@/app/_features/deployments/write-age'
import type { PublicFeed } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { NumberValue } from '@/app/_ui/display/number-value'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatUtc } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { isStale, type ShownState } from './state'
import { StateBadge } from './state-badge'
import { statusTexts } from './texts'

const texts = statusTexts.feed

const CodeSample = lazyComponent(() => import('./code-sample').then(({ CodeSample }) => CodeSample), {
  fallback: <Skeleton className="mt-2 h-24 w-full" />,
  rare: true,
})

/** One feed on one chain: its value and age, what is promised, and how to read it. */
export function FeedCard({ feed, state, nowMs }: { feed: PublicFeed; state: ShownState; nowMs: number }) {
  const [isCodeShown, setCodeShown] = useState(false)
  const idleMessage = feed.availability?.message
  const resumesAtMs = idleMessage || state === 'paused' || state === 'closed' ? null : breakEndOf(feed, nowMs)
  return (
    <Card
      title={<span className="wrap-anywhere">{feed.description}</span>}
      hint={texts.on(feed.chainName)}
      end={<StateBadge state={state} />}
    >
      <div className="grid grid-cols-1 gap-x-8 gap-y-3 md:grid-cols-2">
        <div className="min-w-0">
          <Value feed={feed} isStale={isStale(feed, nowMs)} />
          {idleMessage && <p className="mt-1 text-ink-2 text-xs">{idleMessage}</p>}
          {resumesAtMs !== null && (
            <p className="mt-1 text-ink-2 text-xs">
              {texts.resumes} <span className="whitespace-nowrap">{formatUtc(resumesAtMs)}.</span>
            </p>
          )}
          {feed.deviation && <p className="mt-3 text-ink-3 text-xs">{feed.deviation.rule}</p>}
        </div>
        <KeyValue facts={factsOf(feed)} dense />
      </div>
      <details className="mt-2 text-xs" onToggle={(event) => setCodeShown(event.currentTarget.open)}>
        <summary className="cursor-pointer rounded-1 py-1 font-medium text-accent">{texts.code}</summary>
        {isCodeShown && <CodeSample feed={feed} />}
      </details>
    </Card>
  )
}

/** Returns the end of a break in the schedule, if that break explains why the value is older than its heartbeat. */
function breakEndOf({ value, heartbeatMs, resumesAtMs }: PublicFeed, nowMs: number): number | null {
  if (!value || heartbeatMs === null || !resumesAtMs) return null
  return nowMs > value.updatedAtMs + heartbeatMs && nowMs < resumesAtMs ? resumesAtMs : null
}

function Value({ feed: { value, substrate, isRead }, isStale }: { feed: PublicFeed; isStale: boolean }) {
  if (!value) return <p className="text-ink-2 text-sm">{isRead ? texts.unwritten : texts.unread}</p>
  return (
    <>
      <p data-feed-value="">
        <NumberValue large value={value.amount} />
      </p>
      <p className={cx('mt-0.5 text-xs', isStale ? 'text-bad' : 'text-ink-2')}>
        {substrate ? texts.observed : texts.written} <TimeAgo atMs={value.updatedAtMs} />
        {isStale && texts.isStale}
      </p>
    </>
  )
}

function factsOf({ heartbeatMs, deviation, value, staleAtMs, chain, address, group, substrate }: PublicFeed): Fact[] {
  const fact = (name: string, content: Fact['value']): Fact => ({ id: name, name, value: content, mono: true })
  return [
    fact(texts.heartbeat, heartbeatMs === null ? texts.none : formatHeartbeat(heartbeatMs)),
    fact(texts.deviation, deviation ? `${deviation.percent}\u00a0%` : texts.none),
    ...(value && staleAtMs !== null ? [fact(texts.staleAfter, formatHeartbeat(staleAtMs - value.updatedAtMs))] : []),
    fact(texts.chain, chain),
    ...(substrate && substrate.collection !== null ? [fact(texts.collection, substrate.collection)] : []),
    fact(substrate ? texts.key : texts.address, <MonoId id={address} head={10} tail={8} />),
    ...(group ? [fact(texts.group, <MonoId id={group} head={10} tail={8} />)] : []),
  ]
}
