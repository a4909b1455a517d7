import type { ReactNode } from 'react'
import { AbandonedNotice } from '@/app/_features/deployments/notices/abandoned-notice'
import { Uptime } from '@/app/_features/deployments/overview-card'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import type { PublicStatus } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { Card } from '@/app/_ui/layout/card'
import { PageBody } from '@/app/_ui/layout/page-body'
import { CommitteeCard } from './committee-card'
import { Feeds } from './feeds'
import { IncidentsCard } from './incidents-card'
import { feedStateAt, isExpired, STATES, stateAt } from './state'
import { StateBadge } from './state-badge'
import { statusTexts as texts } from './texts'
import { VerifyCard } from './verify/verify-card'

const FILLS = { ok: 'bg-ok-soft', warn: 'bg-warn-soft', bad: 'bg-bad-soft', neutral: 'bg-hover', idle: 'bg-hover' }

interface Props {
  slug: string
  status: PublicStatus
  nowMs: number
  /** Whether the last request failed, so that `status` is an earlier reply. */
  isUnreachable: boolean
  /** The links to the JSON and badge versions of the status page. */
  children: ReactNode
}

/** The content of a status page. States are computed from the reply’s timestamps, so an old reply never looks healthy. */
export function StatusView({ slug, status, nowMs, isUnreachable, children }: Props) {
  const state = isUnreachable ? 'unknown' : stateAt(status, nowMs)
  return (
    <PageBody>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <h1 className="wrap-anywhere font-strong text-xl leading-tight tracking-[-0.02em]">{status.name}</h1>
        {status.usesDemoData && <DemoDataBadge />}
        <p className="ml-auto flex gap-3 text-ink-3 text-xs max-sm:w-full">
          <span className="mr-auto">
            {texts.checked} <TimeAgo atMs={Math.min(status.asOfMs, nowMs)} />
          </span>
          {children}
        </p>
      </div>
      <p role="status" className={cx('flex flex-wrap items-center gap-x-2 gap-y-1 rounded-3 px-4 py-3 text-sm', FILLS[STATES[state].tone])}>
        <StateBadge state={state} className="-ml-1.5 bg-transparent! font-strong text-sm!" />
        {isUnreachable ? texts.unreachable : summarize(status, nowMs)}
      </p>
      {status.abandonedFeeds && <AbandonedNotice feeds={status.abandonedFeeds} />}
      <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-[minmax(0,1fr)_22rem]">
        <div className="flex min-w-0 flex-col gap-4">
          <Feeds feeds={status.feeds} nowMs={nowMs} stateOf={(feed) => (isUnreachable ? 'unknown' : feedStateAt(status, feed, nowMs))} />
          <Card>
            <dl>
              <Uptime days={status.days} />
            </dl>
          </Card>
          <IncidentsCard incidents={status.incidents} />
        </div>
        <div className="flex min-w-0 flex-col gap-4">
          <CommitteeCard committee={status.committee} />
          <VerifyCard slug={slug} status={status} />
        </div>
      </div>
    </PageBody>
  )
}

function summarize(status: PublicStatus, nowMs: number): string {
  if (isExpired(status, nowMs)) return texts.expired
  const state = stateAt(status, nowMs)
  const idle = [...new Set(status.feeds.map(({ availability }) => availability?.message))]
  if (state === 'healthy' && idle.some(Boolean)) return (idle.length === 1 && idle[0]) || texts.someIdle
  const summary = state === 'unwritten' && status.feeds.length === 0 ? texts.noFeeds : texts.summary[state]
  return status.problem ? `${summary} ${status.problem}` : summary
}
