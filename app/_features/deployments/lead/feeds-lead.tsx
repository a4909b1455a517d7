'use client'
import { type ReactNode, useMemo, useRef } from 'react'
import { type FeedRow, FeedTable } from '@/app/_features/runs/feed-table'
import type { Deployment, DeploymentTarget, SubstrateTarget } from '@/app/_schemas'
import { useNow } from '@/app/_ui/use-now'
import { FEED_STATES, feedStateOf } from '../feed/feed-state'
import { feedKeyOf, selectFeed } from '../feed/use-selected-feed'

/** States are judged at this interval, so that a long table is not rendered again every second. */
const STATE_INTERVAL_MS = 5_000

interface Props {
  deployment: Deployment
  selectedKey: string
  /** The details of the selected feed. */
  children: ReactNode
}

/** The table of a deployment’s feeds, beside the details of the selected one. */
export function FeedsLead({ deployment, selectedKey, children }: Props) {
  const details = useRef<HTMLDivElement>(null)
  const nowMs = Math.ceil((useNow() ?? 0) / STATE_INTERVAL_MS) * STATE_INTERVAL_MS
  const table = useMemo(() => {
    const rows = [...deployment.targets, ...deployment.substrateTargets].flatMap((target) => toRow(deployment, target, nowMs) ?? [])
    function onChange(key: string) {
      selectFeed(key)
      details.current?.scrollIntoView({ block: 'nearest' })
    }
    return <FeedTable rows={rows} selection={{ key: selectedKey, onChange }} />
  }, [deployment, selectedKey, nowMs])
  return (
    <div className="grid grid-cols-1 items-start gap-4 xl:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]">
      {table}
      <div ref={details} className="grid min-w-0 scroll-mb-4 grid-cols-1 self-stretch">
        {children}
      </div>
    </div>
  )
}

function toRow(deployment: Deployment, target: DeploymentTarget | SubstrateTarget, nowMs: number): FeedRow | undefined {
  if (!target.feed) return undefined
  const { description, now } = target.feed
  return {
    key: feedKeyOf(target),
    description,
    chainName: target.chainName,
    address: 'address' in target ? target.address : target.feed.key,
    value: now.state === 'live' ? now : null,
    state: FEED_STATES[feedStateOf(deployment, target, nowMs)],
  }
}
