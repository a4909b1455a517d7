import { CircleAlert, CircleSlash, TriangleAlert } from 'lucide-react'
import type { Run } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { cx } from '@/app/_ui/cx'
import { docsHref } from '@/app/_ui/docs-href'
import { uiTexts } from '@/app/_ui/texts'
import type { RunView } from '@/engine/core'
import { LongReason } from './long-reason'
import { labelOfStatus } from './status-labels'

const STATUS_STYLES = {
  partly_settled: { Icon: TriangleAlert, tone: 'text-warn' },
  skipped: { Icon: CircleSlash, tone: 'text-ink-3' },
  refused: { Icon: CircleAlert, tone: 'text-bad' },
  failed: { Icon: CircleAlert, tone: 'text-bad' },
  cancelled: { Icon: CircleSlash, tone: 'text-ink-3' },
} as const

/** Explains why a run wrote nothing, or not everything, and what to do. Renders nothing for a settled run. */
export function EndNotice({ view: { status }, run }: { view: RunView; run: Run }) {
  if (status.kind !== 'ended' || status.end === 'settled') return null
  const { Icon, tone } = STATUS_STYLES[status.end]
  // The view follows events, so it can be newer than `run`.
  const reason = (run.reason === status.reason && run.titledReason) || status.reason
  const code = 'code' in status ? status.code : undefined
  const remedy = 'remedy' in status ? status.remedy : undefined
  return (
    <section role="status" className="flex gap-3 rounded-3 border border-line bg-panel px-4 py-3">
      <Icon size={16} aria-hidden="true" className={cx('mt-px shrink-0', tone)} />
      <div className="min-w-0 flex-1 text-xs">
        <div className="flex flex-wrap items-baseline justify-between gap-x-4">
          <p className="text-sm">
            <span className={cx('font-strong', tone)}>{labelOfStatus(status.end, run.messageOnly).text}.</span>{' '}
            <span className="wrap-anywhere inline-block">
              <LongReason reason={reason} />
            </span>
          </p>
          {code !== undefined && (
            <TextLink href={docsHref(code)} className="figures font-normal text-2xs" title={uiTexts.aboutCode}>
              {code}
            </TextLink>
          )}
        </div>
        {remedy !== undefined && (
          <p className="wrap-anywhere mt-0.5 text-ink-2">
            <span className="font-medium">{uiTexts.remedy}: </span>
            {remedy}
          </p>
        )}
      </div>
    </section>
  )
}
