import type { ReactNode } from 'react'
import type { Run } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { LongReason } from '../long-reason'
import { leadReasonOf } from './lead-reason'
import { resultTexts } from './texts'

const Table = lazyComponent(() => import('./payments-table').then(({ PaymentsTable }) => PaymentsTable), { rare: true })

/** A longer result is a sentence, and would take several lines in the large font. */
const MAX_LARGE_LENGTH = 40
const COLOURS: Partial<Record<Run['status'], string>> = { failed: 'text-bad', refused: 'text-bad', partly_settled: 'text-warn' }

interface LeadProps {
  run: Run
  /** Whether the run has signed reports, but no transaction yet. */
  isUnsent: boolean
  feedName: string | undefined
  /** Stands beside the result. */
  badge: ReactNode
}

/** What the run did, in one line. Only a settled run’s reason follows it here, because the others have a notice of their own. */
export function ResultLead({ run, isUnsent, feedName, badge }: LeadProps) {
  const { status } = run
  const result = run.result ?? (isUnsent ? resultTexts.unsent : undefined)
  if (result === undefined) return null
  const reason = leadReasonOf(run)
  const showsReason = status === 'settled' && reason !== ''
  return (
    <section aria-label={resultTexts.label} className="py-1">
      <div className="flex flex-wrap items-center gap-x-4 gap-y-1.5">
        <h2
          className={cx(
            'wrap-anywhere font-strong text-xl leading-tight tracking-tight',
            result.length <= MAX_LARGE_LENGTH && 'md:text-2xl',
            COLOURS[status],
          )}
        >
          {result}
        </h2>
        {badge}
      </div>
      <p className="wrap-anywhere mt-1.5 flex flex-wrap gap-x-4 text-sm empty:hidden">
        {feedName && <span>{resultTexts.feed(feedName)}</span>}
        {showsReason && (
          <span className="text-ink-2">
            <LongReason reason={reason} />
          </span>
        )}
      </p>
    </section>
  )
}

/** The table of a run’s payments. Its code is loaded only for a run that has any. */
export const RunPayments = ({ run: { payments } }: { run: Run }) =>
  payments && (
    <div className="overflow-hidden rounded-3 border border-line bg-panel">
      <Table payments={payments} />
    </div>
  )
