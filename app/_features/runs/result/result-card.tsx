import type { Run } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { LongReason } from '../long-reason'
import { resultTexts } from './texts'

const Table = lazyComponent(() => import('./payments-table').then(({ PaymentsTable }) => PaymentsTable), { rare: true })

const COLOURS: Partial<Record<Run['status'], string>> = { failed: 'text-bad', refused: 'text-bad', partly_settled: 'text-warn' }

/** What the run did, in one line. Only a settled run’s reason follows it here, because the others have a notice of their own. */
export function ResultLead({ run: { result, status, reason }, feedName }: { run: Run; feedName?: string | undefined }) {
  if (result === undefined) return null
  return (
    <section aria-label={resultTexts.label}>
      <h2 className={cx('wrap-anywhere font-strong text-xl leading-tight tracking-tight', COLOURS[status])}>{result}</h2>
      {feedName && <p className="wrap-anywhere mt-1.5 text-sm">{resultTexts.feed(feedName)}</p>}
      {status === 'settled' && (
        <p className="wrap-anywhere mt-1.5 text-ink-2 text-sm">
          <LongReason reason={reason} />
        </p>
      )}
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
